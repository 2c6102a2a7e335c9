// Each match has one market, so game 2 is the result of match 2. The home side opens at 2.00.

import { describe, expect, it } from "vitest";
import { atOnce } from "../../src/features/positions/steps.ts";
import { survey } from "../../src/features/winners/survey.ts";
import { restoreBook, userId, type WinnersOrder } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { type Desk, KICK_OFF, prices, reason, RESULT } from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";
import { finish, fundedDesk, place } from "../multiples/multiples-desk.ts";
import { link, riskDesk } from "../risk/risk-desk.ts";

type Reader = Pick<Desk, "book" | "now">;
const MINUTE = 60_000;

const open = (matches = 1, more = {}) =>
  riskDesk(
    Array.from({ length: matches }, () => [RESULT]),
    {},
    more,
  );
const seen = ({ book, now }: Reader, user = "alice", from = START) =>
  atOnce(book.winners.customer(userId(user), from, now))!;
const ranked = ({ book, now }: Reader, by: WinnersOrder) =>
  atOnce(book.winners.ranking(by, START, now)).items.map((each) => each.userId);
const closing = (desk: Reader) => seen(desk).picks.map(({ closingOdds }) => closingOdds);

function move(desk: Desk, gameId: number, home: number): void {
  desk.accept("setPrices", { gameId, odds: prices(home, 3, 3) });
}

describe("the closing price", () => {
  it("is the last one on offer before the start, and counts from the start on", () => {
    const desk = open();
    desk.place(1, 1, 1_000);
    for (const odds of [1.8, 1.6, 0]) move(desk, 1, odds);
    desk.now = KICK_OFF - 1;
    expect(seen(desk).customer).toMatchObject({ edgeBp: null, score: 0 });
    desk.now++;
    expect(seen(desk)).toMatchObject({
      customer: { edgeBp: 2_500, score: 2.5 },
      picks: [{ closingOdds: 16_000 }],
    });
  });

  it("outlasts hundreds of prices before and in play, and a restart", async () => {
    const desk = open(1, { inPlay: true });
    desk.place(1, 1, 1_000);
    for (let change = 0; change < 250; change++) move(desk, 1, change % 2 === 0 ? 2.1 : 2.2);
    move(desk, 1, 1.6);
    desk.kickOff();
    for (let change = 0; change < 600; change++) move(desk, 1, change % 2 === 0 ? 1.2 : 1.3);
    expect(closing(desk)).toEqual([16_000]);
    expect(seen({ book: await restoreBook(desk.book.snapshot().encode()), now: desk.now })).toEqual(
      seen(desk),
    );
  });

  it("counts for the legs of a multiple, but not for a void bet", () => {
    const desk = open(2);
    place(desk, 1_000, [
      [1, 1],
      [2, 1],
    ]);
    desk.now++;
    desk.accept("voidBet", { betId: desk.place(1, 1, 1_000), reason });
    move(desk, 1, 1.6);
    for (const match of [1, 2]) finish(desk, match, 1, 0);
    expect(closing(desk)).toEqual([null, 16_000, 20_000]);
    expect(seen(desk).customer).toMatchObject({ picks: 3, matches: 2, edgeBp: 1_250, profit: desk.gain() });
  });

  it("does not exist where the bets move the odds", () => {
    const desk = open(0);
    const pricing = { strategy: "ratio/pre", virtualStake: 100_000 };
    desk.accept("createGame", { question: "Rain?", category: "real", outcomes: ["Yes", "No"], pricing });
    desk.place(1, 1, 1_000);
    desk.accept("closeGame", { gameId: 1 });
    expect(closing(desk)).toEqual([null]);
  });
});

it("the score grows with matches, not with repeats, and small bad bets do not hide it", () => {
  const desk = open(4);
  for (const game of [1, 2, 3, 4]) move(desk, game, 2.1);
  for (const game of [1, 2, 3, 4]) {
    for (const user of ["alice", "cyd"]) desk.place(game, 1, 5_000, user);
    desk.place(1, 1, 1_000, "bob");
    for (const user of ["cyd", "cyd", "dan"]) desk.place(game, 2, 10, user);
  }
  for (const gameId of [1, 2, 3, 4]) desk.accept("setPrices", { gameId, odds: prices(2, 3.5, 3) });
  desk.now = KICK_OFF;
  expect(["alice", "bob", "cyd"].map((user) => seen(desk, user).customer.score)).toEqual([1.9, 1, 1.9]);
  expect(ranked(desk, "closing")).toEqual(["alice", "cyd", "bob"]);
});

it.each([
  [10 * MINUTE, 2, true],
  [10 * MINUTE + 1, 2, false],
  [10 * MINUTE, 2.01, false],
])("a bet at 2.10, %i ms before a move to %f, came just before it: %s", (ms, odds, isEarly) => {
  const desk = open();
  move(desk, 1, 2.1);
  desk.place(1, 1, 1_000);
  desk.now += ms;
  move(desk, 1, odds);
  expect(ranked(desk, "moves")).toEqual(isEarly ? ["alice"] : []);
});

