// The span that a real start has in each market that its match decides. A correction of the start puts another in its place.

import type { BookState } from "../../all-features/book-state.ts";
import { type Facts, factsOf } from "../due/facts.ts";
import { AFTER_START, followsStartOf, plannedSpan, type VoidedSpan } from "../due/voided-spans.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { isSpanNeeded } from "../positions/is-span-needed.ts";
import type { Span } from "../positions/positions.ts";

/** The spans of a start that is being planned. */
export interface StartSpans {
  /** The fixture as it is stored. */
  readonly match: FixtureRecord;
  readonly games: readonly GameRecord[];
  /** When stakes on one of the markets are late, if ever. */
  readonly lateIn: (game: number) => Span | undefined;
}

/** This span covers nothing. */
export const NEVER: Span = { from: Number.MAX_SAFE_INTEGER };

/** Returns the span that the match's start has in a game now. */
export function spanOfStart(
  { voidedSpans }: BookState,
  match: FixtureRecord,
  game: number,
): VoidedSpan | undefined {
  return voidedSpans.get(game)?.find((span) => followsStartOf(match, game, span));
}

/** Returns the facts as they are once the start is recorded. */
export function factsAfterStart(state: BookState, start: StartSpans): Facts {
  const spans = start.games.map(({ text: { id } }) => {
    const own: VoidedSpan = { ...newSpanOf(start, id), coversAll: true };
    return [id, [...otherSpansIn(state, start, id), own]] as const;
  });
  return factsOf(state, { spans: new Map(spans) });
}

/**
 * Returns the games in which the start's span changes, each with the new one. That is undefined if none is needed.
 *
 * @param isDone false if the entry leaves singles to the next one
 */
export function spansChangedBy(
  state: BookState,
  start: StartSpans,
  isDone: boolean,
): Map<number, VoidedSpan | undefined> {
  const changed = new Map<number, VoidedSpan | undefined>();
  for (const game of start.games) {
    const { id } = game.text;
    const late = start.lateIn(id);
    // What an older book has voided by a start stays void until it finds a span in its place.
    const endsOldVoids = state.departures
      .ofGame(id)
      .some(({ byStart, posted }) => byStart === true && posted === undefined);
    const isNeeded = !isDone || endsOldVoids || (late !== undefined && isSpanNeeded(state, game, late));
    const span: VoidedSpan = { ...newSpanOf(start, id), coversAll: true, ...(!isDone && { isBehind: true }) };
    const old = spanOfStart(state, start.match, id);
    if (old === undefined ? isNeeded : !isSameSpan(old, span)) changed.set(id, isNeeded ? span : undefined);
  }
  return changed;
}

/** Puts the start's spans in place of those that it had. */
export function moveSpans(
  state: BookState,
  start: StartSpans,
  changed: ReadonlyMap<number, VoidedSpan | undefined>,
): void {
  for (const [game, span] of changed) {
    const others = otherSpansIn(state, start, game);
    state.voidedSpans.put(game, span === undefined ? others : [...others, { ...span, index: state.index }]);
  }
}

/** In version 4 a start has a span only where it has voided a leg, a sale or a waiting request, or had a span before. */
export function moveOldSpans(state: BookState, start: StartSpans): void {
  const { voidedSpans, index } = state;
  for (const game of start.match.gameIds) {
    const spans = voidedSpans.get(game) ?? [];
    const others = otherSpansIn(state, start, game).filter((span) => span.index !== index);
    if (others.length === spans.length) continue;
    const own = start.lateIn(game) === undefined ? [] : [{ ...newSpanOf(start, game), index }];
    voidedSpans.put(game, [...others, ...own]);
  }
}

function newSpanOf({ match, lateIn }: StartSpans, game: number): VoidedSpan {
  const span = { ...plannedSpan(lateIn(game) ?? NEVER), reason: AFTER_START, byStart: true } as const;
  return match.gameIds.some((own) => own === game) ? span : { ...span, match: match.id };
}

function otherSpansIn({ voidedSpans }: BookState, { match }: StartSpans, game: number): VoidedSpan[] {
  return (voidedSpans.get(game) ?? []).filter((span) => !followsStartOf(match, game, span));
}

function isSameSpan(one: VoidedSpan, other: VoidedSpan): boolean {
  return (["from", "until", "coversAll", "isBehind"] as const).every((name) => one[name] === other[name]);
}
