// @module-tag feature
import { expect, test } from "vitest";
import { type CommandOf, type FactsPreviewView, gameId, unixMillis } from "../../src/index.ts";
import { legsAfter } from "../../src/features/positions/positions.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { command, type Desk, deskWith, KICK_OFF, market, race, reason } from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";
import { finish, fundedDesk, MARKETS, numberedMatch, place } from "../multiples/multiples-desk.ts";
import { builder, double, previewVoids, raise } from "./positions-desk.ts";

const MATCH = { fixtureId: 1, from: START, reason };
const FINAL = { state: "final", score: [1, 0] } as const;

function sell(desk: Desk, multipleId: number): void {
  desk.accept("cashOutMultiple", { actor: "alice", multipleId, price: 1, accept: "any" });
}

test("a refused preview has no multiples, and a void that finds nothing has no audit row", () => {
  const desk = fundedDesk();
  const { book } = desk;
  double(desk);
  expect(book.previewResult("resettleGame", gameId(1), { winner: "opt1" })).toEqual({
    code: "wrong_status",
    gameStatus: "open",
  });
  expect(book.previewFacts(9, FINAL)).toEqual({ code: "fixture_not_found", fixtureId: 9 });
  desk.accept("voidBets", { gameId: 2, from: START, reason });
  expect(book.audit().items[0]?.action).toBe("fundMultiples");
  expect(desk.accept("voidBets", { gameId: 1, from: START, reason })).not.toHaveProperty("sales");
  expect(book.audit().items[0]).toMatchObject({ action: "voidBets", gameId: 1 });
  expect(book.multiples.totals().pending).toBe(0);
});

test("a builder is listed once, with the outcome of the game that was asked for", () => {
  const desk = fundedDesk();
  builder(desk);
  place(desk, 100, [
    [4, 2],
    [1, 3],
  ]);
  expect(previewVoids(desk, MATCH).positions).toMatchObject([{ outcome: "opt1" }, { outcome: "opt3" }]);
});

test("a multiple that was sold before the book was raised is in no preview", () => {
  const desk = fundedDesk(2, deskWith(undefined, { version: 3 }));
  sell(desk, double(desk));
  raise(desk);
  expect(desk.book.previewFacts(1, FINAL, unixMillis(KICK_OFF))).not.toHaveProperty("multiples");
});

test("at version 9, a result elsewhere outdates a preview without need only above 512 multiples", () => {
  const desk = fundedDesk(undefined, deskWith(undefined, { version: 9 }));
  const hash = () => (desk.book.previewFacts(1, FINAL, unixMillis(KICK_OFF)) as FactsPreviewView).previewHash;
  const treble = () =>
    place(desk, 10, [
      [1, 1],
      [4, 1],
      [7, 1],
    ]);
  const outdates = (game: number): boolean => {
    const before = hash();
    desk.accept("voidBets", { gameId: game, from: START, until: START + 1, reason });
    return hash() !== before;
  };
  place(desk, 10, [
    [1, 1],
    [5, 1],
    [7, 1],
  ]);
  place(desk, 10, [
    [1, 1],
    [6, 1],
    [7, 1],
  ]);
  for (let count = 2; count < 512; count++) treble();
  expect(outdates(5)).toBe(false);
  treble();
  expect(outdates(6)).toBe(true);
});

test("a sold multiple after 256 other legs still has its sale undone, also after an earlier void of its leg", () => {
  const desk = fundedDesk();
  for (let count = 0; count < 257; count++) double(desk, 100);
  desk.now++;
  sell(desk, 257);
  desk.accept("voidFixtureBets", { ...MATCH, fixtureId: 2, until: START + 1 });
  expect(previewVoids(desk, { ...MATCH, fixtureId: 2 }).sales).toBe(1);
  expect(desk.accept("voidFixtureBets", { ...MATCH, until: START + 1 })).toMatchObject({
    legs: 257,
    sales: 1,
  });
});

