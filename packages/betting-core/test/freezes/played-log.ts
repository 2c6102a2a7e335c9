// The log of a random life, which tests replay with a bug in it.

import { type Applied, type Book, BOOK_VERSION, decodeLogged, type Entry } from "../../src/index.ts";
import { whole } from "../fixtures.ts";
import { Life } from "../properties/replicas/life.ts";

export interface Logged {
  readonly bytes: Uint8Array;
  readonly at: number;
}

/** Lives with an even seed have the newest version from their start. */
export async function playedLog(life: number, steps: number): Promise<readonly Logged[]> {
  const played = new Life(2 * life, new Set());
  await played.live(steps);
  return played.replicas.entries;
}

export function entryAfter(book: Book, at: number): Entry {
  return { index: book.index + 1, at, version: BOOK_VERSION } as Entry;
}

export function applyLogged(book: Book, { bytes, at }: Logged): Applied {
  const told: Applied[] = [];
  book.applyAll([decodeLogged(bytes)], entryAfter(book, at), (applied) => told.push(whole(applied)));
  return told[0]!;
}
