// @module-tag long
// @module-tag slow
// A raise holds no surprise. If this fails, say in docs/reference/book-versions.md what has changed, and name the answer there.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { BOOK_VERSION } from "@quorumbook/betting-core";
import { budget, stride } from "@quorumbook/test-support/budget";
import { booksNewIn } from "../books.ts";
import { canBeRaised, type Change, firstChangeByRaise } from "../raised-books.ts";
import { releasesWith } from "../releases.ts";

/** The manual has the last step, and the changelog the earlier ones. */
const PAGES = ["docs/reference/book-versions.md", "CHANGELOG.md"].map((file) =>
  readFileSync(new URL(`../../../${file}`, import.meta.url), "utf8"),
);
/** By the version that a book leaves: what the pages say about that step. */
const STEPS = new Map(
  PAGES.flatMap((page) => page.split(/\n#+ From version /).slice(1)).map((section) => [
    Number.parseInt(section, 10),
    section.split("\n## ")[0]!,
  ]),
);
/** CI replays all books. */
const ENTRIES_MAX = budget(Infinity, Infinity, 20);

function isListed({ version, kind }: Change): boolean {
  return [...STEPS].some(([from, section]) => from >= version && section.includes(`\`${kind}\``));
}

test("the manual has a section for each step", () => {
  expect([...STEPS.keys()].toReversed()).toEqual(Array.from({ length: BOOK_VERSION - 1 }, (_, at) => at + 1));
});

// The tests run in order, and the last one sums up the others.
let changesFound = 0;

test.each(releasesWith("books.json.br"))(
  "a raise halfway through the books of %s changes only the answers that the manual lists",
  (release) => {
    const changes = booksNewIn(release)
      .filter(canBeRaised)
      .filter(({ log }, at) => log.length <= ENTRIES_MAX && at % stride(3) === 0)
      .flatMap((book) => {
        const change = firstChangeByRaise(book);
        return change === undefined ? [] : { ...change, book: book.name };
      });
    expect(changes.filter((change) => !isListed(change))).toEqual([]);
    changesFound += changes.length;
  },
);

test("the replays have found changes", () => {
  expect(changesFound).toBeGreaterThan(5);
});
