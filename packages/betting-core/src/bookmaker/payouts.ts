import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import type { GameId } from "../kernel/base/units.ts";
import { payoutOfBet } from "../kernel/bets/bet-view.ts";
import type { Payout } from "./plain-values.ts";

/** Sums each customer's decided singles on these games. The largest profit comes first, and equal ones go by name. */
export function payoutsOn(book: Book, gameIds: readonly GameId[]): Payout[] {
  const state = stateOf.get(book)!;
  const sums = new Map<number, { stakeCents: number; payoutCents: number }>();
  for (const gameId of gameIds)
    state.bets.eachOfGame(state.games.get(gameId)?.lastBet ?? 0, (bet, _position, stake) => {
      const payout = payoutOfBet(state, bet);
      if (payout === null) return;
      const account = state.ownerOf(bet);
      const { stakeCents = 0, payoutCents = 0 } = sums.get(account) ?? {};
      sums.set(account, { stakeCents: stakeCents + stake, payoutCents: payoutCents + payout });
    });
  return Array.from(sums, ([account, { stakeCents, payoutCents }]) => ({
    customer: state.accounts.nameOf(account),
    stakeCents,
    payoutCents,
    profitCents: payoutCents - stakeCents,
  })).sort((one, other) => other.profitCents - one.profitCents || (one.customer < other.customer ? -1 : 1));
}