it("a bet in the minute before a goal is marked, also after its void, and a match counts once", () => {
  const desk = open(1, { inPlay: true, delayMs: 0 });
  desk.kickOff();
  desk.place(1, 1, 100, "bob");
  desk.now++;
  const fellAt = desk.now + MINUTE;
  desk.place(1, 1, 100);
  desk.now = fellAt + MINUTE;
  desk.accept("voidBet", { betId: desk.place(1, 1, 100), reason });
  desk.accept("setLive", {
    fixtureId: 1,
    live: { phase: "firstHalf", minute: 2, score: [1, 0], goalTimes: [{ side: 1, fellAt }] },
  });
  const early = { beforeGoal: true, closingOdds: null };
  expect(seen(desk)).toMatchObject({ customer: { beforeGoal: 1 }, picks: [early, early] });
  expect(ranked(desk, "goals")).toEqual(["alice"]);
});

it("a bet just before a red card is marked too", () => {
  const desk = open(1, { inPlay: true, delayMs: 0 });
  desk.kickOff();
  desk.place(1, 1, 100);
  desk.now += MINUTE;
  desk.accept("setLive", {
    fixtureId: 1,
    live: { phase: "firstHalf", minute: 1, score: [0, 0], redCards: [0, 1] },
  });
  expect(ranked(desk, "goals")).toEqual(["alice"]);
});

it("people bet together if they take one price within a minute in three matches, and in a third of all", () => {
  const desk = open(10);
  for (const game of [1, 2, 3]) {
    desk.place(game, 1, 100, "other-price");
    move(desk, game, 2.1);
    desk.place(game, 1, 100);
    desk.place(game, 2, 100, "other-side");
    desk.place(Math.min(game, 2), 1, 100, "twice");
    desk.now += MINUTE;
    desk.place(game, 1, 100, "bob");
    desk.now++;
    desk.place(game, 1, 100, "late");
  }
  for (let game = 4; game <= 9; game++) desk.place(game, 1, 100);
  expect(seen(desk).customer.together).toEqual([{ userId: "bob", matches: 3 }]);
  desk.place(10, 1, 100);
  expect(seen(desk).customer.together).toEqual([]);
  expect(seen(desk, "bob").customer.together.map((each) => each.userId)).toEqual(["alice", "late"]);
});

it("linked accounts are one customer, whose profit includes cash-outs", () => {
  const desk = open();
  desk.accept("cashOut", { actor: "alice", betId: desk.place(1, 1, 1_000), price: 1, accept: "any" });
  desk.place(1, 1, 3_000, "bob");
  desk.place(1, 2, 500, "cyd");
  link(desk, "bob", "alice");
  finish(desk, 1, 1, 0);
  const profit = desk.gain() + desk.gain("bob");
  expect(seen(desk, "bob").customer).toMatchObject({
    userId: "alice",
    linked: ["bob"],
    staked: 4_000,
    profit,
  });
  expect(ranked(desk, "profit")).toEqual(["alice"]);
});

it("a period begins to the millisecond, and one with too many picks keeps the newest", () => {
  const desk = open();
  for (; desk.now < START + 3; desk.now++) desk.place(1, 1, 100);
  expect(seen(desk, "alice", START + 1).picks.map(({ id }) => id)).toEqual([3, 2]);
  const upTo = (picks: number) => atOnce(survey(stateOf.get(desk.book)!, 0, desk.now, picks)).period;
  expect([upTo(3), upTo(2)]).toEqual([
    { from: 0, shortened: false },
    { from: START, shortened: true },
  ]);
});

it("a read pauses, and leaves out the bets that arrive meanwhile", () => {
  const desk = open();
  for (let bet = 0; bet < 1_100; bet++) desk.place(1, 1, 10);
  const before = seen(desk);
  const steps = desk.book.winners.customer(userId("alice"), START);
  expect(steps.next().done).toBe(false);
  desk.place(1, 1, 10);
  expect(atOnce(steps)).toEqual(before);
  expect(before.picks).toHaveLength(200);
});

it("the archive changes no answer, and the last 30 days need none of its files", async () => {
  const desk = fundedDesk(2, new ArchivingDesk());
  desk.policy = { rows: 1 };
  desk.place(1, 1, 1_000);
  place(desk, 1_000, [
    [1, 1],
    [4, 1],
  ]);
  move(desk, 1, 1.6);
  for (const match of [1, 2]) finish(desk, match, 1, 0);
  const before = seen(desk);
  desk.age(100);
  const { games, multiples } = stateOf.get(desk.book)!;
  expect([games.isArchived(1), multiples.isArchived(1)]).toEqual([true, true]);
  expect(seen(desk)).toEqual(before);
  const withoutFiles = { book: await restoreBook(desk.book.snapshot().encode()), now: desk.now + 1 };
  expect(seen(withoutFiles, "alice", withoutFiles.now - 30 * DAY).picks).toEqual([]);
});
