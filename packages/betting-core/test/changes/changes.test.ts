// The rules of the list of changes at their edges. The dense lives compare a follower with the whole book.

import { describe, expect, test } from "vitest";
import { stateOf } from "../../src/all-features/state-of.ts";
import { type Book, type BookConfig, createBook, type Facts, unixMillis } from "../../src/index.ts";
import { BEGINNING, listChanges, newestPosition, type Position } from "../../src/internal/index.ts";
import { factsText } from "../../src/markets/facts.ts";
import { factsIn } from "../../src/queries/changes/audit-change.ts";
import { afterRestore } from "../../src/queries/changes/resumption.ts";
import { MemoryFiles } from "../archive/memory-files.ts";
import { Desk, prices, reason } from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";
import { Follower } from "./follower.ts";

const [OLD, NEW] = ["a".repeat(16), "b".repeat(16)];

function open(desk: Desk, odds = [2, 3, 4]): number {
  const pricing = { odds: prices(...odds), margin: 100_000_000 };
  const outcomes = ["One", "Two", "Three"];
  return desk.accept("createGame", { question: "Who?", category: "real", outcomes, pricing }).gameId;
}

function settle(desk: Desk, gameId: number, winner = "opt1"): void {
  desk.accept("closeGame", { gameId });
  desk.accept("settleGame", { gameId, winner });
}

const tick = (desk: Desk) => desk.answer("expire", { actor: "system" });
const typesAfter = (book: Book, position: Position = BEGINNING) =>
  listChanges(book, position, 1_000).items.map(({ content }) => content.type);

test("the cursor does not pass a settlement until all its rows are final", () => {
  const desk = new Desk();
  const [first, second] = [open(desk), open(desk)];
  for (const actor of ["ann", "ann", "bob"]) desk.place(first, 1, 100, actor);
  const { settlements } = stateOf.get(desk.book)!;
  const follower = new Follower().follow(desk.book);
  settlements.pace = () => 0;
  settle(desk, first);
  // This bet credits Ann early, by a row that has her whole gain for now.
  desk.place(second, 1, 100, "ann");
  desk.accept("voidGame", { gameId: open(desk) });
  settlements.pace = () => 1;
  for (let written = 0; written < 3; written++) {
    expect(listChanges(desk.book, follower.position, 10)).toMatchObject({ items: [], hasMore: false });
    expect(typesAfter(desk.book, newestPosition(desk.book))).toEqual([]);
    tick(desk);
  }
  const { items } = listChanges(desk.book, follower.position, 10);
  expect(items.map(({ content: { type, money } }) => `${type} ${money?.amount ?? ""}`.trim())).toEqual([
    ...Array.from({ length: 3 }, () => "betSettled 200"),
    "gameSettled",
    "betPlaced -100",
    "gameOpened",
    "gameVoided",
  ]);
  expect(follower.follow(desk.book).compareWith(desk.book)).toBe(true);
});

test("a reader who begins now, while rows are pending, still gets them", () => {
  const desk = new Desk();
  const game = open(desk);
  desk.place(game, 1, 100);
  const { settlements } = stateOf.get(desk.book)!;
  settlements.pace = () => 0;
  settle(desk, game);
  const now = newestPosition(desk.book);
  settlements.pace = () => 1;
  tick(desk);
  expect(typesAfter(desk.book, now)).toEqual(["betSettled", "gameSettled"]);
});

test("a page ends among the empty rows of a correction, and the next goes on from there", () => {
  const desk = new Desk();
  const game = open(desk);
  for (let bet = 0; bet < 5_100; bet++) desk.place(game, 3, 10);
  settle(desk, game);
  stateOf.get(desk.book)!.settlements.pace = () => 20_000;
  tick(desk);
  const before = newestPosition(desk.book);
  desk.accept("resettleGame", { gameId: game, winner: "opt2", reason });
  const page = listChanges(desk.book, before, 10);
  expect(page).toMatchObject({ items: [], hasMore: true });
  const [corrected] = listChanges(desk.book, page.next, 10).items;
  expect(corrected!.content).toEqual({ type: "gameCorrected", game: { id: game, winner: "opt2" } });
  expect(corrected!.position).toEqual({
    index: desk.book.index,
    ledger: before.ledger,
    audit: before.audit + 1,
  });
});

test("a correction says the new status, also where a dead heat pays as much as a void", () => {
  const desk = new Desk();
  const gameId = open(desk);
  desk.place(gameId, 1, 100);
  settle(desk, gameId, "opt2");
  const follower = new Follower();
  const verdicts = [
    [{ winners: ["opt1", "opt2"] }, "won"],
    [{ push: true }, "void"],
    [{ grades: ["halfLost", "halfWon", "halfLost"] }, "lost"],
    [{ grades: ["halfWon", "halfLost", "halfLost"] }, "won"],
    [{ winner: "opt3" }, "lost"],
  ] as const;
  for (const [verdict, status] of verdicts) {
    desk.accept("resettleGame", { gameId, ...verdict, reason });
    expect(follower.follow(desk.book).compareWith(desk.book)).toBe(true);
    expect(follower.items.at(-2)!.content.bet).toEqual({ id: 1, gameId, status });
  }
});

