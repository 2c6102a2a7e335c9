import type { Entry } from "../kernel/apply/apply.ts";

/** An entry with the bytes of its command. */
export interface JournalEntry extends Required<Pick<Entry, "index" | "at" | "version">> {
  readonly command: Uint8Array;
}

/** Where a `Bookmaker` keeps its entries, so that it need not know about files. */
export interface Journal {
  /** Stores all of these entries or none. They are durable on return, and the book has already applied them. */
  keep(entries: readonly JournalEntry[]): void;
  /** @throws Error if the book may have something that is not stored, and so must give no more answers */
  check(): void;
}
