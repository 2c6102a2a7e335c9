// @module-tag feature
// A book with an archive pays what one without it pays.

import { expect, test } from "vitest";
import { checkArchive, checkBook, restoreBook } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { legGroupsOf } from "../../src/features/positions/leg-sums.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { type Desk, KICK_OFF, reason } from "../contract/desk.ts";
import { ALICE, DAY, START } from "../fixtures.ts";
import {
  finish,
  fundedDesk,
  MARKETS,
  multiple,
  numberedMatch,
  payAll,
  place,
} from "../multiples/multiples-desk.ts";
import { double, gradesOf, previewVoids, raise, standing } from "./positions-desk.ts";

const SEASON_END = KICK_OFF + 900 * DAY;

/** Match 1 has ended 1–0 and is 35 days old. Alice's double still waits for match 2. */
function agedDesk({ archives = true, version = 4 } = {}): ArchivingDesk {
  const desk = fundedDesk(1, new ArchivingDesk({}, version));
  desk.policy = { rows: archives ? 2 : 16_384 };
  desk.accept("putFixture", numberedMatch(2, MARKETS, { startsAt: SEASON_END }));
  deposits(desk);
  desk.now += DAY / 48;
  double(desk);
  finish(desk, 1, 1, 0);
  deposits(desk);
  desk.age(35);
  expect(stateOf.get(desk.book)?.games.isArchived(1)).toBe(archives);
  return desk;
}

function deposits(desk: Desk): void {
  for (let count = 0; count < 8; count++) desk.accept("deposit", { actor: "bob", amount: 1 });
}

function endSeason(desk: ArchivingDesk): string {
  desk.now = SEASON_END;
  finish(desk, 2, 1, 0);
  checkBook(desk.book);
  checkArchive(desk.book);
  return standing(desk, 1);
}

const CHANGES = [
  ["nothing", "won 4000", () => undefined],
  ["a correction", "lost 0", (desk: Desk) => finish(desk, 1, 0, 1)],
  ["a void by time", "won 2000", (desk: Desk) => desk.accept("voidBets", { gameId: 1, from: START, reason })],
  [
    "a void of the match by time",
    "won 2000",
    (desk: Desk) => desk.accept("voidFixtureBets", { fixtureId: 1, from: START, reason }),
  ],
] as const;

test.each(CHANGES)("after %s at 35 days, a season's double has %s in both books", (_name, paid, change) => {
  for (const archives of [true, false]) {
    const desk = agedDesk({ archives });
    change(desk);
    desk.age(35);
    expect(endSeason(desk)).toBe(paid);
  }
});

test("a voided leg stays void when its game leaves again and comes back for a correction", () => {
  const desk = agedDesk();
  desk.accept("voidBets", { gameId: 1, from: START, reason });
  desk.age(35);
  expect(stateOf.get(desk.book)?.games.isArchived(1)).toBe(true);
  finish(desk, 1, 0, 1);
  expect(endSeason(desk)).toBe("won 2000");
});

test("a void that finds nothing leaves the match in the archive", () => {
  const desk = agedDesk();
  expect(previewVoids(desk, { fixtureId: 1, from: START }).legs).toBe(1);
  expect(desk.accept("voidFixtureBets", { fixtureId: 1, from: desk.now, reason }).changed).toBe(false);
  expect(stateOf.get(desk.book)?.games.isArchived(1)).toBe(true);
});

test.each([
  ["voidBets", { gameId: 1 }],
  ["voidFixtureBets", { fixtureId: 1 }],
] as const)("%s and its preview find the singles and sales of an archived match", (type, subject) => {
  const span = { ...subject, from: START + 2, until: START + 6 };
  const [archived, held] = [2, 16_384].map((rows) => {
    const desk = fundedDesk(1, new ArchivingDesk());
    desk.policy = { rows };
    for (; desk.now < START + 7; desk.now++) desk.place(1, 1, 1_000);
    desk.accept("cashOut", { actor: "alice", betId: 4, price: 1, accept: "any" });
    desk.accept("voidBet", { betId: 5, odds: 30_000, reason });
    finish(desk, 1, 1, 0);
    deposits(desk);
    desk.age(35);
    expect(stateOf.get(desk.book)?.games.isArchived(1)).toBe(rows === 2);
    const preview = previewVoids(desk, span);
    const { voided } = desk.accept(type, { ...span, reason, previewHash: preview.previewHash });
    return { preview, voided, gain: desk.gain() };
  });
  expect(archived).toMatchObject({ preview: { betIds: [3, 4, 8, 6], sales: 1 }, voided: 4, gain: 3_000 });
  expect(archived).toEqual(held);
});

