// Makes small books take the snapshots of large ones.

import { equal } from "node:assert/strict";
import { stateOf } from "../../src/all-features/state-of.ts";
import {
  type Book,
  type BookOptions,
  type BookSnapshot,
  restoreBook,
  verifyIndexes,
} from "../../src/index.ts";

export function snapshotWithImages(book: Book): BookSnapshot {
  const state = stateOf.get(book)!;
  const { imageFromRows } = state;
  state.imageFromRows = 0;
  const snapshot = book.snapshot();
  state.imageFromRows = imageFromRows;
  return snapshot;
}

/** The book's log index chooses the way: from text, from images with new indexes, or with the stored ones. */
export async function reload(book: Book, options: BookOptions = {}): Promise<Book> {
  const way = book.index % 4;
  const snapshot = way === 0 ? book.snapshot() : snapshotWithImages(book);
  const restored = await restoreBook(snapshot.encode(), { ...options, trustIndexes: way > 1 });
  if (way === 3) equal(await verifyIndexes(restored), undefined);
  return restored;
}

export { stateOf };
