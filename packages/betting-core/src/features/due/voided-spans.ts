// The spans of time in which what a game took is void: those that admins have named, and those after a real start. They
// are facts like a result. So one entry voids any number of legs, and a corrected start restores bets by moving its span.

import type { Moment } from "../../kernel/bets/bet-history.ts";
import type { TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";

/** A row is a game, and lists its spans, oldest first. It stays when the game is archived, because its legs may not. */
export const VOIDED_SPANS: TableDeclaration = { tag: 54, section: 34, digestPart: "games" };

/** Customers read these reasons. */
export const AFTER_START = "Placed after the start of the match";
export const START_CORRECTED = "The start of the match was corrected";

export interface VoidedSpan {
  readonly from: number;
  readonly until: number | null;
  /** The log index of the entry that voided the span. It reaches nothing that is accepted later. */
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
  /** From version 5 on a span covers singles and cash-outs too. An older book decided about them at once, and for good. */
  readonly coversAll?: true;
  /** One entry could not post all singles after this start. The same command goes on with the rest. */
  readonly isBehind?: true;
}

/** Returns a span without counts or reason, as a plan assumes it: it covers all that the book has accepted. */
export function plannedSpan(times: {
  readonly from: number;
  readonly until?: number | undefined;
}): VoidedSpan {
  const { from, until = null } = times;
  return { from, until, index: Number.POSITIVE_INFINITY, reason: null, legs: 0, waiting: 0, sales: 0 };
}

/** Returns the span that voids a leg of a multiple that was placed at that moment. */
export function spanOverLeg(spans: readonly VoidedSpan[], placed: Moment): VoidedSpan | undefined {
  return spans.find((span) => covers(span, placed));
}

/** Returns the span that voids a single or a cash-out of that moment. */
export function spanOver(spans: readonly VoidedSpan[], moment: Moment): VoidedSpan | undefined {
  return spans.find((span) => span.coversAll === true && covers(span, moment));
}

/** Returns the spans that no correction can move: those of admins. */
export function lastingSpans(spans: readonly VoidedSpan[] = []): VoidedSpan[] {
  return spans.filter(({ byStart }) => byStart !== true);
}

export function hasOldSpans(spans: readonly VoidedSpan[] = []): boolean {
  return spans.some(({ coversAll }) => coversAll !== true);
}

/** Whether a span of that game follows the real start of this fixture. */
export function followsStartOf({ id, gameIds }: FixtureRecord, game: number, span: VoidedSpan): boolean {
  return (
    span.byStart === true &&
    (span.match === undefined ? gameIds.some((own) => own === game) : span.match === id)
  );
}

function covers({ from, until, index }: VoidedSpan, moment: Moment): boolean {
  return moment.index < index && moment.at >= from && (until === null || moment.at < until);
}
