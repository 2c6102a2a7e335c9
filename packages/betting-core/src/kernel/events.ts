// The events of an entry share its log index and time. Games come first, then bets, then one `balanceChanged` a user,
// and `bookChanged` last. One event covers all bets of a settlement; `book.settledFor` gives each user's part.

import type { BetId, GameId, MinorUnits, Odds, OutcomeKey, Sequence, UserId } from "./base/units.ts";
import type { Settlement } from "./settlement/settlement.ts";
import type { BetView, GameStatus, ResultKeys } from "./views.ts";
import type { StopCause } from "./games/stop-cause.ts";

/** A game was created. */
export interface GameCreated {
  readonly type: "gameCreated";
  readonly gameId: GameId;
  readonly version: number;
}

/** The game as it stands after the bet, by position of the outcome. The arrays never change afterwards. */
export interface OddsChanged {
  readonly type: "oddsChanged";
  readonly gameId: GameId;
  readonly version: number;
  /** An outcome that is not offered has 0. */
  readonly odds: readonly Odds[];
  readonly caps: readonly MinorUnits[];
  readonly staked: readonly MinorUnits[];
  readonly totalStaked: MinorUnits;
  /** Only a quoted game has a version of its prices. */
  readonly priceVersion?: number;
  /** Who sets the prices. Only a market that its fixture's model prices, or has priced, has this field. */
  readonly pricedBy?: "model" | "hand";
  readonly pricesOutOfDate?: true;
  /** The positions of the outcomes that the score has decided, if there are any. */
  readonly decided?: readonly number[];
}

/** A game was suspended, opened again, or closed. */
export interface GameStatusChanged {
  readonly type: "gameSuspended" | "gameResumed" | "gameClosed" | "gameVoided";
  readonly gameId: GameId;
  readonly version: number;
  readonly status: GameStatus;
  /** The reason of a suspension, if one was given. */
  readonly reason?: string;
  /** The cause of the stop whose reason is shown; from version 10 on. */
  readonly stopCause?: StopCause;
}

/** A game was settled or resettled. */
export interface GameSettled extends ResultKeys {
  readonly type: "gameSettled";
  readonly gameId: GameId;
  readonly version: number;
  /** True if an earlier result was replaced. */
  readonly resettled: boolean;
}

/** An outcome cannot win any more; an `oddsChanged` without it follows. */
export interface OutcomeWithdrawn {
  readonly type: "outcomeWithdrawn";
  readonly gameId: GameId;
  readonly version: number;
  readonly outcome: OutcomeKey;
}

/** A bet was accepted. */
export interface BetPlaced {
  readonly type: "betPlaced";
  readonly userId: UserId;
  readonly bet: BetView;
  readonly balance: MinorUnits;
  readonly seq: Sequence;
  /** If the bet has waited, this is the key of its request. */
  readonly key?: string;
}

/** The bets of a game were settled, resettled or voided. `book.settledFor` gives one user's events. */
export interface BetsSettled {
  readonly type: "betsSettled";
  readonly gameId: GameId;
  readonly cause: BalanceCause;
  /** The book's record of the settlement. It is plain data and stays valid. */
  readonly settlement: Settlement;
}

/** One bet was settled, voided or cashed out: alone, or as part of a {@link BetsSettled}. */
export interface BetSettled {
  readonly type: "betSettled";
  readonly userId: UserId;
  readonly betId: BetId;
  readonly bet: BetView;
}

/** Why a balance has changed. This is an open list: a release may add to it. */
export type BalanceCause =
  "welcome" | "deposit" | "withdrawal" | "stake" | "settlement" | "refund" | "adjustment";

/** This is a user's money after the whole entry. A user who only lost gets it too, with the cause `settlement`. */
export interface BalanceChanged {
  readonly type: "balanceChanged";
  readonly userId: UserId;
  readonly balance: MinorUnits;
  readonly openStake: MinorUnits;
  readonly seq: Sequence;
  readonly cause: BalanceCause;
}

/** The house's money or exposure has changed. */
export interface BookChanged {
  readonly type: "bookChanged";
  readonly house: MinorUnits;
  readonly escrow: MinorUnits;
  readonly exposure: MinorUnits;
  /** What customers owe to the house. Books have this field from version 2 on. */
  readonly debts?: MinorUnits;
}

export type KernelEvent =
  | GameCreated
  | OddsChanged
  | GameStatusChanged
  | GameSettled
  | OutcomeWithdrawn
  | BetPlaced
  | BetsSettled
  | BetSettled
  | BalanceChanged
  | BookChanged;

/** An event of the kernel or of a feature. */
export type AnyEvent = KernelEvent | { readonly type: string };
