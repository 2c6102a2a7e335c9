// @module-tag feature
// Reports and replays of a book with an archive, against those of the same book in memory.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import type { Book } from "@quorumbook/betting-core";
import { GROUPINGS } from "@quorumbook/betting-core/internal";
import { ArchiveFolder, fileNameOf } from "@quorumbook/node-server/archive";
import { replayBook } from "../../src/operator/offline/replay-book.ts";
import { sumsOf } from "../../src/operator/report/report-of-copy.ts";
import { twinBooks } from "./support/archived-books.ts";

let folder: ArchiveFolder;
let plain: Book;
let archived: Book;
let forget: (day: string) => void;

beforeAll(async () => {
  folder = new ArchiveFolder(await mkdtemp(join(tmpdir(), "quorumbook-archive-")));
  ({ plain, archived, forget } = await twinBooks(folder));
  expect(archived.archive.gamesAtRest({ gameId: 2 })).toEqual([2]);
});

afterAll(() => rm(folder.path, { recursive: true }));

const report = (book: Book, query: object) =>
  sumsOf(book, { by: "day", index: book.index, timeZone: "UTC", ...query });

describe("a book with an archive", () => {
  it.each(GROUPINGS)("has the same report by %s", (by) => {
    for (const query of [{}, { from: "2031-03-02", to: "2032-03-01" }, { index: 50 }])
      expect(report(archived, { by, ...query })).toEqual(report(plain, { by, ...query }));
  });

  it("is not read user by user for a report", () => {
    const pages = vi.spyOn(archived, "transactions");
    report(archived, {});
    expect(pages).not.toHaveBeenCalled();
  });

  it("has the same replay", () => {
    const { original, replayed } = replayBook(plain, { strategy: "ratio/pre" });
    expect(original).toMatchObject({ games: 3, bets: { taken: 39 } });
    expect(replayBook(archived, { strategy: "ratio/pre" })).toMatchObject({ original, replayed });
  });
});

describe("a book that has forgotten its first year", () => {
  beforeAll(async () => {
    forget("2031-01-01");
    const { segments, forgotten } = archived.archive;
    for (const segment of segments.slice(0, forgotten)) await folder.remove(fileNameOf(segment));
  });

  it.each(GROUPINGS)("still has the funds and debts of that year in a report by %s", (by) => {
    for (const query of [
      { by, from: "2031-01-01" },
      { by, from: "2031-01-01", to: "2031-03-02" },
    ])
      expect(report(archived, query)).toEqual(report(plain, query));
    expect(report(archived, {}).at(-1)).toMatchObject({ debts: 3 * 1900 });
  });

  it("refuses a report that ends in that year", () => {
    for (const query of [{ to: "2030-03-02" }, { index: 5 }])
      expect(() => report(archived, query)).toThrow(
        /the records until 2030-04-01\S+ \(log index \d+\) were deleted/,
      );
  });

  it("replays the later games, and says so", () => {
    expect(replayBook(archived, {})).toMatchObject({
      recordsFrom: "2030-04-01T10:00:00.000Z",
      original: { games: 2, bets: { taken: 26 } },
    });
  });
});
