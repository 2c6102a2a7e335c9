// What a settlement brings to each account, by sums that were there before it: of an outcome that wins what was agreed, of
// one that is void the stakes. Settlements of one game share its sums, as each closes the bets on other outcomes.

import { invariant } from "../errors.ts";
import type { GameSums } from "../state/bettor-sums.ts";
import type { BookState } from "../state/book-state.ts";
import type { PendingSettlement } from "./pending-settlements.ts";
import { type Brought, NOTHING_BROUGHT, type SettlementSums } from "./settlement-sums.ts";
import { covers, type Effect, type Settlement } from "./settlement.ts";

export class ReadySums implements SettlementSums {
  readonly #sums: GameSums;

  /**
   * Undefined where the game has no sums, as it has none for a resettlement; or where they do not tell, as what each bet
   * gets in a dead heat is rounded by itself.
   */
  static for(
    { bettorSums }: BookState,
    { game }: Settlement,
    effects: readonly (Effect | undefined)[],
  ): ReadySums | undefined {
    const sums = effects.every(isSummed) ? bettorSums.of(game) : undefined;
    return sums === undefined ? undefined : new ReadySums(sums);
  }

  private constructor(sums: GameSums) {
    this.#sums = sums;
  }

  /** O(outcomes), but for the way from the account's newest bet on the game to the newest that the settlement closes. */
  of(state: BookState, settlement: PendingSettlement, account: number): Brought {
    let gain = 0;
    let released = 0;
    for (const [position, effect] of settlement.effects.entries()) {
      if (effect === undefined) continue;
      const stake = this.#sums.stakeOn(account, position);
      released += stake;
      if (effect.after.pays === "stake") gain += stake;
      else if (effect.after.pays === "agreed") gain += this.#sums.agreedOn(account, position);
    }
    // No stake is 0.
    if (released === 0) return NOTHING_BROUGHT;
    return { gain, released, newest: newestClosed(state, settlement, this.#sums.newestOf(account)) };
  }

  sweep(): void {
    // All bets are in.
  }

  turn({ bets, bettorSums }: BookState, { effects }: PendingSettlement, _place: number, bet: number): void {
    if (effects[bets.outcome.get(bet)] !== undefined) bettorSums.take(this.#sums, bet, -1);
  }
}

/** Whether the sums tell what it pays to all of an account's bets together. */
function isSummed(effect: Effect | undefined): boolean {
  if (effect === undefined) return true;
  const { pays } = effect.after;
  return pays === "nothing" || pays === "stake" || pays === "agreed";
}

/** The newest bet of an account that the settlement closes, of which it has some: that bet, or an older one. */
function newestClosed(state: BookState, settlement: PendingSettlement, newest: number): number {
  const { bets } = state;
  const closes = (bet: number): boolean =>
    bets.game.get(bet) === settlement.game &&
    settlement.effects[bets.outcome.get(bet)] !== undefined &&
    covers(state, settlement, bet);
  let bet = newest;
  while (bet !== 0 && !closes(bet)) bet = state.betBefore(bet);
  invariant(bet !== 0, () => `game ${settlement.game} has stakes in its sums, and none of their bets`);
  return bet;
}
