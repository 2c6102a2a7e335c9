// A rotation replaces the receipt key, but not the name of its history. So that name finds the books of one line.
import type { KeyObject } from "node:crypto";
import { json } from "node:stream/consumers";
import {
  BookCopy,
  type BookKeys,
  originIn,
  type Place,
  receiptKeyOf,
} from "@quorumbook/node-server/operations";
import { isDamage, type Opener } from "./backup-key.ts";

/** Returns the file of the book's present receipt key. */
export async function receiptKeyFileOf(
  { place, id, keysName }: BookCopy,
  open: Opener,
): Promise<string | undefined> {
  const data = /^[0-9a-f]{16}$/.test(id) ? await place.get(keysName) : undefined;
  return data && ((await json(open(keysName, data))) as BookKeys).receiptKey;
}

/** Maps each book that a rotation separates from this key file to its present key. Without one, the key itself finds them. */
export async function lineOf(place: Place, open: Opener, keyFile: string): Promise<Map<string, KeyObject>> {
  const line = new Map<string, KeyObject>();
  for (const copy of await BookCopy.allIn(place)) {
    // A stranger's book is encrypted to another key.
    const found = await receiptKeyFileOf(copy, open).catch((error: unknown) => {
      if (!isDamage(error)) throw error;
    });
    if (found && originIn(found) === originIn(keyFile) && /^retired: /m.test(found + keyFile))
      line.set(copy.id, receiptKeyOf(found));
  }
  return line;
}
