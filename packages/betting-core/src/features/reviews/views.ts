// Reviews as staff see them. Amounts are in minor units, and odds in ten-thousandths.

import type { Odds, UnixMillis, UserId } from "../../kernel/base/units.ts";
import type { PaymentView } from "../payments/payment-view.ts";

/** A withdrawal under review. */
export interface ReviewView {
  readonly payment: PaymentView;
  /** Which number of the rule it has passed. */
  readonly cause: "person" | "week";
  /** An approval covers this much: the profit in the withdrawal, and `earlier`. */
  readonly profit: number;
  /** The person has withdrawn this much profit without a review since their last one. */
  readonly earlier: number;
  /** The provider has it already. */
  readonly isSent: boolean;
}

/** Where a person's profit came from. It decides nothing. */
export interface ProfitEvidence {
  /** What winning bets have paid above their stakes, and the part of that which `matches` leaves out. */
  readonly won: number;
  readonly unlisted: number;
  /** What the other bets have cost, including open ones. */
  readonly spent: number;
  /** Gifts, and debts that the house has written off. */
  readonly given: number;
  /** The largest wins since the last approval take turns with the largest before it. */
  readonly matches: MatchEvidence[];
  /** It is false if there was too much to read, or if the archive has forgotten some of it. */
  readonly isComplete: boolean;
}

/** A match on which the person has won, or a market that belongs to none. */
export interface MatchEvidence {
  readonly fixtureId?: number;
  readonly name: string;
  readonly wins: WinEvidence[];
  /** Who has touched the prices of any of its markets, apart from the server's feeds. Null if the book does not know. */
  readonly pricedBy: UserId[] | null;
  /** Who settled the markets of these wins. A feed has the id of its key's account. */
  readonly settledBy: UserId[];
  /** A result came at `at`, although the match could not end before `earliestEnd`. */
  readonly earlyResult?: { readonly at: UnixMillis; readonly earliestEnd: UnixMillis };
  /** The sum of everybody's hand-priced cash-outs and voids. `refunds` has the largest. */
  readonly refunded: number;
  readonly refunds: RefundEvidence[];
}

/** A winning single, or one pick of a winning multiple. */
export interface WinEvidence {
  readonly userId: UserId;
  readonly kind: "single" | "multiple";
  readonly id: number;
  readonly question: string;
  readonly label: string;
  /** These two are those of the whole bet. */
  readonly stake: number;
  readonly profit: number;
  readonly isCashedOut: boolean;
  readonly odds: Odds;
  /** The bet was in a pool, so its payout ignored `odds`. */
  readonly isPool?: true;
  /** The closing price, if the odds were at least a fifth above it. */
  readonly farAbove?: Odds;
}

/** What one customer got back on a match without a result. */
export interface RefundEvidence {
  readonly userId: UserId;
  readonly kind: "cashOut" | "void";
  readonly bets: number;
  readonly paid: number;
  /** This much of it was for picks that went on to lose. */
  readonly onLosers: number;
}
