// @module-tag compatibility
// @module-tag long
// A released version of the book holds still. If one of these tests fails, put the change behind a name in `SINCE` with a
// version that is not released yet. Nothing in test/released is ever written again.
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import * as present from "@quorumbook/betting-core";
import { budget, stride } from "@quorumbook/test-support/budget";
import { booksNewIn, digestOf, digestThroughSnapshot, firstDifference, type RecordedBook } from "../books.ts";
import { commandFields } from "../../../packages/betting-core/test/support/command-fields.ts";
import { goldenFiles } from "../golden-files.ts";
import { releasedLibrary, releasesWith, storedText } from "../releases.ts";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
/** A quick run replays a seventh of the short books, which are the examples of the rules. */
const ENTRIES_MAX = budget(Infinity, Infinity, 40);
const SHOWN = 3;
/**
 * The gate replays every book of the previous release and a quarter of the older ones, and takes a part of those through a
 * snapshot. The step `thorough` takes all, and so does `.ci/run --changed` after any change of the book.
 */
const IS_EXCERPT = process.env["EXCERPT"] === "1";
const THROUGH_SNAPSHOT_EVERY = IS_EXCERPT ? 16 : 1;

/** A release refuses to open a book at the next version, and every later release must accept that. */
function opensAbove(version: number, { log }: RecordedBook): boolean {
  const first = present.decodeLogged(Buffer.from(log[0]![3], "hex"));
  return "type" in first && first.type === "openBook" && first.version === version + 1;
}

const RELEASES = releasesWith("books.json.br");
const versionOf = (release: string): number => JSON.parse(storedText(release, "commands.json")).version;

const previous = await releasedLibrary<typeof present>("betting-core");

/**
 * A few tests gave `apply` a fraction of a millisecond, which it has always dropped. Up to 1.1.0, their digests were
 * stored through `applyAll`, which kept it and so made a book that no snapshot could hold. They must give what `apply` gave.
 */
function withWholeTimes(book: RecordedBook): RecordedBook {
  if (book.log.every(([, at]) => Number.isInteger(at))) return book;
  const log = book.log.map(([index, at, version, hex]) => [index, Math.floor(at), version, hex] as const);
  return { ...book, digest: digestOf({ ...book, log }, previous) };
}

/** A release that keeps the book's version records most books again, and those are replayed only once. */
function fewestNewBooks(release: string): number {
  const first = RELEASES.find((each) => versionOf(each) === versionOf(release));
  return release === first ? 1_000 : 400;
}

describe.each(RELEASES)("release %s", (release) => {
  const stored = (file: string): unknown => JSON.parse(storedText(release, file));
  const { version, fields } = stored("commands.json") as { version: number; fields: string[] };
  const every = stride(7) * (IS_EXCERPT && release !== RELEASES.at(-1) ? 4 : 1);
  const books = (): RecordedBook[] =>
    booksNewIn(release)
      .filter((book) => !opensAbove(version, book))
      .filter(({ log }, at) => log.length <= ENTRIES_MAX && at % every === 0)
      .map((book) => (version < 9 ? withWholeTimes(book) : book));

  test("each recorded book gets the same answers, and has the same digest after each entry", async () => {
    const changed = books().filter((book) => digestOf(book, present) !== book.digest);
    if (changed.length > 0) {
      const released = await releasedLibrary<typeof present>("betting-core");
      const shortest = changed.toSorted((one, other) => one.log.length - other.log.length).slice(0, SHOWN);
      const differences = shortest.map((book) => firstDifference(book, released, present));
      expect.fail(
        `${changed.length} of ${books().length} books replay differently.\n${differences.join("\n")}`,
      );
    }
    expect(books().length).toBeGreaterThan(fewestNewBooks(release) / every);
  });

  test("each recorded book goes on alike from a snapshot of its first half", async () => {
    const changed: string[] = [];
    for (const book of books().filter((_, at) => at % THROUGH_SNAPSHOT_EVERY === 0)) {
      const digest = await digestThroughSnapshot(book, present).catch(String);
      if (digest !== book.digest) changed.push(`${book.name}: ${digest}`);
    }
    expect(changed).toEqual([]);
  });

  test("its versions of the book neither gain nor lose a command, a field or a word", async () => {
    expect(await commandFields(ROOT, version)).toEqual(fields);
  });

  test("its golden files have the same bytes", () => {
    expect(goldenFiles(ROOT)).toMatchObject(stored("golden-files.json") as object);
  });
});
