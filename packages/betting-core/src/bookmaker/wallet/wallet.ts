// The port through which a shared book reaches the coins in an app's own table. All of it runs inside the storage's lock,
// which must be a transaction that rolls back if its work throws.

import { brandError } from "../../kernel/base/brand-error.ts";
import type { Ticket } from "../plain-values.ts";

/** A round takes at most this many stakes, because the wallet must be able to undo each of them. */
export const STAKES_PER_ROUND_MAX = 50;

export interface Amount {
  readonly customer: string;
  readonly cents: number;
}

/** What the app can read about a bet with SQL. */
export interface BetRow
  extends Pick<Ticket, "id" | "customer" | "stakeCents" | "status" | "payoutCents" | "placedAt"> {
  /** Only the round that places the bet knows it. */
  readonly key: string | undefined;
  readonly picks: readonly object[];
}

export interface Wallet {
  /** Joins the transaction that begins the book. @param cursor the end of the new book's change feed */
  create(cursor: string): Promise<void>;
  /** Is called once the book is open, outside the lock. @throws WalletError if the book was begun without a wallet */
  attach(): Promise<void>;
  /** Retries the owed amounts that are due, in a transaction of its own. It takes the lock only if there are any. */
  payDue(): Promise<void>;
  /** Joins the transaction of a round. */
  session(): WalletSession;
}

export interface WalletSession {
  /** The wallet has every movement of the change feed up to here. */
  readonly cursor: string;
  /** Whether instances without the wallet are locked out. */
  isGuarded(): Promise<boolean>;
  /** Retries the owed amounts that are due, and those of these customers. @returns those of them who still have a debt */
  collect(customers: readonly string[]): Promise<ReadonlySet<string>>;
  /** Tries the first stakes in order, and at least one. @returns for each whether it was taken, or why that has failed */
  take(stakes: readonly Amount[]): Promise<readonly (boolean | Error)[]>;
  /** Undoes the last `take` from the stake with this index on. */
  undo(index: number): void;
  /** Adds each amount or keeps it as owed, and stores the bets and the new cursor, at the latest with the commit. */
  finish(amounts: ReadonlyMap<string, number>, bets: readonly BetRow[], cursor: string): Promise<void>;
  /** What is still owed to these customers, after `finish`. */
  owedTo(customers: readonly string[]): Promise<Amount[]>;
}

/** A book's wallet is not set up as it must be. Nothing was done, and a retry fails too until the cause is repaired. */
export class WalletError extends Error {
  override readonly name = "WalletError";
  readonly code = "wallet_failed";

  constructor(message: string, cause?: unknown) {
    super(cause instanceof Error ? `${message}: ${cause.message}` : message, { cause });
  }

  static {
    brandError(this, "WalletError");
  }
}
