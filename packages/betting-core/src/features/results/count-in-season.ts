// Counts decided bets by season and match, and notes the money that bets of earlier seasons move.

import { CAUSE, multipleCauseOf } from "../../kernel/base/codes.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { ResultSums } from "./results-table.ts";
import { SEASONS_MAX } from "./seasons-table.ts";

/** Stands in for a match in the sums of a whole season. */
export const WHOLE_SEASON = -1;

const CAUSES_OF_SINGLES: readonly number[] = [CAUSE.payout, CAUSE.refund, CAUSE.adjustment, CAUSE.saleUndone];

/** The key under which `seasonSums` has the accounts' sums of one match in one season. */
export function groupOf(season: number, match: number): number {
  return (match + 1) * (SEASONS_MAX + 1) + season;
}

/** A bet that replaces another one at other odds belongs to the season of the first. */
export function seasonOfBet({ seasons, departures }: BookState, bet: number): number {
  return seasons.count < 2 ? seasons.count : seasons.of("bet", departures.originalOf(bet));
}

export function countInSeason(
  { seasonSums }: BookState,
  season: number,
  account: number,
  match: number,
  change: ResultSums,
): void {
  seasonSums.addToGroup(groupOf(season, match), account, change);
  // The first season may be older than these sums, so its table is what the later ones leave of all results.
  if (season > 1) seasonSums.addToGroup(groupOf(season, WHOLE_SEASON), account, change);
}

/** Call it for each ledger row of a single. If the bet is from an earlier season, `level.ts` takes the amount back. */
export function noteMoneyOfBet(state: BookState, account: number, bet: number, amount: number): void {
  if (amount !== 0 && seasonOfBet(state, bet) < state.seasons.count) state.offsets.push({ account, amount });
}

/** Works like `noteMoneyOfBet`, for a ledger row of any cause. */
export function noteMoney(
  state: BookState,
  account: number,
  cause: number,
  reference: number,
  amount: number,
): void {
  const { seasons, offsets } = state;
  if (reference === 0 || amount === 0) return;
  if (CAUSES_OF_SINGLES.includes(cause)) noteMoneyOfBet(state, account, reference, amount);
  else if (multipleCauseOf(cause) !== undefined && seasons.of("multiple", reference) < seasons.count)
    offsets.push({ account, amount });
}
