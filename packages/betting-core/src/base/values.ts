// The plain values that commands carry and the book stores.

import type { MinorUnits, UnixMillis, UserId } from "./units.ts";

/** What every command carries. */
export interface Envelope {
  /** Who asks: the user whose account moves, the admin who decides, or `SYSTEM`. */
  readonly actor: UserId;
  /** Idempotency key, 1–64 characters, private to the actor. A repeat gives the first outcome again. */
  readonly key?: string;
}

/** What every correction may carry. */
export interface Explained {
  /** The customers whose bets it changes see this text. They never see `reason`. */
  readonly publicReason?: string;
}

/** Whether a game is of the real world, or drawn. */
export type Category = "real" | "virtual";

/**
 * Which current odds the bettor takes: `exact` those sent and no others, `better` also higher ones,
 * `any` all, or all that are no lower than `minOdds`.
 */
export type AcceptPolicy = "exact" | "better" | "any";

/** How a game's odds follow its stakes, and what the house risks on it. */
export interface Pricing {
  readonly strategy: PricingStrategyName;
  /** Stake that each outcome seems to hold at the start (V). Minor units; times outcomes, at most 9e11. */
  readonly virtualStake: MinorUnits;
  /** The house's cut of the odds in basis points, 0 … 9_999. */
  readonly commissionBp: number;
  /** The most that the house loses on this game whatever happens (M), escrowed at creation. May be 0. */
  readonly margin: MinorUnits;
  /** How far a quoted game's `margin` may grow when bets need more. Without it the margin never grows. */
  readonly marginMax?: MinorUnits;
  /** Odds are multiples of this many ten-thousandths: 100 shows two decimals. Divides 10_000. */
  readonly tick: number;
  /** Opening chances in basis points, one for each outcome, summing to 10_000. Without it all are alike. */
  readonly prior?: readonly number[];
  /** The current odds of a `quoted` game, 0 if not offered. Such a game has 0 as virtual stake and commission. */
  readonly odds?: readonly number[];
  /** The chance that stakes go back, 0 … 9_999 basis points. It lowers what a cash-out gains before the start. */
  readonly pushBp?: number;
  /** The least stake of a bet. */
  readonly stakeMin?: MinorUnits;
}

/** The chances of a market's grades, in hundred-millionths. A half result counts half as returned, and half as decided. */
export interface MarketChances {
  /** The chance that stakes go back. It is the same for all outcomes. */
  readonly returned: number;
  /** The chance that each outcome wins, if stakes do not go back. */
  readonly wins: readonly number[];
}

/** The rules of a book. */
export interface Rules {
  /** An ISO 4217 code (`XXX` for none) and the number of decimals, 0 to 4. It never changes. */
  readonly currency: { readonly code: string; readonly exponent: number };
  /** The gift of a new account. With `stakeFirst` it must be staked before it can be withdrawn. */
  readonly welcome: { readonly amount: MinorUnits; readonly stakeFirst: boolean };
  /** The part of an outcome's cap that one bet may take, in basis points. */
  readonly shareBp: number;
  /** A new game gets from here what its own pricing leaves out. */
  readonly pricing: Pricing;
  /** The least stake in games whose pricing names none. */
  readonly stakeMin?: MinorUnits;
  /** A book can have rules for multiples from version 3 on. */
  readonly multiples?: MultipleRules;
  /** Who moves money: customers by themselves (the default), a cashier, or nobody. */
  readonly payments?: "self" | "cashier" | "none";
  /** With `payments: "none"`, a customer may fill their money up to `amount` once in `everyDays`. */
  readonly allowance?: Allowance;
  /** Only customers with `verified` in their terms may deposit, bet and withdraw. */
  readonly verifiedOnly?: boolean;
  /** Customers may read each other's results. The book then keeps its sums by day for good. */
  readonly table?: boolean;
  /** A sale's gain can be staked at once, but withdrawn only when its games have results, or after 24 hours. */
  readonly holdSaleGains?: boolean;
  /**
   * The whole price of a cash-out, and what it wins, can be withdrawn only after its results or after 24 hours, and not while
   * it waits in the inbox. It takes the place of `holdSaleGains`; from version 5 on.
   */
  readonly pendingMoney?: boolean;
  /** Bets in play wait out the lag of their match's source, and the model needs its red cards; from version 5 on. */
  readonly inPlay?: InPlayRules;
  /** An unusual gain, such as a win at odds that a person has moved far, waits for an admin's approval; from version 5 on. */
  readonly reviewGains?: boolean;
  /** The book takes no model that was guessed from results, and suspends the markets of those it has; from version 4 on. */
  readonly refuseGuessedPrices?: boolean;
  /** The book takes no quoted odds whose chances sum to under 90 % or over 200 % a place; from version 4 on. */
  readonly refuseImplausibleOdds?: boolean;
  /** A cashier's key gets waiting withdrawals only by claiming them; from version 4 on. */
  readonly payoutsByClaim?: boolean;
  /** What the house takes off the worth of a bet that it buys back at quoted odds, in basis points; from version 4 on. */
  readonly saleCutBp?: number;
  /** Who must confirm a result or a real start before a feed records it. The default is `oneSource`. */
  readonly confirmResults?: "oneSource" | "twoSources" | "person";
  /** The zone of the reports' days and a club's weeks, such as `Europe/Rome`. The default is UTC; from version 4 on. */
  readonly timeZone?: string;
  /** In a book of play money, members see each other's later picks once a match has begun; from version 4 on. */
  readonly showPicks?: boolean;
  /** With `table`: the club plays for points. A season in which somebody has played keeps its game. */
  readonly points?: PointsGame;
  /** The overround that prices from feeds and files get, in basis points; from version 4 on. */
  readonly overroundBp?: number;
  /** Accounts can be linked to one person, whose breaks and limits then hold for all of them; from version 4 on. */
  readonly linkAccounts?: boolean;
  /** Looser limits and the end of a break of 180 days or more wait for the customer's confirmation; from version 4 on. */
  readonly confirmLoosening?: boolean;
  /** A customer is offered a limit before their first deposit, and reminded of their net deposits; from version 4 on. */
  readonly promptLimits?: boolean;
  /** The page shows the betting rules, and says in play that broadcasts lag; from version 4 on. */
  readonly showNotices?: boolean;
  /** Only those who are signed in see matches, prices and results; from version 5 on. */
  readonly membersOnly?: boolean;
  /** Whether the page of a season for points also offers bets. By default it does if the season has any. */
  readonly sideBets?: boolean;
  /** Risk is counted by match and by person, and an old price takes less than a fresh one; from version 5 on. */
  readonly risk?: RiskRules;
  /** With a cashier, a withdrawal waits for a review if it takes out too much profit; from version 6 on. */
  readonly reviewProfit?: ProfitLimits;
  /** A large book archives decided singles after 2 days instead of 30; from version 6 on. */
  readonly archiveEarly?: boolean;
}

