// The table of points of a season, or of some of its matches. It is counted afresh from picks, results and adjustments.

import type { BookState } from "../../all-features/book-state.ts";
import { competes } from "../leaderboards/ranked.ts";
import { contestOf } from "./contest.ts";
import { pickOf } from "./pick-code.ts";
import { finalResult, resultAsItStands } from "./pick-result.ts";
import type { PointsQuery, PointsStanding } from "./points.ts";
import { JOKER_FACTOR, TENTHS, tenthsOf } from "./score-pick.ts";
import { countedJoker, countedPick } from "./what-counts.ts";

type Sum = Record<"tenths" | "picks" | "right", number> & { adjusted?: number };

export function pointsTable(state: BookState, season: number, query: PointsQuery): PointsStanding[] {
  const { coupons, picks, jokers } = state;
  const { only = coupons.ofSeason(season).map(({ fixtureId }) => fixtureId), asItStands = false } = query;
  const without = new Set(query.without);
  const sums = new Map<number, Sum>();
  const sumOf = madeOnce<Sum>(() => ({ tenths: 0, picks: 0, right: 0 }), sums);
  const jokersOf = madeOnce(
    (round) =>
      new Map(jokers.on(round).map(({ account, changes }) => [account, countedJoker(state, changes)])),
  );
  for (const contest of only.flatMap((id) => (without.has(id) ? [] : (contestOf(state, id, season) ?? [])))) {
    const { coupon, fixture } = contest;
    const result = (asItStands ? resultAsItStands : finalResult)(state, contest);
    if (result === undefined && !asItStands) continue;
    const worthOf = result && madeOnce((code) => tenthsOf(contest, pickOf(contest, code), result));
    const holders = jokersOf(coupons.firstOfRound(coupon));
    for (const { account, changes } of picks.on(coupon.id)) {
      const code = countedPick(fixture, changes);
      if (code === 0) continue;
      const sum = sumOf(account);
      if (worthOf === undefined) continue;
      const tenths = worthOf(code);
      sum.tenths += holders.get(account) === coupon.id ? JOKER_FACTOR * tenths : tenths;
      sum.picks++;
      sum.right += Math.sign(tenths);
    }
  }
  for (const { account, tenths } of adjustmentsIn(state, season, query)) {
    const sum = sumOf(account);
    sum.tenths += tenths;
    sum.adjusted = (sum.adjusted ?? 0) + tenths;
  }
  // Released clients rely on points that are not negative.
  for (const sum of sums.values()) sum.tenths = Math.max(0, sum.tenths);
  return ranked(state, sums, season);
}

function adjustmentsIn(state: BookState, season: number, { only, without = [] }: PointsQuery) {
  const roundsOf = (ids: readonly number[]) =>
    new Set(ids.map((id) => contestOf(state, id, season)?.coupon.round));
  const [wanted, unwanted] = [only && roundsOf(only), roundsOf(without)];
  return state.adjustments
    .ofSeason(season)
    .filter(({ round }) =>
      round === undefined ? only === undefined : (wanted?.has(round) ?? true) && !unwanted.has(round),
    );
}

/** Equal points share a rank, and the older account comes first. Members without a result come last. */
function ranked(state: BookState, sums: ReadonlyMap<number, Sum>, season: number): PointsStanding[] {
  const hasRank = ({ picks, adjusted }: Sum): boolean => picks > 0 || adjusted !== undefined;
  const merit = (sum: Sum): number => (hasRank(sum) ? sum.tenths : -1);
  const rows = [...sums].filter(([account]) => competes(state, account, season));
  rows.sort(([one, ones], [other, others]) => merit(others) - merit(ones) || one - other);
  let rank = 0;
  return rows.map(([account, sum], place) => {
    const { tenths, picks, right, adjusted } = sum;
    if (tenths !== rows[place - 1]?.[1].tenths) rank = place + 1;
    const userId = state.accounts.nameOf(account);
    const row = { rank: hasRank(sum) ? rank : null, userId, points: tenths / TENTHS, picks, right };
    return adjusted === undefined ? row : Object.assign(row, { adjusted: adjusted / TENTHS });
  });
}

function madeOnce<Value>(
  make: (key: number) => Value,
  made = new Map<number, Value>(),
): (key: number) => Value {
  return (key) => made.get(key) ?? (made.set(key, make(key)).get(key) as Value);
}
