// What `Bookmaker` takes and gives. Money is in whole cents, odds are decimal, and times are dates.

import type { Score } from "../kernel/base/refusal-details.ts";
import type { MarketType, Period } from "../kernel/games/market-kind.ts";
import type { BetStatus } from "../kernel/views.ts";
import type { Sport } from "../markets/sport.ts";

/** The options of one process. `save` does not store them. */
export interface LoadOptions {
  /** Gives the time in milliseconds since 1970. The default is `Date.now`, checked against PostgreSQL or the other members. The book's time never goes back. */
  readonly clock?: () => number;
  /**
   * An act throws a `RangeError` with the code `clock_jump` if the clock is more than this many milliseconds past the book's last act.
   * That keeps a wrong clock from taking the book into the future. Choose more than the longest pause between two acts. By default
   * there is no bound.
   */
  readonly clockJumpMsMax?: number;
  /** Four random words for the hash indexes. Set them if strangers choose the names of customers or the keys. */
  readonly secret?: Uint32Array;
}

/** The options of a `Bookmaker`. Those about money apply only to a new book. */
export interface BookmakerOptions extends LoadOptions {
  /** The house's own money. The default is 100 000 000. A tenth of it pays for accumulators. Gifts, allowances and credits come from the rest. */
  readonly bankrollCents?: number;
  /** The house gives each new customer this much to bet with. The default is 0. */
  readonly welcomeCents?: number;
  /** The book takes no deposits or withdrawals, and can have seasons and an allowance. The default is false. */
  readonly playMoney?: boolean;
  /** With `playMoney`: once in 24 hours, `claimAllowance` tops a customer's money up to this amount. */
  readonly allowanceCents?: number;
  /** The house loses at most this much on one market, so it limits the stakes. The default is 200 000. */
  readonly marketRiskCents?: number;
  /** A new book's version of the rules. Only `upgrade` takes a book beyond it. The default is the newest. */
  readonly version?: number;
}

/** A match to offer. */
export interface MatchOffer {
  /** Your name for the match, such as `derby-2030`. By default the book makes one. */
  readonly id?: string;
  /** Makes a repeat safe without an `id`: a second call with this key returns the first match, and changes nothing. */
  readonly key?: string;
  /** The default is football. In a sport with few draws, `draw: null` offers the winner, overtime included. */
  readonly sport?: Sport;
  readonly home: string;
  readonly away: string;
  /** Decimal odds, such as 2.5. With `draw: null` there is no bet on a draw, and a draw returns the stakes. */
  readonly odds: { readonly home: number; readonly draw: number | null; readonly away: number };
  /** Betting closes then: a date, or a text such as `2030-05-01T15:00Z`. Without it, `closeBetting` or `settle` does. */
  readonly startsAt?: Date | string;
  readonly competition?: string;
  /** More markets than the result. */
  readonly markets?: readonly MarketOffer[];
}

/** A further market, such as `{ type: "total", line: 2.5, odds: [1.9, 1.95] }`. */
export interface MarketOffer {
  readonly type: MarketType;
  /** The line is in goals. */
  readonly line?: number;
  readonly period?: Period;
  /** Decimal odds, in the order of the market's outcomes. */
  readonly odds: readonly number[];
}

/** Names a match: by its id, or as `offerMatch` returned it. */
export type MatchName = string | { readonly id: string };

/** What a customer backs. */
export interface PickOrder {
  readonly match: MatchName;
  /** `home`, `draw`, `away`, or the name of an outcome, such as `Over 2.5`. */
  readonly pick: string;
  /** The name of a market. It is needed if several have such an outcome, and the first market is not meant. */
  readonly market?: string;
  /** The odds that the customer saw. The bet is refused if they have fallen. By default it takes the current odds. */
  readonly odds?: number;
}

/** Who acts. */
export interface CustomerOrder {
  /** Your name or id for the customer. Their account opens by itself. */
  readonly customer: string;
  /**
   * Makes a repeat safe: a second call with this key does nothing more, and repeats a refusal. It has 1 to 64 characters.
   * It lasts as long as the book, but only an hour after a refusal.
   */
  readonly key?: string;
}

/** Money that comes in or goes out. */
export interface MoneyOrder extends CustomerOrder {
  readonly amountCents: number;
}

/** A bet on one pick. */
export interface SingleOrder extends CustomerOrder, PickOrder {
  readonly stakeCents: number;
  /**
   * What `quote` returned, instead of `odds`. The bet is refused if the odds have fallen since. A retry with the same key,
   * pick and stake returns the first bet, even with a fresh quote.
   */
  readonly quote?: { readonly odds: number | null; readonly potentialPayoutCents?: number };
  /** The share of the profit, from 0 to 1, that may be lost to moving odds. With 0.05, a quote of 3.00 accepts 2.90. The default is 0. */
  readonly tolerance?: number;
}

/** A bet on picks of several matches. */
export interface CombinedOrder extends CustomerOrder {
  readonly picks: readonly PickOrder[];
  /** Each line has this stake. An accumulator is one line. */
  readonly stakeCents: number;
  /** Makes it a system: `[2]` bets on every two of the picks. By default all picks must win. */
  readonly folds?: readonly number[];
}

/** A sale of an open bet back to the house. */
export interface SaleOrder extends CustomerOrder {
  /** The bet, or its id. */
  readonly bet: string | { readonly id: string };
  /** Sells only this much of the ticket's `stakeCents`, and leaves the rest open. By default it sells all that is left. */
  readonly stakeCents?: number;
  /** The price that the customer saw. The sale is refused if it has fallen. By default it takes the current price. */
  readonly priceCents?: number;
}

