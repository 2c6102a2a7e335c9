// @module-tag long
import { readFileSync } from "node:fs";
import { PREVIOUS_RELEASE } from "@quorumbook/test-support/released";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { storedText } from "../../../../test/released/releases.ts";
import {
  BEGINNING,
  changeIdOf,
  checkCursor,
  cursorOf,
  listChanges,
  type Position,
} from "../../src/internal/index.ts";
import { packedCursor, parseCursor } from "../../src/queries/changes/cursor-text.ts";
import { Desk, prices } from "../contract/desk.ts";

const [OLD, NEW] = ["a".repeat(16), "b".repeat(16)];
const { paths } = JSON.parse(storedText(PREVIOUS_RELEASE, "descriptions.json.br")).node;
/** A client that was generated from that description sends no other cursor. */
const RELEASED_PATTERN = new RegExp(
  paths["/api/admin/changes"].get.parameters.find(({ name }: { name: string }) => name === "cursor").schema
    .pattern,
);
type Step = "bet" | "elect";

/** Two of these with the same steps are the same book. */
class Site {
  readonly desk = new Desk();
  bookId = OLD;

  constructor(steps: readonly Step[]) {
    this.name(OLD);
    const pricing = { odds: prices(2, 2), margin: 100_000_000 };
    this.desk.accept("createGame", { question: "Who?", category: "real", outcomes: ["A", "B"], pricing });
    this.play(steps, 1);
  }

  /** @param branch makes the stakes, times and leaderships differ from another site's */
  play(steps: readonly Step[], branch: number) {
    for (const step of steps) {
      this.desk.now += branch;
      const id = `${branch}${this.desk.book.index}`.padStart(16, "0");
      if (step === "bet") this.desk.place(1, 1, 100 + branch);
      else this.desk.accept("beginLeadership", { actor: "system", id, term: 1 });
    }
    return this;
  }

  name(bookId: string, completeUntil = this.desk.now) {
    this.bookId = bookId;
    this.desk.accept("nameBook", { actor: "system", bookId, completeUntil, dropped: [], droppedCount: 0 });
    return this;
  }

  items(after: Position = BEGINNING) {
    const { book } = this.desk;
    return listChanges(book, after, 1_000).items.map((change) => ({
      cursor: cursorOf(book, this.bookId, change.position),
      item: {
        id: changeIdOf(book, this.bookId, change),
        index: change.index,
        at: change.at,
        ...change.content,
      },
    }));
  }

  check(cursor: string) {
    return checkCursor(this.desk.book, this.bookId, cursor);
  }
}

/** Wherever a consumer stood in the lost history, it ends with the feed of the living one. */
function expectConvergence(lost: Site, living: Site) {
  const [read, whole] = [lost.items(), living.items().map(({ item }) => item)];
  for (const [place, { cursor }] of read.entries()) {
    expect(cursor).toMatch(RELEASED_PATTERN);
    expect(lost.check(cursor).is).toBe("valid");
    const verdict = living.check(cursor);
    if (verdict.is === "invalid") expect.fail(cursor);
    const kept = read
      .slice(0, place + 1)
      .filter(({ item }) => verdict.is === "valid" || item.index < verdict.fromIndex);
    expect([...kept, ...living.items(verdict.position)].map(({ item }) => item)).toEqual(whole);
    expect(living.check(cursorOf(living.desk.book, living.bookId, verdict.position)).is).toBe("valid");
  }
}

test("after a rollback, restore or recovery, every consumer converges, and no id names two items", async () => {
  const steps = fc.array(fc.constantFrom<Step>("bet", "elect"), { maxLength: 9 });
  const how = fc.constantFrom("reverted", "reverted, then restored", "restored", "recovered");
  await fc.assert(
    fc.property(steps, steps, steps, how, (shared, gone, later, event) => {
      const [lost, living] = [new Site(["elect", ...shared]).play(gone, 2), new Site(["elect", ...shared])];
      const { now } = living.desk;
      if (event.startsWith("reverted")) living.play(["elect", "bet"], 3);
      if (event.endsWith("restored")) living.name(NEW);
      if (event === "recovered") living.play(["bet", "bet"], 3).name(NEW, now);
      expectConvergence(lost, living.play(later, 3));
      const byId = new Map(lost.items().map(({ item }) => [item.id, item]));
      for (const { item } of living.items()) expect(byId.get(item.id) ?? item).toEqual(item);
    }),
    { seed: 1, numRuns: 40 },
  );
});

