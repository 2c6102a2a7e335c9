// The spans of time in which an admin has voided what a game took. A leg that was placed in one is void, whatever the
// result is. So one entry voids any number of legs, and ticks bring their multiples up to date, as after a result.
// A corrected real start restores legs by moving the span.

import type { BookState } from "../../state/book-state.ts";
import type { FixtureRecord } from "../../state/tables/fixtures-table.ts";
import type { TableDeclaration } from "../../state/tables/record-table.ts";

/** A row is a game, and lists its spans, oldest first. It stays when the game is archived, because its legs may not. */
export const VOIDED_SPANS: TableDeclaration = { tag: 54, section: 34, digestPart: "games" };

export interface VoidedSpan {
  readonly from: number;
  readonly until: number | null;
  /** The log index of the entry that voided the span. It reaches no later multiple. */
  readonly index: number;
  /** The customer may read this reason. */
  readonly reason: string | null;
  /** The entry voided this many legs, waiting requests and sales of the game. A repeat of it says so again. */
  readonly legs: number;
  readonly waiting: number;
  readonly sales: number;
  /** The span begins at the real start of the match, and follows a correction of it. A game has one for each match that decides it. */
  readonly byStart?: true;
  /** That match, unless it is the game's own. */
  readonly match?: number;
}

/** Returns the span that voids a pick of this game, in a multiple that was placed at that time and log index. */
export function spanOver(
  { voidedSpans }: BookState,
  game: number,
  placedAt: number,
  placedIndex: number,
): VoidedSpan | undefined {
  return voidedSpans
    .get(game)
    ?.find(
      ({ from, until, index }) =>
        placedIndex < index && placedAt >= from && (until === null || placedAt < until),
    );
}

/** Whether a span of that game follows the real start of this fixture. */
export function followsStartOf({ id, gameIds }: FixtureRecord, game: number, span: VoidedSpan): boolean {
  return (
    span.byStart === true &&
    (span.match === undefined ? gameIds.some((own) => own === game) : span.match === id)
  );
}