test("a void of an archived match finds singles where there is nothing else", () => {
  const desk = fundedDesk(1, new ArchivingDesk());
  desk.policy = { rows: 2 };
  desk.place(1, 1, 1_000);
  finish(desk, 1, 1, 0);
  deposits(desk);
  desk.age(35);
  expect(stateOf.get(desk.book)?.games.isArchived(1)).toBe(true);
  expect([desk.accept("voidFixtureBets", { fixtureId: 1, from: START, reason }).voided, desk.gain()]).toEqual(
    [1, 0],
  );
});

test("the exposure forgets a multiple that was lost and archived since the last look", () => {
  const desk = agedDesk();
  const state = stateOf.get(desk.book)!;
  const counted = () => legGroupsOf(state, 4).map(({ count, cost }) => [count, cost]);
  desk.accept("putFixture", numberedMatch(3, MARKETS, { startsAt: SEASON_END }));
  place(desk, 300, [
    [4, 1],
    [7, 1],
  ]);
  expect(counted()).toEqual([[2, 1_300]]);
  finish(desk, 1, 0, 1);
  desk.now += DAY;
  deposits(desk);
  desk.age(35);
  expect([state.multiples.isArchived(1), counted()]).toEqual([true, [[1, 300]]]);
});

test("a restored replica follows the late correction too", async () => {
  const desk = agedDesk();
  const copy = await restoreBook(desk.book.snapshot().encode(), { archive: desk.files });
  desk.onEntry = (sent) => void copy.apply(sent, { index: desk.book.index, at: desk.book.at });
  finish(desk, 1, 0, 1);
  expect(copy.multiples.get(1)?.status).toBe("lost");
  expect(copy.digest()).toBe(desk.book.digest());
});

test("a game that was archived at version 3 reaches its legs once the book is raised", () => {
  const desk = agedDesk({ version: 3 });
  const { book } = desk;
  raise(desk);
  desk.record({ state: "final", score: [0, 1] }, { reason, publicReason: "The sides were swapped" });
  payAll(desk);
  expect(gradesOf(desk, 1)).toEqual(["lost", undefined]);
  checkBook(book);
});

test("`forget` keeps the receipt, the stake's row and the names of a multiple until it is final", () => {
  const desk = agedDesk();
  const { archive, history, multiples } = desk.book;
  const forget = (): boolean =>
    desk.accept("forgetArchive", { before: desk.now - 365 * DAY, reason }).changed;
  desk.age(800);
  const { size } = history;
  const receipt = multiples.receipt(1, size, "");
  expect(forget()).toBe(true);
  const kept = archive.forgotten;
  expect(multiples.receipt(1, size, "")).toEqual(receipt);
  expect(desk.book.transactions(ALICE).items).toContainEqual(expect.objectContaining({ multipleId: 1 }));
  expect(multiple(desk, 1).legs[0]?.picks[0]?.label).toBe("Home 1");
  endSeason(desk);
  expect(forget()).toBe(false);
  desk.now += 30 * DAY;
  expect(forget()).toBe(true);
  expect(archive.forgotten).toBeGreaterThan(kept);
});

test("`forget` keeps a segment that ends at the very time", () => {
  const desk = agedDesk({ version: 3 });
  desk.age(800);
  const { at } = desk.book.archive.segments[0]!;
  const forgets = (before: number): boolean => desk.accept("forgetArchive", { before, reason }).changed;
  expect([forgets(at), forgets(at + 1)]).toEqual([false, true]);
});

test("`forget` does not wait for a multiple in a book of version 3", () => {
  const [older, newer] = [3, 4].map((version) => {
    const desk = agedDesk({ version });
    desk.age(800);
    desk.accept("forgetArchive", { before: desk.now - 365 * DAY, reason });
    return desk.book.archive.forgotten;
  });
  expect(older).toBeGreaterThan(newer!);
});

test("`forget` keeps the older bets that the proof of an open multiple needs", () => {
  const desk = fundedDesk(0, new ArchivingDesk());
  desk.policy = { rows: 32 };
  for (const match of [1, 2])
    desk.accept("putFixture", numberedMatch(match, MARKETS, { startsAt: SEASON_END }));
  desk.accept("putFixture", numberedMatch(3));
  for (let count = 0; count < 400; count++) desk.place(7, 1, 10, "bob");
  finish(desk, 3, 1, 0);
  desk.age(100);
  double(desk);
  desk.age(400);
  const { archive, history, multiples } = desk.book;
  const { size } = history;
  const receipt = multiples.receipt(1, size, "");
  desk.accept("forgetArchive", { before: desk.now - 365 * DAY, reason });
  const { bets, leaves } = archive.segments[archive.forgotten - 1]!;
  expect(bets + leaves).toBeGreaterThan(256 - 32);
  expect(bets + leaves).toBeLessThanOrEqual(256);
  desk.place(1, 1, 10);
  expect(multiples.receipt(1, size, "")).toEqual(receipt);
});
