// Counts the users that a result would pay, in slices. Counts are cached, so the next preview reads only new bets. Not
// part of the replicated state.

import { gradeUnder, isRefunded, statusUnder } from "../../kernel/settlement/payout-rule.ts";
import { isWithdrawn } from "../../kernel/games/standing.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { BET } from "../../kernel/base/codes.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { Decision } from "../../kernel/games/game-result.ts";

/** How many counts are cached. Each holds a bit for every account. */
const TALLIES_MAX = 16;

interface Tally {
  readonly refunded: boolean;
  /** How many departures and withdrawals the game had when the count began. A new one restarts the count. */
  readonly voided: number;
  /** Each account that is counted already has its bit set here. */
  seen: Uint8Array;
  users: number;
  /** All bets up to `counted` are counted. The current pass goes back from `newest`, and reads `next` next. */
  counted: number;
  newest: number;
  next: number;
}

export class OwnerTallies {
  readonly #tallies = new Map<string, Tally>();

  /**
   * Continues the count of the users that this decision pays.
   *
   * @param betsMax how many bets this call may read
   * @returns the number of users, or undefined while bets are left to read
   */
  count(state: BookState, game: GameRecord, decision: Decision, betsMax: number): number | undefined {
    const tally = this.#tallyOf(state, game, decision);
    const isPaid = game.staked.map((_, position) => pays(game, decision, position));
    for (let left = betsMax; ; left--) {
      if (tally.next <= tally.counted) {
        tally.counted = tally.newest;
        if (tally.counted === game.lastBet) return tally.users;
        tally.newest = game.lastBet;
        tally.next = game.lastBet;
      }
      if (left === 0) return undefined;
      take(state, isPaid, tally);
    }
  }

  #tallyOf({ departures }: BookState, game: GameRecord, decision: Decision): Tally {
    const name = `${game.text.id} ${JSON.stringify(decision)}`;
    // A pool without a bet on the winner refunds everybody. A new bet can change that.
    const refunded = isRefunded(game, decision);
    const voided = departures.ofGame(game.text.id).length + game.withdrawn.length;
    let tally = this.#tallies.get(name);
    this.#tallies.delete(name);
    if (tally?.refunded !== refunded || tally.voided !== voided) {
      const seen = new Uint8Array(0);
      tally = { refunded, voided, seen, users: 0, counted: 0, newest: 0, next: 0 };
    }
    this.#tallies.set(name, tally);
    for (const oldest of this.#tallies.keys()) {
      if (this.#tallies.size <= TALLIES_MAX) break;
      this.#tallies.delete(oldest);
    }
    return tally;
  }
}

function pays(game: GameRecord, decision: Decision, position: number): boolean {
  if (isWithdrawn(game, position)) return false;
  return statusUnder(game, decision, position) !== BET.lost || gradeUnder(decision, position) !== "lost";
}

/** Counts the owner of the tally's next bet. @param isPaid whether the decision pays each outcome, by position */
function take({ accounts, bets, departures }: BookState, isPaid: readonly boolean[], tally: Tally): void {
  const bet = tally.next;
  const position = bets.outcome.get(bet);
  // Reading the archive may fail, so it comes before the count moves on.
  const hasLeft = departures.has(bet);
  tally.next = bets.previousOfGame.get(bet);
  if (hasLeft || isPaid[position] !== true) return;
  const account = bets.account.get(bet);
  const place = account >>> 3;
  if (place >= tally.seen.length) {
    // Accounts are opened all the time, so the set gets room for half as many again.
    const larger = new Uint8Array((accounts.count >>> 3) + (accounts.count >>> 4) + 1);
    larger.set(tally.seen);
    tally.seen = larger;
  }
  const byte = tally.seen[place] as number;
  const bit = 1 << (account & 7);
  if ((byte & bit) !== 0) return;
  tally.seen[place] = byte | bit;
  tally.users++;
}
