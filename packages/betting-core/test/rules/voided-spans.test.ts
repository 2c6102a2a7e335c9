// @module-tag feature
import { describe, expect, test } from "vitest";
import type { CommandOf } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { command, type Desk, deskWith, market, match, race, reason } from "../contract/desk.ts";
import { DAY, HOUR, START } from "../fixtures.ts";
import {
  finish,
  fundedDesk,
  legOf,
  MARKETS,
  multiple,
  numberedMatch,
  payAll,
  place,
  preview,
} from "../multiples/multiples-desk.ts";
import { double, previewVoids } from "../positions/positions-desk.ts";
import { alice, refused } from "./edges.ts";

const MATCH = { fixtureId: 1, from: START, reason };
const GAME = { gameId: 1, from: START, reason };
const RACE = race(4, [market("outright", [3, 4, 4, 5]), market("outright", [1.6, 2, 2, 2.2], 2)]);

function settle(desk: Desk, gameId: number): void {
  desk.accept("closeGame", { gameId });
  desk.accept("settleGame", { gameId, winner: "opt1" });
}

function sell(desk: Desk, multipleId: number): void {
  desk.accept("cashOutMultiple", { ...alice, multipleId, price: 1, accept: "any" });
}

describe("the markets of a match share the house's free money", () => {
  const BOBS = { ...MATCH, until: START + 1 };

  /** Games 1 and 2 have a margin of 1000, which may grow. Without Bob's bet, each can lose 1800. */
  function deskOf(free: number, settled: readonly number[]): Desk {
    const markets = [2.5, 3.5].map((line) => {
      const total = market("total", [1.9, 1.9], line, 1_000);
      return { ...total, pricing: { ...total.pricing, marginMax: 100_000 } };
    });
    const desk = deskWith(match(markets));
    for (const game of [1, 2]) desk.place(game, 2, 1_000, "bob");
    desk.now++;
    for (const game of [1, 2]) desk.place(game, 1, 2_000);
    for (const game of settled) settle(desk, game);
    desk.accept("fundMultiples", { amount: desk.book.totals().house - free, reason });
    return desk;
  }

  test.each([
    ["both are open, and the first margin doubles", [], 1_800],
    ["the second is open, and its margin doubles first", [1], 2_000],
    ["both are settled, and each refund comes from the house", [1, 2], 2_000],
  ])("%s", (_name, settled, needed) => {
    const short = deskOf(needed - 1, settled);
    expect(previewVoids(short, BOBS).excess).toBe(1);
    expect(refused(short, "voidFixtureBets", BOBS)).toEqual({ code: "margin_exceeded", excess: 1 });

    const desk = deskOf(needed, settled);
    desk.accept("voidFixtureBets", BOBS);
    expect(desk.book.audit().items[0]?.after).not.toHaveProperty("marginExceededBy");
    expect([desk.book.totals().house, desk.book.houseStatement().items[0]?.house]).toEqual([0, 0]);
  });
});

describe("a repeat of a refused void", () => {
  test("names the game that is unknown, or closed to voids", () => {
    const desk = fundedDesk(1);
    desk.accept("voidGame", { gameId: 1, reason });
    expect(refused(desk, "voidBets", { ...GAME, gameId: 9 })).toEqual({ code: "game_not_found", gameId: 9 });
    expect(refused(desk, "voidBets", GAME)).toEqual({ code: "wrong_status", gameStatus: "voided" });
  });

  test("keeps its code when the game has been voided since", () => {
    const desk = fundedDesk(1);
    desk.place(2, 2, 100_000, "bob");
    desk.now++;
    desk.place(2, 1, 200_000);
    const risky = { ...GAME, gameId: 2, until: START + 1, key: "risky" };
    const stale = { ...risky, previewHash: "0".repeat(16), key: "stale" };
    for (const sent of [risky, stale]) desk.refusal("voidBets", sent);
    desk.accept("voidGame", { gameId: 2, reason });
    expect([risky, stale].map((sent) => desk.refusal("voidBets", sent))).toEqual([
      { code: "margin_exceeded", excess: 0 },
      { code: "preview_stale", previewHash: "" },
    ]);
  });
});

test("no bet of a drawn game is voided once it is closed", () => {
  const desk = deskWith();
  const draw = { commitments: ["1".repeat(64), "2".repeat(64)], revealBy: START + HOUR };
  desk.accept("createGame", {
    question: "Coin",
    category: "virtual",
    outcomes: ["Heads", "Tails"],
    pricing: {},
    draw,
  });
  desk.place(1, 1, 100);
  expect(previewVoids(desk, GAME).betIds).toEqual([1]);
  desk.accept("closeGame", { gameId: 1 });
  expect(refused(desk, "voidBets", GAME)).toEqual({ code: "drawn_game" });
});

