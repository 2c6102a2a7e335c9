// What this package's own storages offer beyond `BookStorage`, whose published type stays as it is.

import { brandError } from "../../kernel/base/brand-error.ts";
import type { Wallet } from "../wallet/wallet.ts";
import type { BookStorage } from "./book-storage.ts";

export interface StorageExtension {
  /** Comes before the book is opened. It rejects if the book was lost, unless a backup takes its place. */
  prepare(hasBackup: boolean): Promise<void>;
  /** Resolves once all records that `read` has returned are as durable as an `append` would be. A resolved `lock` implies this. */
  confirm(): Promise<void>;
  /** The time by the storage's own clock, inside `lock`. */
  time(): number | undefined;
  /** The customers' money is in a table of the app. */
  readonly wallet?: Wallet | undefined;
}

/** A registered symbol survives `{ ...storage }`, and is the same in every copy of this library. */
const EXTENSION = /* @__PURE__ */ Symbol.for("quorumbook.betting-core.StorageExtension");

export function extended<Storage extends BookStorage>(
  storage: Storage,
  extension: StorageExtension,
): Storage {
  return Object.assign(storage, { [EXTENSION]: extension });
}

export function extensionOf(storage: BookStorage): StorageExtension | undefined {
  return Reflect.get(storage, EXTENSION) as StorageExtension | undefined;
}

/** The storage has refused a write before it began, so nothing is stored. Reads still work. */
export class ReadOnlyError extends Error {
  override readonly name = "ReadOnlyError";

  static {
    brandError(this, "ReadOnlyError");
  }
}
