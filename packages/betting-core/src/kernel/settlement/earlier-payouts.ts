// A result that pays a part, such as 10 %, rounds once for each position: all that one customer holds on one outcome.
// If each ticket were rounded down by itself, fifty tickets that pay 9 each would get nothing instead of 45.
//
// So a ticket gets the part of the position up to and including itself, less the part of the tickets before it. These
// differences add up to the rounded part of the whole. Positions count as they stood at the first result. Otherwise a
// later void, or a call-off that undoes a sale, would change what the customer's other tickets have been paid.

import { standingIn } from "../bets/bet-history.ts";
import type { GameRecord, GameText } from "../games/game-record.ts";
import type { KernelState } from "../state.ts";

type PayoutOf = (state: KernelState, game: GameRecord, bet: number, stake: number) => number;

/** These follow from the book, and are no part of it. They leave memory with their game. */
const known = /* @__PURE__ */ new WeakMap<
  GameText,
  { stamp: string; isFinal: boolean; byBet: Map<number, number> }
>();

/** Returns what the older tickets of this bet's position pay if they win. The first call for a game is O(its bets). */
export function earlierPayoutsOf(state: KernelState, bet: number, payoutOf: PayoutOf): number {
  const game = state.games.get(state.bets.game.get(bet))!;
  const { text, lastBet, withdrawn, result } = game;
  let sums = known.get(text);
  if (sums?.isFinal !== true) {
    const stamp = `${lastBet} ${state.departures.ofGame(text.id).length} ${withdrawn.length}`;
    const byBet = sums?.stamp === stamp ? sums.byBet : sumPositions(state, game, payoutOf);
    known.set(text, (sums = { stamp, isFinal: result !== null, byBet }));
  }
  return sums.byBet.get(bet) ?? 0;
}

function sumPositions(state: KernelState, game: GameRecord, payoutOf: PayoutOf): Map<number, number> {
  const { bets, departures } = state;
  const late = departures.ofGame(game.text.id).filter((record) => record.late);
  const placedAfterResult = new Set(late.map(({ replacedBy }) => replacedBy));
  const newestFirst: number[] = [];
  bets.eachOfGame(game.lastBet, (bet) => newestFirst.push(bet));
  const positions = game.staked.map(() => new Map<number, number>());
  const byBet = new Map<number, number>();
  for (const bet of newestFirst.reverse()) {
    if (placedAfterResult.has(bet)) continue;
    const history = departures.historyOf(bet).filter((record) => !record.late);
    const stake = standingIn(history, bets.stake.get(bet), Number.POSITIVE_INFINITY);
    const [byAccount, account] = [positions[bets.outcome.get(bet)]!, state.ownerOf(bet)];
    const earlier = byAccount.get(account) ?? 0;
    if (earlier > 0) byBet.set(bet, earlier);
    if (stake > 0) byAccount.set(account, earlier + payoutOf(state, game, bet, stake));
  }
  return byBet;
}
