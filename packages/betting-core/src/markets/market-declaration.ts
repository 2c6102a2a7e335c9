// The questions that each type of market must answer. Lines count goals or places here, not quarters.

import type { Score } from "../kernel/base/refusal-details.ts";
import type { Grade } from "../kernel/settlement/grade.ts";
import type { ScoreSoFar } from "./decided-outcomes.ts";
import type { Sport } from "./sport.ts";

/** The lines that a type takes. */
export interface Lines {
  /** What the line measures: the goals of both sides, a head start, the highest score listed, or the places paid. */
  readonly counts: "goals" | "headStart" | "listedScores" | "places";
  readonly least: number;
  most(participants: number): number;
  readonly step: number;
  /** The line of a market that names none. Without this, a market must name one. */
  readonly usual?: number;
  /** The type that stands for the line 0, which this one then refuses. */
  readonly atZero?: string;
}

/** The tabs of a match's page, next to that of the first half. */
export type MarketTab = "main" | "goals" | "scores" | "handicap";

/** A tab has one or two cards. */
type Card = 1 | 2;

/** All that the book, the model and the page know of a type of market. No decision has a default. */
export interface MarketDeclaration {
  readonly lines: Lines | "none";

  /** The market's name in English, as the book stores it. */
  title(line: number, sport: Sport): string;
  /** The labels of the outcomes, in the order of their odds and grades. */
  outcomes(participants: readonly string[], line: number): string[];
  /** How many outcomes win. */
  winners(line: number): number;

  /**
   * Which facts grade it: one score, the scores at half-time and at the end, who won in the end, or the order of
   * finish. Only `score` takes a period, and only `order` more than two participants.
   */
  readonly gradedBy: "score" | "bothScores" | "winner" | "order";
  /** The grades at a final score. Undefined if the scores do not tell. */
  grade(score: Score, line: number, halfTime: Score | undefined): Grade[] | undefined;
  /** Whether prices must allow for stakes that go back, unless the line is a half. */
  readonly canPush: boolean;
  /** Whether its chances depend more on the number of goals than on who leads. */
  readonly followsGoals: boolean;

  /** Whether an outcome cannot lose any more, or cannot win, whatever follows. The book then stops selling it. */
  isDecided(standing: ScoreSoFar, line: number, position: number): boolean;
  /** Whether the grades of this score stand if play is broken off, because no further goal could turn them. */
  isSettled(score: Score, line: number): boolean;

  /** When a pick simply wins or loses by the scores of regular time, as each pick of a builder must. */
  readonly inBuilders: "always" | "atHalfLines" | "never";
  /** Where the page shows it. `inMain` repeats it in the first tab, and `inFirstHalf` picks another card there. */
  readonly shown: {
    readonly tab: MarketTab;
    readonly card: Card;
    readonly inMain?: Card;
    readonly inFirstHalf?: Card;
  };
}
