// The requests and answers that clients observed. The checks see nothing else.

/** Milliseconds on one monotonic clock. */
export interface Span {
  readonly invokedAt: number;
  readonly returnedAt: number;
}

/** The book refused a write, at `commandIndex`. */
export interface Refused {
  readonly type: "refused";
  readonly code: string;
  readonly commandIndex: number;
  /** Whether the answer was marked as a repeat. */
  readonly isReplay?: boolean;
  /** Whether a bet was refused because its game has a result. */
  readonly isAfterResult?: boolean;
  readonly facts?: Readonly<Partial<Record<"balance" | "version" | "currentOdds", number | null>>>;
}

export type Outcome =
  /** Accepted at `commandIndex`. `index` is the answering node's applied index. */
  | {
      readonly type: "accepted";
      readonly index: number;
      readonly commandIndex: number;
      readonly balance: number;
      readonly seq: number;
    }
  | Refused
  /** Refused before the log: this attempt did and will do nothing. */
  | { readonly type: "nothing"; readonly code: string }
  /** The outcome is unknown. */
  | { readonly type: "open"; readonly code: string };

export type Move = "deposit" | "withdrawal" | "stake";

/** One attempt at a write. Several may have one key. */
export interface Write extends Span {
  readonly type: "write";
  readonly client: string;
  readonly node: string;
  readonly key: string;
  readonly move: Move;
  /** Unique for each key of a client, so that a ledger row identifies its key. */
  readonly amount: number;
  readonly gameId?: number;
  readonly outcome: Outcome;
}

/** A read that was answered. */
export interface Read extends Span {
  readonly type: "read";
  readonly client: string;
  readonly node: string;
  /** The least index that the client asked for, or 0. */
  readonly minIndex: number;
  readonly linearizable: boolean;
  /** The index of the answer. */
  readonly index: number;
  readonly saw:
    | { readonly type: "balance"; readonly balance: number; readonly seq: number }
    | {
        readonly type: "game";
        readonly gameId: number;
        readonly version: number;
        readonly odds: readonly (number | null)[];
        readonly totalStaked: number;
        readonly text: string;
      };
}

export type Operation = Write | Read;

/** A row of a client's ledger, read from a node at the end. */
export interface Row {
  readonly seq: number;
  readonly index: number;
  readonly cause: string;
  /** Signed. */
  readonly amount: number;
  readonly balance: number;
  readonly gameId?: number;
}

/** The messages that one connection or subscriber received on one stream, from its resume point or a snapshot on. */
export interface Segment {
  readonly node: string;
  /** The user, or `public`. Odds changes are left out, because nodes merge them. */
  readonly stream: string;
  /** Messages of higher indexes were asked for. */
  readonly from: number;
  /** The connection received everything up to this index. Later messages may be incomplete. */
  readonly through: number;
  /** A change of the balance also has the new `balance`. */
  readonly messages: readonly { readonly index: number; readonly text: string; readonly balance?: number }[];
}

/** Odds that one connection received. Each version of a game has one list of prices. */
export interface Quote {
  readonly node: string;
  readonly gameId: number;
  readonly version: number;
  readonly text: string;
}

export interface History {
  readonly operations: readonly Operation[];
  /** By client, then by node. */
  readonly ledgers: ReadonlyMap<string, ReadonlyMap<string, readonly Row[]>>;
  readonly segments: readonly Segment[];
  readonly quotes: readonly Quote[];
}
