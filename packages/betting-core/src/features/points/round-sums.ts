// What each member has scored in some matches of one round. The sums are kept, so a result costs the picks of its round.
// No command reads them, and no snapshot has them.

import type { BookState } from "../../all-features/book-state.ts";
import type { Contest } from "./contest.ts";
import { pickOf } from "./pick-code.ts";
import { finalResult, resultAsItStands } from "./pick-result.ts";
import { JOKER_FACTOR, tenthsOf } from "./score-pick.ts";
import { countedJoker, countedPick } from "./what-counts.ts";

/** A member's row has their account, their tenths of points, their picks that have a result, and the right ones. */
export const FIELDS = 4;
/** All kept rows together take at most 16 MiB. The sums that were used longest ago make room. */
const CELLS_MAX = 1 << 22;
/** A round without picks counts as this many cells. */
const CELLS_PER_ROUND = 256;

export class RoundSums {
  readonly #state: BookState;
  readonly #kept = new Map<string, { readonly stamp: string; readonly rows: Int32Array }>();
  #cells = 0;

  constructor(state: BookState) {
    this.#state = state;
  }

  /** Returns the rows of the final results. @param contests at least one, and all of one round */
  of(contests: readonly Contest[]): Int32Array {
    const key = contests.map(({ coupon }) => coupon.id).join();
    const stamp = this.#stampOf(contests);
    const known = this.#drop(key);
    const rows = known?.stamp === stamp ? known.rows : sumRound(this.#state, contests, false);
    for (const oldest of this.#kept.keys()) {
      if (this.#cells + rows.length <= CELLS_MAX) break;
      this.#drop(oldest);
    }
    this.#kept.set(key, { stamp, rows });
    this.#cells += CELLS_PER_ROUND + rows.length;
    return rows;
  }

  #drop(key: string): { readonly stamp: string; readonly rows: Int32Array } | undefined {
    const known = this.#kept.get(key);
    if (this.#kept.delete(key)) this.#cells -= CELLS_PER_ROUND + known!.rows.length;
    return known;
  }

  /** Where a joker counts depends on the starts of all matches of the round. */
  #stampOf(contests: readonly Contest[]): string {
    const { coupons, fixtures, picks, jokers } = this.#state;
    const { coupon: first, game } = contests[0]!;
    return JSON.stringify([
      game,
      jokers.revisionOf(coupons.firstOfRound(first)),
      Array.from(coupons.fixturesOfRound(first)!, (id) => fixtures.revisions.of(fixtures.get(id)!)),
      contests.map((contest) => {
        const result = finalResult(this.#state, contest);
        return result && [result, contest.coupon, picks.revisionOf(contest.coupon.id)];
      }),
    ]);
  }
}

/** @param asItStands counts live scores too, and lists the members whose picks have no result yet */
export function sumRound(state: BookState, contests: readonly Contest[], asItStands: boolean): Int32Array {
  const { accounts, coupons, picks, jokers } = state;
  const holders = new Int32Array(accounts.count + 1);
  for (const { account, changes } of jokers.on(coupons.firstOfRound(contests[0]!.coupon)))
    holders[account] = countedJoker(state, changes);
  // An account's row ends at this place, or it has none.
  const ends = new Int32Array(accounts.count + 1);
  const rows = new Int32Array(FIELDS * accounts.count);
  let length = 0;
  for (const contest of contests) {
    const { coupon, fixture } = contest;
    const result = (asItStands ? resultAsItStands : finalResult)(state, contest);
    if (result === undefined && !asItStands) continue;
    const worths = new Map<number, number>();
    for (const { account, changes } of picks.on(coupon.id)) {
      const code = countedPick(fixture, changes);
      if (code === 0) continue;
      const own = (ends[account] ||= length += FIELDS) - FIELDS;
      rows[own] = account;
      if (result === undefined) continue;
      let tenths = worths.get(code);
      if (tenths === undefined) worths.set(code, (tenths = tenthsOf(contest, pickOf(contest, code), result)));
      rows[own + 1]! += holders[account] === coupon.id ? JOKER_FACTOR * tenths : tenths;
      rows[own + 2]!++;
      rows[own + 3]! += Math.sign(tenths);
    }
  }
  return rows.slice(0, length);
}
