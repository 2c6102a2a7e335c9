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
  /**
   * The customer who funds a question with `moving` odds. They pay `subsidyCents`, and get what is left of it and of the
   * stakes at the result. The house then puts up nothing, and takes no commission.
   */
  readonly creator?: string;
  /** It sets the depth in place of `depth`, and is the most that the creator can lose. */
  readonly subsidyCents?: number;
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
  /**
   * The right answer. A list of answers is a dead heat. Shares such as `{ Yes: 0.7, No: 0.3 }` pay that part of each payout,
   * and are not for a pool.
   */
  readonly answer: string | readonly string[] | Readonly<Record<string, number>>;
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
  /** The customer who has funded the question, and with how much. */
  readonly creator?: string;
  readonly subsidyCents?: number;
  /** What the creator has got back, once the question is settled or called off. */
  readonly returnedCents?: number;
  readonly answers: readonly {
    readonly pick: string;
    /** The odds are null in a pool, and if the answer is not offered. */
    readonly odds: number | null;
    /** Under `moving` odds: the chance from 0 to 1 that the bets give this answer, to four decimals. A result does not change it. */
    readonly chance?: number;
    /** The stakes on this answer, also those that were sold. A question from before version 9 adds the house's hedges. */
    readonly stakedCents: number;
    readonly hasWon: boolean;
    /** If the answer has won only in part: that part, from 0 to 1. */
    readonly share?: number;
  }[];
}

/** A question with its result, and who won what. */
export interface SettledQuestion extends Question, Settled {}

/** All that a customer holds on one answer of a question with moving odds. */
export interface Position {
  /** The question's id. */
  readonly question: string;
  readonly pick: string;
  /** What the position has cost: the stakes that are not sold. */
  readonly stakeLeftCents: number;
  /** What it pays if the answer wins. */
  readonly potentialPayoutCents: number;
  /** What `sell` pays for all of it now. It is null while betting is closed, and on a question from before version 9. */
  readonly salePriceCents: number | null;
  /** That price less the cost, plus what earlier sales on this answer have gained or lost. It is null without a price. */
  readonly profitCents: number | null;
  /**
   * The same figures for all that the customer holds on the question, so they are equal in each of its rows. Use these for a
   * portfolio, and never add the rows' prices or profits: selling one answer raises the prices of the others.
   */
  readonly total: Pick<Position, "stakeLeftCents" | "salePriceCents" | "profitCents">;
}

/** A sale of all that a customer holds on a question. It has no `pick`. */
export interface QuestionSaleOrder extends CustomerOrder, Pick<AnswerOrder, "question"> {
  /** The `total.salePriceCents` that the customer saw. The sale is refused if it has fallen. */
  readonly priceCents: number;
}

/** A sale of a position, or of a part of it. */
export interface PositionOrder extends CustomerOrder, Pick<AnswerOrder, "question" | "pick"> {
  /** Sells only this much of `stakeLeftCents`, oldest bets first. By default it sells all. */
  readonly stakeCents?: number;
  /** The price that the customer saw. The sale is refused if it has fallen. */
  readonly priceCents: number;
}

/** A sale of a position that has been made. */
export interface SoldPosition extends Written {
  /** What the customer has got, which is at least the price of the order. */
  readonly priceCents: number;
}

/** The chances of a question from one moment on, in the order of its answers. */
export interface ChancePoint {
  readonly at: Date;
  readonly chances: readonly number[];
}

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