test("a request that begins to wait outdates no preview", () => {
  const desk = fundedDesk(0);
  desk.accept("putFixture", numberedMatch(1, MARKETS, { startsAt: START, inPlay: true, delayMs: 5_000 }));
  desk.apply(command("placeBet", desk.slip(1, 1, 100)));
  desk.tick(START + 5_000);
  const { previewHash } = previewVoids(desk, MATCH);
  desk.apply(command("placeBet", desk.slip(2, 1, 100)));
  expect(desk.accept("voidFixtureBets", { ...MATCH, previewHash })).toMatchObject({ voided: 1, waiting: 1 });
});

test("a void that lowers the fund's reserve needs no free money, and corrects no open multiple", () => {
  const desk = fundedDesk(2);
  const id = double(desk);
  desk.accept("fundMultiples", { amount: 0 - desk.book.multiples.totals().free, reason });
  desk.accept("voidBets", GAME);
  expect(multiple(desk, id).status).toBe("open");
  expect(multiple(desk, id).corrections ?? []).toEqual([]);
});

test("a game with 100 voided spans can still have its singles voided", () => {
  const desk = fundedDesk(2);
  for (let count = 0; count < 100; count++) {
    double(desk, 10);
    desk.accept("voidBets", GAME);
  }
  desk.place(1, 1, 100);
  expect(desk.accept("voidBets", GAME).voided).toBe(1);
});

test("a builder is listed with its pick in the game that was asked for", () => {
  const desk = fundedDesk(2);
  const { legs } = preview(desk, { legs: [legOf(desk, [1, 1], [2, 2]), legOf(desk, [4, 1])] });
  const builders = desk.book.multiples.priceBuilders({ legs }, desk.now);
  desk.accept("placeMultiple", { ...alice, stake: 100, legs, accept: "exact", builders });
  expect(previewVoids(desk, { ...GAME, gameId: 2 }).positions).toMatchObject([{ outcome: "opt2" }]);
});

test("a sale in the millisecond of a result is undone", () => {
  const desk = fundedDesk(2);
  double(desk);
  desk.now++;
  sell(desk, 1);
  settle(desk, 1);
  expect(previewVoids(desk, { ...GAME, from: desk.now }).sales).toBe(1);
});

test("the sale of an each-way bet is undone once for its two markets", () => {
  const desk = fundedDesk(0);
  desk.accept("putFixture", RACE);
  const legs = [{ ...legOf(desk, [1, 1]), place: { gameId: 2, odds: 16_000 } }];
  desk.accept("placeMultiple", { ...alice, stake: 100, legs, accept: "exact" });
  desk.now++;
  sell(desk, 1);
  expect(previewVoids(desk, { ...MATCH, from: desk.now })).toMatchObject({ sales: 1, positions: [{}] });
});

test("a span holds to the millisecond in a game that is in the archive", () => {
  const desk = fundedDesk(1, new ArchivingDesk());
  desk.policy = { rows: 1 };
  for (; desk.now < START + 3; desk.now++) desk.place(1, 1, 100);
  finish(desk, 1, 1, 0);
  desk.age(100);
  expect(desk.book.archive.gamesAtRest({ gameId: 1 })).toContain(1);
  expect(previewVoids(desk, { gameId: 1, from: START + 1, until: START + 2 }).betIds).toEqual([2]);
});

test("beyond the legs that an entry reads, it counts none from the archive, and takes at most 250 sold ones", () => {
  const desk = fundedDesk(0, new ArchivingDesk());
  desk.policy = { rows: 2 };
  for (const number of [1, 2, 3])
    desk.accept("putFixture", numberedMatch(number, MARKETS, number < 3 && { startsAt: START + 365 * DAY }));
  place(desk, 10, [
    [2, 1],
    [7, 1],
  ]);
  place(desk, 10, [
    [2, 1],
    [4, 1],
  ]);
  finish(desk, 3, 0, 1);
  desk.age(100);
  expect(desk.book.multiples.isArchived(1)).toBe(true);
  const ids = Array.from({ length: 4_096 + 251 }, () => double(desk, 10));
  const span = { ...MATCH, until: ++desk.now };
  for (const id of ids.slice(-250)) sell(desk, id);
  expect(previewVoids(desk, span).legs).toBe(ids.length + 1);
  sell(desk, ids.at(-251)!);
  expect(previewVoids(desk, span)).toMatchObject({ code: "invalid_request", path: "from" });
});

test("the dry run of a withdrawal refuses as the command does, and counts no leg that is void already", () => {
  const desk = fundedDesk(1);
  desk.accept("putFixture", RACE);
  const dryRun = (participant: number, fixtureId = 2) =>
    desk.book.previewWithdrawal(
      command("withdrawRunner", { fixtureId, participant, reason }) as CommandOf<"withdrawRunner">,
    );
  for (const outcome of [1, 3])
    place(desk, 100, [
      [1, 1],
      [5, outcome],
    ]);
  desk.accept("withdrawRunner", { fixtureId: 2, participant: 1, reason });
  payAll(desk);
  expect(dryRun(2)).toMatchObject({ legs: 1, markets: [{ change: "withdrawn" }, { change: "voided" }] });
  expect(dryRun(2, 9)).toEqual({ code: "fixture_not_found", fixtureId: 9 });
});