test("a consumer drops only what is lost, unless that spans four elections", () => {
  const living = new Site(["elect", "bet"]);
  const fromIndex = living.desk.book.index + 1;
  living.play(["elect", "bet", "bet"], 3);
  const after = (elections: number) =>
    living.check(
      new Site(["elect", "bet"])
        .play([...Array(elections).fill("elect"), "bet"], 2)
        .items()
        .at(-1)!.cursor,
    );
  expect([0, 3, 4].map(after)).toMatchObject([{ fromIndex }, { fromIndex }, { fromIndex: 0 }]);
});

test("a machine that was reverted with its memory is found by the time of the cursor's entry", () => {
  expectConvergence(new Site(["elect"]).play(["bet"], 2), new Site(["elect"]).play(["bet", "bet"], 3));
});

test("cursors and ids from before the first leadership stay as they were, and survive a recovery", () => {
  const site = new Site(["bet"]);
  const [before, { now }] = [site.items(), site.desk];
  expect(before.at(-1)).toMatchObject({
    cursor: `${OLD}-${site.desk.book.index}-2-2`,
    item: { id: `${OLD}-m2` },
  });
  const raised = new Site(["bet", "elect", "bet"]);
  expect(raised.items().slice(0, -1)).toEqual(before);
  expect(raised.check(before.at(-1)!.cursor).is).toBe("valid");
  expectConvergence(new Site(["bet"]).play(["bet", "bet", "bet"], 2), site.play(["bet"], 3).name(NEW, now));
});

test("the ids and cursors that consumers of version 8 have stored keep their meaning", () => {
  const site = new Site(["bet", "elect", "bet", "elect", "bet"]);
  const items = site.items();
  const stored = readFileSync(new URL("../golden/change-feed-v8.txt", import.meta.url), "utf8")
    .trim()
    .split("\n")
    .map((line) => line.split(" "));
  expect(items.map(({ item }) => item.id)).toEqual(stored.map(([id]) => id));
  for (const [place, [, cursor]] of stored.entries()) {
    const verdict = site.check(cursor!);
    expect(verdict.is === "valid" && site.items(verdict.position)).toEqual(items.slice(place + 1));
  }
});

test("ids and cursors outlast the list of leaderships", () => {
  const site = new Site(["elect", "bet"]);
  const before = site.items().at(-1)!;
  const after = site.play(Array(1_001).fill("elect"), 1).items().at(-1)!;
  expect([after.item, site.check(before.cursor).is, site.check(after.cursor).is]).toEqual([
    before.item,
    "valid",
    "valid",
  ]);
});

test("a cursor skips no rows by false counts, or by a search under another leader", () => {
  const site = new Site(["bet", "elect", "bet", "bet"]);
  expect(site.check(`${OLD}-0-3-0`)).toMatchObject({ is: "outdated", fromIndex: 0 });
  const { position } = listChanges(site.desk.book, BEGINNING, 100).items.at(-1)!;
  const cursor = cursorOf(site.desk.book, OLD, { ...position, searched: 99 });
  expect(site.check(cursor)).toMatchObject({ position: { searched: 99 } });
  expect(site.play(["elect"], 1).check(cursor)).toEqual({ is: "valid", position });
});

test.each([
  [1e4, 0, 3, "123456"],
  [1e8, 0, 2, "123456"],
  [1e10, 500, 1, "123456"],
  [1e12, 5e7, 1, ""],
])("below %d rows, with %d searched, a cursor has room for %d leaderships", (rows, skipped, count, at) => {
  const index = rows - 1;
  const search = skipped > 0 && { searched: index + skipped };
  const position = { index, ledger: index, audit: rows / 100 - 1, ...search };
  const ancestry = [1, 2, 3, 4].map((each) => ({ id: `0000000${each}`, after: (each * rows) / 10 }));
  const cursor = { bookId: OLD, position, searchedIn: search ? "654321" : "", at: "123456", ancestry };
  expect(packedCursor(cursor)).toMatch(RELEASED_PATTERN);
  const [oldest, ...later] = ancestry.slice(-count);
  expect(parseCursor(packedCursor(cursor))).toEqual({
    ...cursor,
    at,
    ancestry: [{ ...oldest, after: 0 }, ...later],
  });
});
