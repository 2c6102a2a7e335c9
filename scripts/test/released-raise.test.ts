// @module-tag long
// @module-tag slow
// A raise holds no surprise. If this fails, say in docs/reference/book-versions.md what has changed, and name the answer there.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { BOOK_VERSION } from "@quorumbook/betting-core";
import { budget, stride } from "@quorumbook/test-support/budget";
import type { RecordedBook } from "../released/books.ts";
import { type Change, firstChangeByRaise } from "../released/raised-books.ts";
import { releasesWith, storedText } from "../released/releases.ts";

const PAGE = readFileSync(new URL("../../docs/reference/book-versions.md", import.meta.url), "utf8");
/** By the version that a book leaves: what the page says about that step. */
const STEPS = new Map(
  PAGE.split("\n## From version ")
    .slice(1)
    .map((section) => [Number.parseInt(section, 10), section]),
);
/** CI replays all books. */
const ENTRIES_MAX = budget(Infinity, Infinity, 20);

function isListed({ version, kind }: Change): boolean {
  return [...STEPS].some(([from, section]) => from >= version && section.includes(`\`${kind}\``));
}

test("the manual has a section for each step", () => {
  expect([...STEPS.keys()].toReversed()).toEqual(Array.from({ length: BOOK_VERSION - 1 }, (_, at) => at + 1));
});

test.each(releasesWith("books.json.br"))(
  "a raise halfway through the books of %s changes only the answers that the manual lists",
  (release) => {
    const changes = (JSON.parse(storedText(release, "books.json.br")) as RecordedBook[])
      .filter(({ log }, at) => log.length <= ENTRIES_MAX && at % stride(3) === 0)
      .flatMap((book) => {
        const change = firstChangeByRaise(book);
        return change === undefined ? [] : { ...change, book: book.name };
      });
    expect(changes.filter((change) => !isListed(change))).toEqual([]);
    expect(changes.length).toBeGreaterThan(5);
  },
);
