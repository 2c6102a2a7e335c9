// The numbers of the rule `points`.

import { added, fieldsOf, flag, number, oneOf, optional } from "../../kernel/base/bytes/layout.ts";
import type { FieldFault } from "../../kernel/base/rejected.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { flagRule, orNull, type Rule } from "../../kernel/house/rule-list.ts";
import { isIntegerIn } from "../../kernel/pricing/parameters.ts";

export interface WithPointsRules {
  /** With `table`: the club plays for points. A season in which somebody has played keeps its game. */
  readonly points?: PointsGame;
  /** Whether the page of a season for points also offers bets. By default it does if the season has any. */
  readonly sideBets?: boolean;
}

/** A club's game for points. All its points are whole numbers. */
export interface PointsGame {
  readonly pick: "result" | "score";
  /** A right result gives its odds as points up to `cap`, and `unpriced` in a match without a price. */
  readonly cap: number;
  readonly unpriced: number;
  /** A score gives the best of these three that it has right. */
  readonly exact: number;
  readonly difference: number;
  readonly winner: number;
  /** For the side that goes through a knock-out match. With 0, that is not asked. */
  readonly through: number;
  /** For the right answer to a season question. */
  readonly question: number;
  /** Whether each member can double one match of a round. */
  readonly joker: boolean;
  /** A round opens at least this many days before its first match. */
  readonly openDays: number;
  /** Of members with equal points in a season, a game node ranks those first who have won more rounds. */
  readonly tiesByRounds?: boolean;
}

const POINTS_MAX = 100;
const OPEN_DAYS_MAX = 365;

export function filledPointsGame(given: Partial<PointsGame>): PointsGame {
  const { pick = "result", cap = 4, unpriced = 2, exact = 4, difference = 3, winner = 2 } = given;
  const { through = 1, question = 5, joker = true, openDays = 7 } = given;
  const ties = given.tiesByRounds === true && { tiesByRounds: true };
  return { pick, cap, unpriced, exact, difference, winner, through, question, joker, openDays, ...ties };
}

export function pointsGameFault(given: Partial<PointsGame> | null | undefined): FieldFault | undefined {
  const game = filledPointsGame(given ?? {});
  // A better pick never gives less.
  const ranges = [
    ["cap", 1, POINTS_MAX],
    ["unpriced", 1, POINTS_MAX],
    ["winner", 1, POINTS_MAX],
    ["difference", game.winner, POINTS_MAX],
    ["exact", game.difference, POINTS_MAX],
    ["through", 0, POINTS_MAX],
    ["question", 1, POINTS_MAX],
    ["openDays", 1, OPEN_DAYS_MAX],
  ] as const;
  const wrong = ranges.find(([name, least, most]) => !isIntegerIn(game[name], least, most));
  return wrong && { path: `points.${wrong[0]}`, message: `must be ${wrong[1]} to ${wrong[2]}` };
}

export const points: Rule<Partial<PointsGame> | null, PointsGame> = {
  layout: added(
    SINCE.points,
    orNull(
      fieldsOf<Partial<PointsGame>>({
        pick: optional(oneOf(["result", "score"], { result: SINCE.points, score: SINCE.points })),
        cap: optional(number),
        unpriced: optional(number),
        exact: optional(number),
        difference: optional(number),
        winner: optional(number),
        through: optional(number),
        question: optional(number),
        joker: optional(flag),
        openDays: optional(number),
        tiesByRounds: added(SINCE.adjustedPoints, flag),
      }),
    ),
  ),
  canEnd: true,
  filled: filledPointsGame,
  fault: pointsGameFault,
};
export const sideBets: Rule<boolean> = flagRule(SINCE.sideBets);
