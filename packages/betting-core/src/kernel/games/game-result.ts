// The result of a game. kernel/settlement/payout-rule.ts says what it pays.

import { Hasher } from "../base/hash/hasher.ts";
import { type Grade, statusOfGrade } from "../settlement/grade.ts";
import { OUTCOMES_MAX } from "../base/units.ts";
import { TAG } from "../base/tags.ts";

/** What settles a game. Replaced as a whole, never changed in place. */
export type Decision =
  /** One outcome has won. `winner` is its position. */
  | { readonly type: "winner"; readonly winner: number }
  /** Two or more outcomes have won in a dead heat. Their positions are in ascending order. */
  | { readonly type: "shared"; readonly winners: readonly number[] }
  /** No outcome has won, and all stakes go back. */
  | { readonly type: "push" }
  /** Each outcome has its own grade, as halves and several places need. Withdrawn outcomes are `void`. */
  | { readonly type: "graded"; readonly grades: readonly Grade[] };

export type GameResult =
  | Decision
  /** The game never stood. */
  | { readonly type: "void" };

/** What one entry decides about bets of a game, of all or of those on one outcome. */
export type Ruling =
  | GameResult
  /** The outcome cannot win any more: bets on it are void, the others stand. */
  | { readonly type: "withdrawn"; readonly outcome: number };

/** What became of a bet. */
export type BetFate =
  | Ruling
  /** The bettor has sold all of it, so no stake is left for a result. */
  | { readonly type: "cashOut" };

export const VOID: GameResult = { type: "void" };

const CODE: Readonly<Record<Ruling["type"], number>> = {
  winner: 1,
  void: 2,
  push: 3,
  shared: 4,
  withdrawn: 5,
  graded: 6,
};
/** Codes and positions are below this; a dead heat's winners are the bits above it. */
const BITS_ABOVE = 512;
const hasher = new Hasher();

/** Position of the one winner, or -1 where there is none. */
export function winnerOf(result: GameResult | null): number {
  return result?.type === "winner" ? result.winner : -1;
}

/** Positions of all that have won. */
export function winnersOf(result: BetFate | null): readonly number[] {
  if (result?.type === "winner") return [result.winner];
  if (result?.type === "graded") {
    return result.grades.flatMap((grade, position) => (statusOfGrade(grade) === "won" ? [position] : []));
  }
  return result?.type === "shared" ? result.winners : [];
}

/** Turns a ruling into a number of at most 2^41, for hashes. Only two lists of grades can collide. */
export function resultNumber(result: Ruling | null): number {
  if (result === null) return 0;
  if (result.type === "withdrawn") return CODE.withdrawn * 64 + result.outcome + 1;
  const number = CODE[result.type] * 64 + winnerOf(result) + 1;
  if (result.type === "graded") {
    return number + (hasher.start(TAG.grades).text(result.grades.join()).finish().low >>> 0) * BITS_ABOVE;
  }
  if (result.type !== "shared") return number;
  let outcomes = 0;
  for (let position = OUTCOMES_MAX; position >= 0; position--) {
    outcomes = outcomes * 2 + (result.winners.includes(position) ? 1 : 0);
  }
  return number + outcomes * BITS_ABOVE;
}
