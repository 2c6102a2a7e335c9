// Checks what `restoreBook` has taken on trust.

import { stateOf } from "./all-features/state-of.ts";
import type { Book } from "./book.ts";
import { wrong } from "./kernel/base/arguments.ts";
import { CodecError } from "./kernel/base/errors.ts";
import { withPauses } from "./kernel/base/steps.ts";
import { rehash, wholeHex } from "./kernel/snapshot/book-digest.ts";
import { saveImages } from "./kernel/snapshot/book-image.ts";
import { type RestoreOptions, readSnapshot } from "./kernel/snapshot/decode-snapshot.ts";
import { freezeBook } from "./kernel/snapshot/encode-snapshot.ts";

/**
 * Compares the indexes and digests that `trustIndexes` has loaded with the book's rows. It works on a frozen view that
 * shares the book's memory, so commands may continue. It returns at once if nothing is left to verify.
 *
 * @returns the name of what differs, or undefined. After a difference, restore the book without `trustIndexes`
 */
export async function verifyIndexes(
  book: Book,
  options: Pick<RestoreOptions, "pause"> = {},
): Promise<string | undefined> {
  const live = stateOf.get(book);
  if (live === undefined) throw wrong("The book", "one from restoreBook", book);
  if (!live.isUnverified) return undefined;
  const [shared, rest, view] = [saveImages(live), freezeBook(live, new Map()), live.emptyCopy()];
  try {
    await readSnapshot(rest.encode(), view, { ...options, trustIndexes: true, shared });
  } catch (error) {
    if (error instanceof CodecError) return "the digest";
    throw error;
  }
  for (const index of view.features.indexesOf(view))
    if (!(await withPauses(index.verify(), options.pause))) return index.name;
  await withPauses(rehash(view), options.pause);
  if (wholeHex(view) !== rest.digest) return "the digest";
  live.isUnverified = false;
  return undefined;
}
