// What `Bookmaker` takes and gives for questions and for the leaderboard.

import type { CustomerOrder, Settled, SingleOrder, Written } from "./plain-values.ts";

/** A question to bet on. */
export interface QuestionOffer {
  /** Such as `Who is late?`. */
  readonly text: string;
  /** From 2 to 32 answers. */
  readonly answers: readonly string[];
  /**
   * In a `pool`, which is the default, the winners share all stakes. `moving` odds follow the stakes. A list has fixed
   * decimal odds, one for each answer.
   */
  readonly odds?: "pool" | "moving" | readonly number[];
  /**
   * Says who will bet on `moving` odds: a `few` people, a `room` or a `crowd`. The deeper the question, the less a stake moves
   * its odds, and the more the house can lose, but never more than `marketRiskCents`. By default it can lose 100.00.
   */
  readonly depth?: "few" | "room" | "crowd";
  /** The opening chances under `moving` odds, one for each answer, such as `[0.7, 0.3]`. By default all are alike. */
  readonly chances?: readonly number[];
  /** Betting closes then: a date, or a text such as `2030-05-01T15:00Z`. */
  readonly closesAt?: Date | string;
  /** Makes a repeat safe: a second call with this key returns the first question. */
  readonly key?: string;
}

/** Names a question: by its id, or as `ask` returned it. */
export type QuestionName = string | { readonly id: string };

/** A bet on an answer. */
export interface AnswerOrder extends CustomerOrder, Pick<SingleOrder, "quote" | "tolerance"> {
  readonly question: QuestionName;
  /** One of the answers, in upper or lower case. */
  readonly pick: string;
  readonly stakeCents: number;
  /** The lowest odds that the customer takes. By default any odds will do. A pool takes none. */
  readonly odds?: number;
}

/** How a question ended. */
export interface QuestionResult {
  readonly question: QuestionName;
  /** The right answer. Several answers are a dead heat. */
  readonly answer: string | readonly string[];
  /** Only a correction of an earlier result needs one. */
  readonly reason?: string;
  /** To go back to a result that was replaced, give the number of the latest correction. The refusal names it. */
  readonly undoCorrection?: number;
}

/** A question as it is now. */
export interface Question extends Written {
  /** Such as `question-1`. */
  readonly id: string;
  readonly text: string;
  /** A question is `open` while it takes bets. */
  readonly status: "open" | "closed" | "settled" | "calledOff";
  /** The question was called off after its result. It stays `settled`, but no answer has won, and all stakes went back. */
  readonly isRefunded?: true;
  readonly closesAt: Date | null;
  readonly answers: readonly {
    readonly pick: string;
    /** The odds are null in a pool, and if the answer is not offered. */
    readonly odds: number | null;
    /** Under `moving` odds: the chance from 0 to 1 that the bets give this answer, to four decimals. A result does not change it. */
    readonly chance?: number;
    /** The stakes on this answer. After a cash-out, it also includes the house's hedge. */
    readonly stakedCents: number;
    readonly hasWon: boolean;
  }[];
}

/** A question with its result, and who won what. */
export interface SettledQuestion extends Question, Settled {}

/** A customer's bets that were won, lost or cashed out. */
export interface LeaderboardRow {
  /** Equal profits share a rank. */
  readonly rank: number;
  readonly customer: string;
  /** A loss is negative. */
  readonly profitCents: number;
  readonly stakeCents: number;
  readonly bets: number;
}
