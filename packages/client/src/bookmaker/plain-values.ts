// What `RemoteBookmaker` takes and gives. The client depends on no package, so it declares betting-core's shapes again.
// A test plays one game on both, and the compiler compares them there.
import type { BetStatus } from "../types.ts";

/** Who acts. */
export interface CustomerOrder {
  /** The customer's user name. */
  readonly customer: string;
  /** Makes a repeat safe: a second call with this key does nothing more. It has 8 to 64 URL-safe characters. */
  readonly key?: string;
}

/** Money that comes in or goes out. */
export interface MoneyOrder extends CustomerOrder {
  readonly amountCents: number;
}

/** A customer's money. */
export interface CustomerAccount {
  readonly customer: string;
  readonly balanceCents: number;
  /** What the customer can stake now: their balance, or the welcome gift that a newcomer gets with their first bet. */
  readonly availableCents: number;
  /** The balance without a welcome gift that is not yet free. */
  readonly withdrawableCents: number;
  /** The stakes of their open bets. */
  readonly openStakeCents: number;
}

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
   * its odds, and the more the house can lose, but never more than the book's liability limit. By default it can lose 100.00.
   */
  readonly depth?: "few" | "room" | "crowd";
  /** Betting closes then: a date, or a text such as `2030-05-01T15:00Z`. */
  readonly closesAt?: Date | string;
  /** Makes a repeat safe: for a day, a second call with this key returns the first question. */
  readonly key?: string;
}

/** Names a question: by its id, or as `ask` returned it. */
export type QuestionName = string | { readonly id: string };

/** A bet on an answer. */
export interface AnswerOrder extends CustomerOrder {
  readonly question: QuestionName;
  /** One of the answers, in upper or lower case. */
  readonly pick: string;
  readonly stakeCents: number;
  /** The lowest odds that the customer takes. By default any odds will do. A pool takes none. */
  readonly odds?: number;
  /** The share of the profit, from 0 to 1, that may be lost to moving odds. With 0.05, `odds` of 3.00 accept 2.90. The default is 0. */
  readonly tolerance?: number;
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
export interface Question {
  /** Such as `question-1`. */
  readonly id: string;
  readonly text: string;
  /** A question is `open` while it takes bets. */
  readonly status: "open" | "closed" | "settled" | "calledOff";
  readonly closesAt: Date | null;
  readonly answers: readonly {
    readonly pick: string;
    /** The odds are null in a pool, and if the answer is not offered. */
    readonly odds: number | null;
    /** The stakes on this answer. After a cash-out, it also includes the house's hedge. */
    readonly stakedCents: number;
    readonly hasWon: boolean;
  }[];
}

/** A question with its result, and who won what. */
export interface SettledQuestion extends Question {
  /** The largest profit comes first. */
  readonly payouts: readonly Payout[];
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

/** What one customer has won or lost on a question. */
export interface Payout {
  readonly customer: string;
  readonly stakeCents: number;
  /** This includes stakes that came back, and cash-outs. */
  readonly payoutCents: number;
  /** A loss is negative. */
  readonly profitCents: number;
}

/** A bet on a question, as it is now. */
export interface Ticket {
  /** Such as `single-1`. */
  readonly id: string;
  readonly customer: string;
  /** The one pick, with the id of its `question`. `market` is the question's text. */
  readonly picks: readonly {
    readonly question?: string;
    readonly market: string;
    readonly pick: string;
    readonly odds: number;
  }[];
  readonly stakeCents: number;
  /** The payout as agreed when the bet was placed, stake included. In an open pool, this and the odds follow the stakes. */
  readonly potentialPayoutCents: number;
  /**
   * What the bet pays now if it wins, after deductions and partial cash-outs. Show this to
   * the customer. In a pool it is an estimate until betting closes, or just the stake if the pool could not be read.
   * It is null once the bet has ended.
   */
  readonly potentialReturnCents: number | null;
  readonly status: BetStatus;
  /** This is null while the bet is open. */
  readonly payoutCents: number | null;
  readonly placedAt: Date;
}

/** Selects a page of a list. */
export interface ListQuery<Status extends string> {
  /** Lists only the items with this status. */
  readonly status?: Status | undefined;
  /** Lists at most this many items. A shorter page is the last one. */
  readonly limit?: number;
  /** The last item of the previous page, or its id. The page begins with the item that follows it. */
  readonly after?: string | { readonly id: string } | null | undefined;
}
