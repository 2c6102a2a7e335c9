// The port through which a book reaches its owner's database.

import { brandError } from "../../kernel/base/brand-error.ts";

/**
 * Keeps the records of one book, which are bytes with the numbers 1, 2, 3 and so on. Each method may return a promise, and the
 * book waits for one call before it makes the next. No record is larger than 8 MiB. `checkBookStorage` tests an implementation.
 */
export interface BookStorage {
  /**
   * Returns all records as they are at one moment, lowest number first.
   *
   * @param after a `shared` book has the records up to this number, so leave them out
   */
  read(
    after?: number,
  ):
    | readonly { readonly number: number; readonly bytes: Uint8Array }[]
    | Promise<readonly { readonly number: number; readonly bytes: Uint8Array }[]>;
  /**
   * Stores a record, and returns true once it is durable. Unless its number is one above the highest, it stores nothing and returns
   * false: somebody else has written then. The test and the write must be one atomic step. If it throws, the book may send
   * the record again, and compare what is stored.
   */
  append(number: number, bytes: Uint8Array<ArrayBuffer>): boolean | Promise<boolean>;
  /**
   * Gives a record other bytes, which are a snapshot or its first part, in one atomic step. With that step or after it, it deletes
   * all lower records, and never a higher one. A `shared` book calls it inside `lock`, so it must not begin a second transaction there.
   */
  replace(number: number, bytes: Uint8Array<ArrayBuffer>): unknown;
  /**
   * Runs `work` once, while no other instance of a `shared` book runs its own. That saves the reloads after lost races, and safety
   * does not depend on it. `work` calls `read`, `append` and `replace`. It may be a transaction: a write is acknowledged only after
   * `lock` has resolved. If that transaction is lost, all further calls of its `work` must fail.
   */
  lock?(work: () => Promise<void>): Promise<unknown>;
}

/** The storage of a book cannot be used. */
export class BookStorageError extends Error {
  override readonly name = "BookStorageError";
  /**
   * - `storage_in_use`: another writer has changed the storage. The act was not done, and this book is closed.
   * - `storage_unreadable`: it holds no book, or one that is damaged or from a later release, or `read` has thrown.
   * - `storage_busy`: too many calls wait for the storage, other instances keep writing first, `lock` has failed, the database
   *   is read-only, or the cluster has no quorum. Nothing was done, and a repeat is safe.
   * - `write_failed`: the act may or may not be stored, and the book is closed. Open it again, and repeat the act with its key.
   *   A shared or replicated book stays open.
   * - `book_closed`: the book was closed, by `close` or after a failure. Nothing was done.
   */
  readonly code: "storage_in_use" | "storage_unreadable" | "storage_busy" | "write_failed" | "book_closed";
  /** After `write_failed` of a call without a key: the key that the book gave it. Any instance can retry the call with it. */
  declare readonly key?: string;

  constructor(code: BookStorageError["code"], message: string, cause?: unknown) {
    super(cause instanceof Error ? `${message}: ${cause.message}` : message, { cause });
    this.code = code;
  }

  static {
    brandError(this, "BookStorageError");
  }
}

/** @throws BookStorageError `storage_unreadable`, for whatever `work` throws */
export async function readable<Result>(work: () => Result | Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (cause) {
    throw new BookStorageError("storage_unreadable", "The storage cannot be opened as a book", cause);
  }
}