/** The numbers of the rule `inPlay`: how long a goal or a red card can take to reach the book, in milliseconds. */
export interface InPlayRules {
  /** The lag of a match that nobody has taken over. */
  readonly feedLagMs: number;
  /** The lag of a match that a person has taken over. */
  readonly handLagMs: number;
}

/** The limits of the rule `risk`, in minor units. They refuse new bets, and never cut a payout. */
export interface RiskRules {
  /** The most that the house may lose on all markets of one match. */
  readonly matchMax: number;
  /** The most that one person may win on one match. */
  readonly personMax: number;
  /** The most that the bets which a person places on one day in UTC may win together. */
  readonly dayMax: number;
  /** A person may put this much on a match, however old its prices are. */
  readonly smallStake: number;
}

/** The numbers of the rule `reviewProfit`: how much profit may be withdrawn without a review, in minor units. */
export interface ProfitLimits {
  /** By one person since their last review. */
  readonly personMax: number;
  /** By all persons together in seven days. */
  readonly weekMax: number;
}

/** The limits and the margin of multiples. */
export interface MultipleRules {
  /** The most that the open multiples of one customer may pay together, in minor units. */
  readonly payoutMax: number;
  /** An outcome's load may reach so many times its game's limit. */
  readonly loadFactor: number;
  /** What the house takes off the odds of a builder, in basis points. */
  readonly builderCutBp: number;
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

/** The house lifts a low balance to `amount`, at most once in `everyDays`. */
export interface Allowance {
  readonly amount: MinorUnits;
  readonly everyDays: number;
}

/** Rules to replace, each as a whole. What `pricing`, `multiples`, `risk`, `inPlay` and `points` leave out has its default. */
export type RulesChange = Partial<
  Omit<Rules, "pricing" | "multiples" | "allowance" | "risk" | "inPlay" | "points" | "reviewProfit">
> & {
  /** Null chooses the game for money. */
  readonly points?: Partial<PointsGame> | null;
  /** Null ends the allowance. */
  readonly allowance?: Allowance | null;
  readonly pricing?: Partial<Pricing>;
  readonly multiples?: Partial<MultipleRules>;
  /** Null ends the rule. */
  readonly risk?: Partial<RiskRules> | null;
  /** Null ends the rule. */
  readonly inPlay?: Partial<InPlayRules> | null;
  /** Null ends the rule. A number that is left out has its default. */
  readonly reviewProfit?: Partial<ProfitLimits> | null;
};

/** The pricing strategies that a game can have. */
export type PricingStrategyName = "ratio/pre" | "ratio/post" | "cpmm" | "lmsr" | "tote" | "quoted";

/** Amounts a day (24 h), a week (7 days) and a month (30 days) of log time, each window rolling. */
export interface LimitWindows {
  readonly day?: MinorUnits;
  readonly week?: MinorUnits;
  readonly month?: MinorUnits;
}

/** A user's own limits. What is absent is unlimited. */
export interface Limits {
  /** Deposits, gross. */
  readonly deposit: LimitWindows;
  /** Stakes. */
  readonly stake: LimitWindows;
  /** Stakes less payouts and refunds. An open bet counts as lost until it is settled. */
  readonly loss: LimitWindows;
  /** Until this time the user can neither bet nor deposit. */
  readonly excludedUntil?: UnixMillis;
}

/** Who takes part in a draw, and until when each must have shown its seed. */
export interface Draw {
  /**
   * SHA-256 of each party's seed of 32 bytes, 64 lower-case hexadecimal digits: the house's, and those of one to three
   * others. As long as one party keeps its seed to itself until betting has ended, nobody can know or steer the result.
   * No earlier draw of the book may have one of them.
   */
  readonly commitments: readonly string[];
  /** A seed not revealed by then voids the game. After `closesAt`. */
  readonly revealBy: UnixMillis;
}

/**
 * The result of a game: one `winner`, several `winners`, a `push` that returns all stakes, or one grade for each
 * outcome. More winners than places are a dead heat.
 */
export type Verdict =
  | { readonly winner: string; readonly winners?: never; readonly push?: never; readonly grades?: never }
  | {
      readonly winners: readonly string[];
      readonly winner?: never;
      readonly push?: never;
      readonly grades?: never;
    }
  | { readonly push: true; readonly winner?: never; readonly winners?: never; readonly grades?: never }
  | {
      readonly grades: readonly string[];
      readonly winner?: never;
      readonly winners?: never;
      readonly push?: never;
    };
