// What the server pushes. Messages of the log carry its index; `replay` marks what a resumed stream catches up on.
import type {
  Balance,
  Bet,
  BetGame,
  BetListing,
  Book,
  Cluster,
  ClusterFigures,
  Fixture,
  Game,
  Multiple,
  OutcomePrice,
  Payment,
  TakenBet,
  WaitingBet,
} from "./types.ts";

interface Logged {
  readonly index: number;
  readonly replay?: true;
}

interface GameMoved extends Logged {
  readonly gameId: number;
  readonly version: number;
}

export interface OddsChanged extends GameMoved {
  readonly type: "oddsChanged";
  readonly outcomes: readonly OutcomePrice[];
  readonly totalStaked: number;
  /** Of a quoted game. */
  readonly priceVersion?: number;
  /** Of a market that its fixture's model prices, or has priced. */
  readonly pricedBy?: "model" | "hand";
  /** The market waits for new prices, as after a goal. */
  readonly pricesOutOfDate?: true;
}

export interface GameStatusChanged extends GameMoved {
  readonly type: "gameSuspended" | "gameResumed" | "gameClosed" | "gameVoided";
  /** The prices from now on, if the server sends them. */
  readonly outcomes?: readonly OutcomePrice[];
  /** The reason of a suspension, if one was given. */
  readonly reason?: string;
  /** The cause of a suspension. */
  readonly stopCause?: NonNullable<Game["stopCause"]>;
}

/** Games, to everyone. This is an open list: a release may add to it. */
export type PublicMessage =
  | OddsChanged
  | GameStatusChanged
  | (GameMoved & { readonly type: "outcomeWithdrawn"; readonly outcome: string })
  | (Logged & { readonly type: "gameCreated"; readonly game: Game })
  | (GameMoved & { readonly type: "gameSettled" } & Pick<Game, "winner" | "winners" | "push" | "grades">)
  | (Logged & { readonly type: "fixtureChanged"; readonly fixture: Fixture })
  | (Logged & { readonly type: "snapshot"; readonly games: readonly Game[] });

/** The markets that a page shows. */
export interface Shown {
  /** Their prices come about once a second, as `prices`. All else about them comes at once. */
  readonly games: readonly number[];
  /** Their prices come as `oddsChanged`, with caps and stakes. */
  readonly inFull?: readonly number[];
  /** Up to 100 of `games` that the caller has read. One that is still at that version is not sent again. */
  readonly held?: readonly (readonly [gameId: number, version: number])[];
}

/** Only a stream that names what it shows gets these. */
export type ShownMessage =
  /** The markets that the stream has begun to show, as they are now. */
  | (Logged & { readonly type: "games"; readonly games: readonly Game[] })
  | (Logged & {
      readonly type: "prices";
      readonly games: readonly (readonly [gameId: number, version: number, ...odds: (number | null)[]])[];
    });

export interface BetConfirmed extends Logged {
  readonly type: "betConfirmed";
  readonly requestId?: string;
  readonly bet: Bet;
  readonly balance: number;
  readonly seq: number;
  /** The game right after the bet; null if the node does not have it. */
  readonly game: BetGame | null;
}

export interface PersonalSnapshot extends Logged, Omit<Balance, "userId"> {
  readonly type: "personalSnapshot";
  /** The newest 1000. */
  readonly openBets: readonly BetListing[];
  /** The newest 1000. */
  readonly openMultiples?: readonly Multiple[];
  /** Multiples in play that are not decided yet; absent if there are none. */
  readonly waitingMultiples?: readonly { readonly requestId: string; readonly decideAt: string }[];
  /** Bets in play that are not decided yet. */
  readonly waiting?: readonly (WaitingBet & { readonly requestId: string })[];
}

/** A bet in play waits. `betConfirmed` or `betRejected` follows with the same `requestId`. */
export interface BetWaiting extends Logged {
  readonly type: "betWaiting";
  /** Set if it is the sale of this bet that waits. `betSettled` or `betRejected` then follows. */
  readonly betId?: number;
  readonly requestId: string;
  readonly decideAt: string;
}

/** A multiple was accepted, or its status or payout has changed. */
export interface MultipleChanged extends Logged {
  readonly type: "multipleConfirmed" | "multipleSettled";
  /** With `multipleConfirmed`: the key of its request. */
  readonly requestId?: string;
  readonly multiple: Multiple;
}

/** Own bets and money. This is an open list: a release may add to it. */
export type PersonalMessage =
  | BetConfirmed
  | BetWaiting
  | MultipleChanged
  | (BetRejected & Logged)
  | (Logged & { readonly type: "betSettled"; readonly bet: Bet })
  /** Cashiers get it for all customers. */
  | (Logged & { readonly type: "paymentChanged"; readonly payment: Payment })
  | (Logged & Omit<Balance, "userId"> & { readonly type: "balanceChanged"; readonly cause: string })
  | PersonalSnapshot;

/** State of the moment: pushed when it changes, never replayed. This is an open list: a release may add to it. */
export type StateMessage =
  | ({ readonly type: "bookChanged" } & Pick<Book, "index" | "house" | "escrow" | "exposure" | "debts">)
  | ({ readonly type: "clusterChanged" } & Omit<Cluster, "nodeId">)
  | ({ readonly type: "clusterFigures" } & ClusterFigures)
  /**
   * `left` counts the bets that did not fit into the message. `ended` lists bets that were voided or sold one by one
   * since the last message. It leaves out bets that a result settled.
   */
  | {
      readonly type: "betsTaken";
      readonly index: number;
      readonly bets: readonly TakenBet[];
      readonly left: number;
      readonly ended: readonly Pick<TakenBet, "id" | "status">[];
    };

/** The answer to `placeBet`, or the end of a waiting bet. The facts of the refusal are further fields. */
export interface BetRejected {
  readonly type: "betRejected";
  readonly requestId: string;
  readonly code: string;
  readonly detail: string;
  readonly index?: number;
  readonly retryAfter?: number;
  readonly replay?: true;
}

/** Answers on this connection. */
export type ConnectionMessage =
  | {
      readonly type: "welcome";
      readonly bookId?: string;
      readonly nodeId: string;
      readonly index: number;
      readonly serverTime: string;
    }
  | { readonly type: "subscribed"; readonly index: number }
  | { readonly type: "authenticated"; readonly userId: string; readonly index: number }
  | { readonly type: "authExpired" }
  | { readonly type: "unsubscribed" }
  | { readonly type: "watching" }
  | { readonly type: "pong" }
  | BetRejected
  | {
      readonly type: "error";
      readonly code: string;
      readonly detail: string;
      readonly requestId?: string;
    };

/** This is an open list: a release may add to it. */
export type ServerMessage = PublicMessage | PersonalMessage | StateMessage | ConnectionMessage;
