// The house's risk: one exact integer test outside of every pricing strategy. With T all stakes of a game, L the
// payouts promised if an outcome wins and M the margin, slack = T + M − L. A bet of stake s and payout p is taken
// iff p − s ≤ slack. It starts at M ≥ 0; the bet lowers its own outcome's slack by p − s and raises the others' by
// s; so it is never below 0 and the house never loses more than M, whatever is bet in whatever order.
// Where k outcomes win, L is that of the outcome plus the k − 1 greatest of the others. So stakes and margin cover
// the k greatest liabilities, and with them every grade: parts sum to at most k, a push returns the stakes, and a half
// is the mean of a push and a whole result. Deductions and rounding only lower payouts.

import { slackOf } from "../pricing/slack.ts";
import type { KernelState } from "../state.ts";
import { type GameRecord, placesIn } from "./game-record.ts";
import { reachOf } from "./margin.ts";
import { cashOutGainOf, isWithdrawn } from "./standing.ts";

/** The most that a game may lose after a void without force. For a market maker, its virtual stake bounds that too. */
export function bearableLossOf(state: KernelState, game: GameRecord, spent = 0): number {
  const { strategy, margin, virtualStake } = game.text.pricing;
  return strategy === "cpmm" || strategy === "lmsr"
    ? Math.min(margin, virtualStake)
    : reachOf(state, game, spent);
}

/** The most the house can lose on the game as it stands, not below 0. */
export function worstCaseOf(game: GameRecord): number {
  const { totalStaked, liabilities } = game;
  const places = placesIn(game);
  let greatest = 0;
  if (places > 1) greatest = sumOfGreatest(liabilities, places) - countedTwice(game, places);
  else
    for (let at = 0; at < liabilities.length; at++) greatest = Math.max(greatest, liabilities[at] as number);
  return greatest > totalStaked ? greatest - totalStaked : 0;
}

/** What the margin must cover: the worst result, or what sellers have gained if all stakes go back. */
export function lossToCover(game: GameRecord): number {
  return Math.max(worstCaseOf(game), 0 - cashOutGainOf(game));
}

/** Returns how much more an outcome may promise, if the game may lose `bearable`. */
export function slackOn(game: GameRecord, position: number, bearable: number): number {
  const { totalStaked, liabilities } = game;
  const slack = slackOf(totalStaked, bearable, liabilities[position] as number);
  const places = placesIn(game);
  return places === 1
    ? slack
    : slack - sumOfGreatest(liabilities.with(position, 0), places - 1) + countedTwice(game, places);
}

/** By how much a change takes the worst outcome beyond what the game may lose. What was forced before does not count again. */
export function excessOf(before: GameRecord, after: GameRecord, bearable: number): number {
  let excess = 0;
  for (const position of after.staked.keys()) {
    if (isWithdrawn(after, position)) continue;
    const passed = Math.min(0, slackOn(before, position, bearable));
    excess = Math.max(excess, passed - slackOn(after, position, bearable));
  }
  return excess;
}

/** The prices of sales are part of every outcome's liability, but were paid once, however many outcomes win. */
function countedTwice({ cashedOut }: GameRecord, places: number): number {
  return (places - 1) * (cashedOut?.promised ?? 0);
}

function sumOfGreatest(values: readonly number[], count: number): number {
  return values
    .toSorted((one, other) => other - one)
    .slice(0, count)
    .reduce((sum, value) => sum + value, 0);
}