describe("after a restore", () => {
  /** Both books have the first bet. The old one has two more, and the restored one has another. */
  function books() {
    const [old, restored] = [new Desk(), new Desk()];
    const name = (desk: Desk, bookId: string) =>
      desk.accept("nameBook", {
        actor: "system",
        bookId,
        completeUntil: desk.now,
        dropped: [],
        droppedCount: 0,
      });
    for (const desk of [old, restored]) {
      name(desk, OLD);
      desk.place(open(desk), 1, 100);
    }
    for (const stake of [200, 300]) old.place(1, 1, stake);
    const fromIndex = restored.book.index + 1;
    // The log has entries of its own before the note, and the old book has a bet at that index.
    tick(restored);
    name(restored, NEW);
    restored.place(1, 2, 400);
    return { read: new Follower().follow(old.book).items, book: restored.book, fromIndex };
  }

  test("a reader who drops what is lost, and goes on where they are told, has the whole list", () => {
    const { read, book, fromIndex } = books();
    const whole = new Follower().follow(book).items;
    expect(whole.map(({ bookId }) => bookId)).toEqual([OLD, OLD, OLD, NEW, NEW]);
    for (const [at, { position }] of read.entries()) {
      const resumption = afterRestore(book, OLD, position);
      expect(resumption.fromIndex).toBe(fromIndex);
      const kept = read.slice(0, at + 1).filter(({ index }) => index < fromIndex);
      expect([...kept, ...listChanges(book, resumption.position, 100).items]).toEqual(whole);
    }
  });

  test("the reader of another book begins again", () => {
    const { read, book } = books();
    expect(afterRestore(book, "c".repeat(16), read[1]!.position)).toEqual({
      fromIndex: 0,
      position: BEGINNING,
    });
  });
});

test("where segments were deleted, one item says so, and all later money follows", () => {
  const files = new MemoryFiles();
  const desk = new Desk();
  const rules = { welcome: { amount: 100_000, stakeFirst: false } };
  Object.assign(desk, {
    book: createBook({ openingBankroll: 1e10, version: 6, rules } as BookConfig, { archive: files }),
  });
  const archive = (): void => {
    desk.now += 40 * DAY;
    tick(desk);
    for (let draft; (draft = desk.book.archive.next({ rows: 8 })) !== undefined;)
      desk.apply(draft.stored({ hash: files.write(draft), node: "a", voters: ["a"] }));
  };
  const [early, late] = [open(desk), open(desk)];
  for (let bet = 0; bet < 20; bet++) desk.place(bet % 2 === 0 ? early : late, 1, 100);
  settle(desk, early);
  archive();
  settle(desk, late);
  for (let deposit = 0; deposit < 20; deposit++) desk.accept("deposit", { actor: "alice", amount: 1 });
  archive();
  const whole = new Follower().follow(desk.book).items;
  desk.now += 400 * DAY;
  expect(desk.accept("forgetArchive", { before: unixMillis(START + 20 * DAY), reason }).changed).toBe(true);

  const { ledger } = desk.book.archive.segments[desk.book.archive.forgotten - 1]!;
  const [gap, ...rest] = listChanges(desk.book, BEGINNING, 1_000).items;
  expect(gap!.content).toEqual({ type: "archiveDeleted" });
  const names = (items: typeof whole) =>
    items.flatMap(({ name, content }) => (content.money ? `${name} ${content.money.amount}` : []));
  expect(names(rest)).toEqual(names(whole.filter(({ position }) => position.ledger > ledger)));
  // The late game's payouts are still there, although its bets are not.
  expect(rest.filter(({ content }) => content.bet?.gameId === late).length).toBe(10);
  expect(typesAfter(desk.book, gap!.position)).not.toContain("archiveDeleted");
  expect(typesAfter(desk.book, whole[3]!.position)[0]).toBe("archiveDeleted");
  expect(typesAfter(desk.book, whole.at(-2)!.position)).toEqual(["deposit"]);
});

test.each<Facts>([
  { state: "abandoned" },
  { state: "final", score: [2, 1], halfTime: [0, 1], scoreAfterOvertime: [3, 1], sets: [2, 0], winner: 1 },
  { state: "final", order: [[3], [1, 5], [12]], shortened: true, confirmed: true },
])("the facts of an audit row are read back: %j", (facts) => {
  expect(factsIn(factsText(facts))).toEqual(facts);
});
