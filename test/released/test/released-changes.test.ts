// @module-tag compatibility
// @module-tag long
// The list of changes begins at the beginning of a book of any release, and a follower of it agrees with that book.
import { expect, test } from "vitest";
import { budget } from "@quorumbook/test-support/budget";
import { replayFollowed } from "../../../packages/betting-core/test/changes/replay-followed.ts";
import { booksNewIn } from "../books.ts";
import { releasesWith } from "../releases.ts";

/** So many books of a release are followed. The gate takes fewer than the step `thorough`, and the nightly run all. */
const BOOKS = process.env["EXCERPT"] === "1" ? 100 : budget(300, 100_000, 50);
const ENTRIES_MAX = budget(400, Infinity, 40);

test.each(releasesWith("books.json.br"))("a follower agrees with the recorded books of %s", (release) => {
  const all = booksNewIn(release).filter(({ log }) => log.length <= ENTRIES_MAX);
  const books = all.filter((_book, at) => at % Math.ceil(all.length / BOOKS) === 0);
  const faults: string[] = [];
  const compared = books.filter(({ name, config, log }) => {
    try {
      return replayFollowed(config, log);
    } catch (error) {
      faults.push(`${name}: ${String(error).slice(0, 600)}`);
      return false;
    }
  });
  expect(faults.slice(0, 5)).toEqual([]);
  expect(compared.length).toBeGreaterThan(books.length * 0.9);
});
