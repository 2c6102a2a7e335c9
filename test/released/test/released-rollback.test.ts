// @module-tag compatibility
// A rollback, and a rolling upgrade, give today's snapshots to the previous release. A large book's have another form.
import { expect, test } from "vitest";
import * as present from "@quorumbook/betting-core";
import { PREVIOUS_RELEASE } from "@quorumbook/test-support/released";
import { snapshotWithImages } from "../../../packages/betting-core/test/support/reload.ts";
import { type RecordedBook, replayed } from "../books.ts";
import { releasedLibrary, storedText } from "../releases.ts";

const EVERY = 12;
const ENTRIES_MAX = 200;

test("the previous release opens today's snapshot of a book at its version, small or large", async () => {
  const previous = await releasedLibrary<typeof present>("betting-core");
  const recorded = JSON.parse(storedText(PREVIOUS_RELEASE, "books.json.br")) as RecordedBook[];
  const faults: string[] = [];
  let opened = 0;
  for (const each of recorded.filter(({ log }, at) => at % EVERY === 0 && log.length <= ENTRIES_MAX)) {
    const book = replayed(each, present);
    if (book.version !== previous.BOOK_VERSION) continue;
    for (const snapshot of [book.snapshot(), snapshotWithImages(book)]) {
      const fault = await previous
        .restoreBook(snapshot.encode(), { trustIndexes: true })
        .then(
          async (old) =>
            old.digest() === book.digest() ? await previous.verifyIndexes(old) : "another digest",
          String,
        );
      if (fault !== undefined) faults.push(`${each.name}: ${fault}`);
    }
    opened++;
  }
  expect(faults.slice(0, 5)).toEqual([]);
  expect(opened).toBeGreaterThan(50);
});
