// @module-tag feature
// What a voided span of time reaches, at version 5 and before.

import { describe, expect, test } from "vitest";
import { logIndex, unixMillis } from "../../src/index.ts";
import {
  command,
  type Desk,
  deskWith,
  GIFT,
  KICK_OFF,
  MARGIN,
  match,
  prices,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";
import { fundedDesk, payAll } from "../multiples/multiples-desk.ts";
import { alice } from "../rules/edges.ts";
import { double, previewVoids, raise, standing } from "./positions-desk.ts";

const ANY_PRICE = { ...alice, price: 1, accept: "any" };
const SOLD_AT = START + 10;
const PLACING = { gameId: 1, from: START, until: START + 1, reason };
const SELLING = { gameId: 1, from: SOLD_AT, until: SOLD_AT + 1, reason };

const atVersion = (version: number): Desk => fundedDesk(2, deskWith(undefined, { version }));

function sold(kind: string, version = 5, part: { stake?: number } = {}): Desk {
  const desk = atVersion(version);
  const id = kind === "single" ? desk.place(1, 1, 1_000) : double(desk);
  desk.now = SOLD_AT;
  if (kind === "single") desk.accept("cashOut", { ...ANY_PRICE, ...part, betId: id });
  else desk.accept("cashOutMultiple", { ...ANY_PRICE, ...part, multipleId: id });
  desk.now += 10;
  return desk;
}

function start(desk: Desk, startsAt: number): void {
  desk.accept("recordStart", { fixtureId: 1, startsAt });
  payAll(desk);
}

describe("a preview", () => {
  test("of version 4 lists a waiting bet at its arrival", () => {
    const desk = deskWith(match([RESULT], { inPlay: true, delayMs: 5_000 }), { version: 4 });
    desk.kickOff();
    desk.answer("placeBet", desk.slip(1, 1, 100));
    expect(previewVoids(desk, { gameId: 1, from: START }).positions).toMatchObject([
      { kind: "waiting", at: KICK_OFF },
    ]);
  });

  test("lists a leg without a price, and its void leaves nothing for a tick", () => {
    const desk = atVersion(5);
    double(desk);
    expect(previewVoids(desk, PLACING).positions[0]).not.toHaveProperty("price");
    desk.accept("voidBets", PLACING);
    expect(desk.book.multiples.totals().pending).toBe(0);
  });

  test("lists a bet with corrected odds once, under another hash", () => {
    const desk = atVersion(5);
    const betId = desk.place(1, 1, 100);
    const before = previewVoids(desk, PLACING);
    desk.accept("voidBet", { betId, odds: 30_000, reason });
    const after = previewVoids(desk, PLACING);
    expect(after.positions).toMatchObject([{ betId: 2 }]);
    expect(after.previewHash).not.toBe(before.previewHash);
  });

  test("lists a cash-out that counts again only at its own time", () => {
    const desk = sold("single");
    for (const startsAt of [SOLD_AT, desk.now]) start(desk, startsAt);
    expect(previewVoids(desk, { gameId: 1, from: SOLD_AT }).positions).toMatchObject([
      { kind: "sale", at: SOLD_AT },
    ]);
  });

  test("lists only that part of a multiple which was sold in the span", () => {
    const desk = sold("double", 5, { stake: 400 });
    desk.accept("cashOutMultiple", { ...ANY_PRICE, multipleId: 1 });
    expect(previewVoids(desk, { gameId: 1, from: desk.now }).positions).toMatchObject([
      { kind: "sale", at: desk.now },
    ]);
  });

  test("lists no cash-out of a multiple that is final", () => {
    const desk = sold("double");
    desk.tick(SOLD_AT + 30 * DAY);
    expect(previewVoids(desk, SELLING).positions).toEqual([]);
  });

  test("counts no cash-out that an earlier span has undone as coming back", () => {
    const desk = sold("single");
    desk.accept("voidBets", SELLING);
    desk.accept("cashOut", { ...ANY_PRICE, betId: 1 });
    desk.accept("voidBets", { gameId: 1, from: desk.now, reason });
    expect([desk.bet(1).status, desk.gain()]).toEqual(["open", -1_000]);
  });

  test("of a result counts all lines of a system", () => {
    const desk = atVersion(5);
    double(desk, 100, { folds: [1, 2] });
    const facts = { state: "final", score: [0, 1] } as const;
    desk.record(facts);
    expect(desk.book.previewFacts(2, facts, unixMillis(KICK_OFF))).toMatchObject({
      multiples: { bookResult: 300 },
    });
  });
});

test.each(["single", "double"])(
  "a span over a %s's cash-out that a start has undone outlasts that start",
  (kind) => {
    const desk = sold(kind);
    start(desk, SOLD_AT);
    expect(previewVoids(desk, SELLING).positions).toEqual([]);
    expect([1, 2].map(() => desk.accept("voidBets", SELLING).changed)).toEqual([true, false]);
    start(desk, desk.now);
    expect(desk.gain()).toBe(-1_000);
  },
);

test.each([
  [1_600, 0],
  [1_599, 1],
])("markets whose margins must grow share %i of free money, and lack %i", (free, excess) => {
  const pricing = { odds: prices(2, 2), margin: 1_000, marginMax: MARGIN };
  const markets = [
    { type: "bothScore", pricing },
    { type: "winner", pricing },
  ];
  const desk = deskWith(match(markets), { openingBankroll: GIFT + 2_000 + free });
  for (const game of [1, 2]) desk.place(game, 2, 600);
  desk.now++;
  for (const game of [1, 2]) desk.place(game, 1, 1_600);
  // The first margin doubles, and the second needs 600 more.
  const span = { fixtureId: 1, from: START, until: START + 1 };
  expect(previewVoids(desk, span).excess).toBe(excess);
  expect(desk.accept("voidFixtureBets", { ...span, reason, force: excess > 0 }).voided).toBe(2);
});

test("a fixture's span passes over a settled pool", () => {
  const desk = deskWith(match([{ type: "bothScore", pricing: { strategy: "tote", prior: [5_000, 5_000] } }]));
  desk.accept("placeBet", desk.slip(1, 1, 100, { accept: "any" }));
  desk.record({ state: "final", score: [1, 1] });
  expect(desk.accept("voidFixtureBets", { fixtureId: 1, from: START, reason }).changed).toBe(false);
});

describe("a span of version 4", () => {
  test("passes over a voided market", () => {
    const desk = sold("single", 4);
    desk.accept("voidGame", { gameId: 1, reason });
    expect(desk.accept("voidFixtureBets", { fixtureId: 1, from: START, reason }).changed).toBe(false);
  });

  test("over a leg leaves the sale standing, until no leg is left", () => {
    const desk = sold("double", 4);
    desk.accept("voidBets", PLACING);
    expect([standing(desk, 1), desk.book.multiples.totals().pending]).toEqual([
      expect.stringContaining("cashedOut"),
      0,
    ]);
    expect(previewVoids(desk, SELLING).positions).toEqual([]);
    desk.accept("voidBets", { ...PLACING, gameId: 4 });
    expect(standing(desk, 1)).toBe("void 1000");
  });

  test("over a leg undoes a sale of version 3", () => {
    const desk = sold("double", 3);
    const { book } = desk;
    book.apply(command("expire", { actor: "system" }), {
      index: logIndex(book.index + 1),
      at: book.at,
      version: 4,
    });
    desk.accept("voidBets", PLACING);
    expect(standing(desk, 1)).toBe("open 0");
  });

  test("is not kept for a leg that a start has voided", () => {
    const desk = atVersion(4);
    double(desk);
    start(desk, START);
    expect(desk.accept("voidBets", PLACING).changed).toBe(false);
  });
});

test.each([
  [4, 0, 1],
  [4, 1, undefined],
  [5, 0, undefined],
  [3, 1, undefined],
])("a sale of version %i, %i ms after a leg's result, counts in that market as %s", (version, ms, sales) => {
  const desk = atVersion(version);
  double(desk);
  desk.now = SOLD_AT - ms;
  desk.accept("closeGame", { gameId: 1 });
  desk.accept("settleGame", { gameId: 1, winner: "opt1" });
  desk.tick(SOLD_AT);
  desk.accept("cashOutMultiple", { ...ANY_PRICE, multipleId: 1 });
  if (version === 3) raise(desk);
  expect([1, 4].map((gameId) => previewVoids(desk, { ...SELLING, gameId }).sales)).toEqual([sales, 1]);
});

test("after a raise, a sale whose legs an old span and a result have voided is undone only by a new span", () => {
  const desk = atVersion(4);
  double(desk);
  desk.now++;
  desk.place(1, 1, 100);
  desk.accept("closeGame", { gameId: 4 });
  desk.accept("settleGame", { gameId: 4, winner: "opt1" });
  desk.tick(SOLD_AT);
  desk.accept("cashOutMultiple", { ...ANY_PRICE, multipleId: 1 });
  desk.accept("voidBets", PLACING);
  raise(desk);
  desk.accept("resettleGame", { gameId: 4, push: true, reason });
  payAll(desk);
  expect(standing(desk, 1)).toContain("cashedOut");
  desk.accept("voidBets", { ...PLACING, until: SOLD_AT });
  payAll(desk);
  expect(standing(desk, 1)).toBe("void 1000");
});
