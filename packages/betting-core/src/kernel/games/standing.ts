// The sums of a game's standing bets. A sold bet stays in the game's sums with its hedge; a void or withdrawn one does
// not.

import { cashOutsIn, type SingleCashOut, standingIn } from "../bets/bet-history.ts";
import type { KernelState } from "../state.ts";
import type { GameRecord } from "./game-record.ts";

export function isWithdrawn({ withdrawn }: GameRecord, position: number): boolean {
  return withdrawn.some(({ outcome }) => outcome === position);
}

/** Stakes of the bets that stand on an outcome. */
export function standingOn({ staked, cashedOut }: GameRecord, position: number): number {
  return (staked[position] as number) - (cashedOut?.staked[position] ?? 0);
}

/** What the bets that stand on an outcome are paid if it wins. */
export function promisedOn({ liabilities, cashedOut }: GameRecord, position: number): number {
  return (liabilities[position] as number) - (cashedOut?.promised ?? 0);
}

/** The stakes of all standing bets, which a void or a push returns. */
export function standingStakes({ totalStaked, cashedOut }: GameRecord): number {
  return totalStaked - stakesOf(cashedOut);
}

/** The stakes in escrow: all stakes, less the prices of cash-outs. */
export function heldStakes({ totalStaked, cashedOut }: GameRecord): number {
  return totalStaked - (cashedOut?.promised ?? 0);
}

/** Returns the stakes of sold bets less their prices. The house gains that much if all other stakes go back. */
export function cashOutGainOf({ cashedOut }: GameRecord): number {
  return stakesOf(cashedOut) - (cashedOut?.promised ?? 0);
}

function stakesOf(cashedOut: GameRecord["cashedOut"]): number {
  return cashedOut === null ? 0 : cashedOut.staked.reduce((sum, stake) => sum + stake, 0);
}

/** How much of a bet's stake is neither sold nor voided: now, or when the entry with that log index began. */
export function standingStakeOf(
  { bets, departures }: Pick<KernelState, "bets" | "departures">,
  bet: number,
  index = Number.POSITIVE_INFINITY,
): number {
  const history = departures.historyOf(bet);
  return history.length === 0 ? bets.stake.get(bet) : standingIn(history, bets.stake.get(bet), index);
}

/** The cash-outs whose prices the customer has: now, or when the entry with that log index began. */
export function postedCashOutsOf(
  { bets, departures }: KernelState,
  bet: number,
  index?: number,
): SingleCashOut[] {
  const history = departures.historyOf(bet);
  if (history.length === 0) return [];
  return cashOutsIn(history, bets.stake.get(bet), index).filter(({ isPosted }) => isPosted);
}

/** Whether the bet was neither voided, wholly sold nor withdrawn. */
export function stands({ bets, departures }: KernelState, game: GameRecord, bet: number): boolean {
  return !departures.has(bet) && !isWithdrawn(game, bets.outcome.get(bet));
}