/** How a match ended. */
export interface MatchResult {
  readonly match: MatchName;
  /** The goals of the home side and of the away side, such as `[2, 1]`. */
  readonly score: Score;
  /** Markets on the first half need it. */
  readonly halfTime?: Score;
  /** Only a correction of an earlier result needs one. */
  readonly reason?: string;
  /** To go back to a result that was replaced, give the number of the latest correction. The refusal names it. */
  readonly undoCorrection?: number;
}

/** How a match ended, where one score does not tell it all. Give at least one of `score`, `sets` and `winner`. */
export interface DetailedResult extends Omit<MatchResult, "score"> {
  /** The score of regular time. In tennis it counts the games. */
  readonly score?: Score;
  /** It includes the goals of regular time. */
  readonly scoreAfterOvertime?: Score;
  readonly sets?: Score;
  /** `home`, `away`, or the name of a side. In cricket it can also be `draw`. */
  readonly winner?: string;
}

/** The result of a write. */
export interface Written {
  /** The call had no key, and counted as the retry of an identical one that had failed with `write_failed`. */
  readonly isRetry?: true;
}

/** A match as it is now. */
export interface Match extends Written {
  readonly id: string;
  readonly home: string;
  readonly away: string;
  readonly competition: string;
  /** This is null until the match has a start. */
  readonly startsAt: Date | null;
  /** A match is `open` while it takes bets. */
  readonly status: "open" | "closed" | "settled" | "calledOff";
  readonly score: Score | null;
  /** A match of football has none. */
  readonly sport?: Sport;
  /** The side that the result has named as the winner. */
  readonly winner?: string;
  /** The market on the result comes first. */
  readonly markets: readonly MatchMarket[];
}

/** Who won what by a result. */
export interface Settled {
  /** The largest profit comes first. Accumulators are left out, because they depend on other matches too. */
  readonly payouts: readonly Payout[];
  /** In a book with a wallet: what has not reached these customers' coins yet. A debt is negative. */
  readonly owed?: readonly { readonly customer: string; readonly cents: number }[];
}

/** A match with its result, and who won what. */
export interface SettledMatch extends Match, Settled {}

/** What one customer has won or lost on a question or a match. */
export interface Payout {
  readonly customer: string;
  readonly stakeCents: number;
  /** This includes stakes that came back, and cash-outs. */
  readonly payoutCents: number;
  /** A loss is negative. */
  readonly profitCents: number;
}

/** A question about a match, with its outcomes. */
export interface MatchMarket {
  /** Such as `Result` or `Total 2.5`. */
  readonly name: string;
  readonly outcomes: readonly {
    readonly pick: string;
    /** The odds are null if the outcome is not offered. */
    readonly odds: number | null;
    /** The book would take this stake at most now. */
    readonly stakeMaxCents: number;
  }[];
}

/** A single or combined bet as it is now. It is a copy: `findBet` shows what has become of it. */
export interface Ticket extends Written {
  /** Such as `single-1` or `multiple-1`. */
  readonly id: string;
  readonly customer: string;
  readonly picks: readonly {
    /** This is empty for a bet on a question. */
    readonly match: string;
    /** The id of the question, if the bet is on one. `market` is then its text. */
    readonly question?: string;
    readonly market: string;
    readonly pick: string;
    /** The agreed odds. Picks of one match that are priced together each show their common odds. */
    readonly odds: number;
  }[];
  /** The customer has paid this much, for all lines together. */
  readonly stakeCents: number;
  /**
   * The payout as agreed when the bet was placed, stake included. In a pool, this and the odds follow the real stakes: they
   * are what the pick pays if it wins alone. Once the bet has ended, show `payoutCents`.
   */
  readonly potentialPayoutCents: number;
  /**
   * What the bet pays now if its open picks win, after decided legs, deductions and cash-outs. Show this to
   * the customer. In a pool it is an estimate until betting closes. It is null once the bet has ended.
   */
  readonly potentialReturnCents: number | null;
  /** Once a part is sold, only this much of the stake follows the result. */
  readonly stakeLeftCents?: number;
  /** The payout that was agreed for that stake. */
  readonly potentialPayoutLeftCents?: number;
  readonly status: BetStatus;
  /** This is null while the bet is open. It includes the prices of parts that were sold. */
  readonly payoutCents: number | null;
  /** `sell` would pay this much now for all that is left. It is null if the bet cannot be sold. */
  readonly salePriceCents: number | null;
  readonly placedAt: Date;
}

/** A customer's money. */
export interface CustomerAccount extends Written {
  readonly customer: string;
  readonly balanceCents: number;
  /** What the customer can stake now: their balance, or the welcome gift that a newcomer gets with their first bet. */
  readonly availableCents: number;
  /** The balance without a welcome gift that is not yet free. */
  readonly withdrawableCents: number;
  /** The stakes of their open bets. */
  readonly openStakeCents: number;
}

/** The house's money. */
export interface HouseAccount {
  /** The house has this much that no open market or combined bet ties up. */
  readonly freeCents: number;
  /** Open markets and the fund of combined bets hold this much, stakes included. */
  readonly tiedUpCents: number;
  /** The balances of all customers together. */
  readonly customersCents: number;
}
