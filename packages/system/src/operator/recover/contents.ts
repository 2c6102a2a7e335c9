// What `recover` keeps of a book that it has read, so that only one book is in memory at a time.
import type { Book } from "@quorumbook/betting-core";
import { type History, historyOf } from "@quorumbook/betting-core/internal";
import { isEmptyBook } from "@quorumbook/node-server/operations";

export interface Contents {
  /** The last entry, with or without a command, and its time. */
  readonly index: number;
  readonly at: number;
  readonly history: History;
  readonly bets: number;
  readonly isEmpty: boolean;
  readonly records: ReturnType<Book["clusterRecords"]>;
}

export function contentsOf({
  index,
  at,
  book,
}: Pick<Contents, "index" | "at"> & { readonly book: Book }): Contents {
  return {
    index,
    at,
    history: historyOf(book),
    bets: book.totals().bets,
    isEmpty: isEmptyBook(book),
    records: book.clusterRecords(),
  };
}

export function describeContents({ index, at, bets }: Contents): string {
  return `${bets} ${bets === 1 ? "bet" : "bets"}, up to entry ${index} of ${new Date(at).toISOString()}`;
}
