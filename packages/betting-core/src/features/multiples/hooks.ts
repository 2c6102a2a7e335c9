// Where multiples meet the kernel.

import type { BookState } from "../../all-features/book-state.ts";
import type { TickWork } from "../../kernel/apply/expire.ts";
import type { Opening } from "../../kernel/house/open-book.ts";
import { areVisitsDue, visitMultiples } from "./visit-queue.ts";

/** The house owes its fund what that lacks. */
export function lackOfFund({ multiplesFund }: BookState): number {
  return Math.max(0, 0 - multiplesFund.amount);
}

export function hasLegs({ multipleGames }: BookState, gameId: number): boolean {
  return multipleGames.get(gameId) !== undefined;
}

export function queueLegs({ multiplesIndex }: BookState, gameId: number, isFirstResult: boolean): void {
  multiplesIndex.enqueue(gameId, 0, isFirstResult);
}

export function moveInFirstFund({ multiplesFund }: BookState, { fund, actor }: Opening<unknown>): void {
  if (fund !== undefined && fund > 0) multiplesFund.moveIn(fund, actor, "The first fund");
}

export const VISIT_MULTIPLES: TickWork<BookState> = { isDue: areVisitsDue, run: visitMultiples };
