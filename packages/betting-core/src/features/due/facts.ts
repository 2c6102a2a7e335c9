// The facts that decide what a bet is due: those of the book, or those that a preview or a plan takes for granted.

import type { Grade } from "../../kernel/settlement/grade.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { VoidedSpan } from "./voided-spans.ts";

export interface Facts {
  /** A game has its result, its non-runners and the totals of its pool. */
  gameOf(game: number): GameRecord;
  /** False if the game is as it was when it was archived. A leg then keeps its stored grade, and no file is read. */
  mayHaveChanged(game: number): boolean;
  /** The spans in which what the game took is void: those of admins, and those after a real start. */
  spansOf(game: number): readonly VoidedSpan[];
  /** The grades that a preview gives to the legs on a game, by position. */
  readonly grades: ReadonlyMap<number, readonly Grade[]> | undefined;
}

/** What is to count in place of the book's own facts, by game. */
export interface Assumed {
  readonly grades?: ReadonlyMap<number, readonly Grade[]>;
  readonly spans?: ReadonlyMap<number, readonly VoidedSpan[]>;
}

const NO_SPANS: readonly VoidedSpan[] = [];

/** The result reads the book whenever it is asked, so it stays up to date. */
export function factsOf({ games, multipleGames, voidedSpans }: BookState, assumed?: Assumed): Facts {
  return {
    gameOf: (game) => games.get(game) as GameRecord,
    mayHaveChanged: (game) => multipleGames.get(game) !== undefined,
    spansOf: (game) => assumed?.spans?.get(game) ?? voidedSpans.get(game) ?? NO_SPANS,
    grades: assumed?.grades,
  };
}