test("a span is found among multiples that have left memory", () => {
  const desk = fundedDesk(1, new ArchivingDesk());
  desk.policy = { rows: 2 };
  desk.accept("putFixture", numberedMatch(2, MARKETS, { startsAt: KICK_OFF + 365 * DAY }));
  for (let count = 0; count < 9; count++) {
    place(desk, 100, [
      [1, count % 4 === 1 ? 1 : 2],
      [4, 1],
    ]);
    desk.now++;
  }
  finish(desk, 1, 1, 0);
  desk.age(100);
  expect(desk.book.multiples.isArchived(1)).toBe(true);
  const found = (from: number) =>
    previewVoids(desk, { gameId: 4, from }).positions.map(({ multipleId }) => multipleId);
  expect([START, START + 2, START + 6].map(found)).toEqual([[2, 6], [6], []]);
  expect(desk.book.fixtureExposure(1)).not.toHaveProperty("legs");
  const counted = (last: number) => legsAfter(stateOf.get(desk.book)!, 4, { from: START }, last).count;
  expect([0, 2, 5, 6, 9].map(counted)).toEqual([2, 1, 1, 0, 0]);
});

test("the legs that a void only counts leave out the sold ones, which are listed", () => {
  const desk = fundedDesk();
  for (let count = 0; count < 6; count++) {
    double(desk);
    desk.now++;
  }
  for (const multipleId of [6, 5, 3, 2])
    desk.accept("cashOutMultiple", { actor: "alice", multipleId, price: 1, accept: "any" });
  const after = (game: number, last: number) => {
    const { count, sold } = legsAfter(stateOf.get(desk.book)!, game, { from: START, until: START + 5 }, last);
    return [count, sold.map(({ multiple }) => multiple)];
  };
  expect([after(1, 2), after(1, 5), after(9, 0)]).toEqual([
    [1, [3, 5]],
    [0, []],
    [0, []],
  ]);
});

test("the house's statement adds up when a match has settled and open markets", () => {
  const desk = fundedDesk();
  for (const game of [1, 2, 3]) desk.place(game, 1, 1_000);
  for (const game of [1, 2]) {
    desk.accept("closeGame", { gameId: game });
    desk.accept("settleGame", { gameId: game, winner: "opt1" });
  }
  desk.accept("voidFixtureBets", MATCH);
  expect(desk.book.houseStatement().items[0]).toMatchObject({
    amount: 1_900,
    house: desk.book.totals().house,
  });
});

test("the worst case leaves out scores that are past", () => {
  const desk = fundedDesk(1);
  desk.accept("putFixture", numberedMatch(2, MARKETS));
  place(desk, 100, [
    [1, 1],
    [5, 2],
  ]);
  desk.now = KICK_OFF;
  const worstAt = (score: [number, number]) => {
    desk.accept("setLive", { fixtureId: 2, live: { phase: "firstHalf", minute: 10, score } });
    return desk.book.fixtureExposure(2)?.worst;
  };
  expect(worstAt([2, 0])).toEqual({ score: [2, 0], result: -280 });
  expect(worstAt([2, 1])).toEqual({ score: [2, 1], result: 100 });
});

test("the dry run of a withdrawal counts neither sold multiples nor sold singles", () => {
  const desk = fundedDesk(1);
  desk.accept("putFixture", race(4, [market("outright", [3, 4, 4, 5])]));
  for (const outcome of [1, 1, 2]) desk.place(4, outcome, 100);
  desk.accept("cashOut", { actor: "alice", betId: 2, price: 1, accept: "any" });
  sell(
    desk,
    place(desk, 100, [
      [1, 1],
      [4, 1],
    ]),
  );
  const asked = command("withdrawOutcome", { gameId: 4, outcome: "opt1", reason });
  const preview = desk.book.previewWithdrawal(asked as CommandOf<"withdrawOutcome">);
  expect(preview).toMatchObject({ betIds: [1], markets: [{ change: "withdrawn", refunded: 100 }] });
  expect(preview).not.toHaveProperty("legs");
});
