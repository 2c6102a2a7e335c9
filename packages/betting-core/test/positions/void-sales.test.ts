// @module-tag feature
import { describe, expect, test } from "vitest";
import { betId, type CashOutQuote } from "../../src/index.ts";
import { type Desk, deskWith, market, prices, race, reason } from "../contract/desk.ts";
import { ALICE, START } from "../fixtures.ts";
import { finish, fundedDesk, multiple } from "../multiples/multiples-desk.ts";
import { double, gradesOf, previewVoids, raise, standing } from "./positions-desk.ts";

const GOAL = START + 10;
const LATE = { fixtureId: 1, from: GOAL, until: GOAL + 10, reason };

function sell(desk: Desk, at: number, bet = 1): number {
  desk.now = at;
  const { price } = desk.book.cashOutPrice(betId(bet), ALICE) as CashOutQuote;
  desk.accept("cashOut", { actor: "alice", betId: bet, price, accept: "exact" });
  return price;
}

function sellMultiple(desk: Desk, at: number, multipleId = 1): number {
  desk.now = at;
  desk.accept("cashOutMultiple", { actor: "alice", multipleId, price: 1, accept: "any" });
  return multiple(desk, multipleId).payout!;
}

describe("the sale of a single", () => {
  test("is undone if it is in the span, and the bet stands again", () => {
    const desk = fundedDesk();
    const times = [GOAL - 1, GOAL, GOAL + 9, GOAL + 10];
    const ids = times.map(() => desk.place(1, 1, 1_000));
    const [, price] = ids.map((id, at) => sell(desk, times[at]!, id));
    expect(previewVoids(desk, LATE)).toMatchObject({
      betIds: [],
      sales: 2,
      positions: [{ kind: "sale", at: GOAL, betId: 2, stake: 1_000, price }, { betId: 3 }],
    });
    for (let count = 0; count < 2; count++)
      expect(desk.accept("voidFixtureBets", { ...LATE, key: "k" })).toMatchObject({
        changed: true,
        voided: 0,
        sales: 2,
      });
    expect(ids.map((id) => desk.bet(id).status)).toEqual(["cashedOut", "open", "open", "cashedOut"]);
    sell(desk, GOAL + 11, 2);
    expect(desk.accept("voidFixtureBets", LATE).changed).toBe(false);
  });

  test.each([GOAL + 1, GOAL + 50])("does not save a late bet, even at %i", (soldAt) => {
    const desk = fundedDesk();
    desk.now = GOAL;
    desk.place(1, 1, 1_000);
    desk.accept("setPrices", { gameId: 1, odds: prices(1.2, 7, 15) });
    expect(sell(desk, soldAt)).toBeGreaterThan(1_000);
    expect(desk.accept("voidFixtureBets", LATE)).toMatchObject({ voided: 1, refunded: 1_000, sales: 1 });
    expect([desk.bet(1).status, desk.gain()]).toEqual(["void", 0]);
  });

  test("returns just the stake of a late bet whose runner was withdrawn since", () => {
    const desk = deskWith(race(4, [market("outright", [3, 4, 4, 5])]));
    desk.now = GOAL;
    desk.place(1, 1, 1_000);
    sell(desk, GOAL + 50);
    desk.accept("withdrawOutcome", { gameId: 1, outcome: "opt1", reason });
    expect(previewVoids(desk, LATE)).toMatchObject({ betIds: [], sales: 1 });
    expect(desk.accept("voidFixtureBets", LATE)).toMatchObject({ voided: 0, sales: 1 });
    expect(desk.gain()).toBe(0);
  });

  test("outdates the preview of a void", () => {
    const desk = fundedDesk();
    desk.now = GOAL;
    desk.place(1, 1, 1_000);
    const { previewHash } = previewVoids(desk, LATE);
    sell(desk, GOAL + 50);
    expect(desk.answer("voidFixtureBets", { ...LATE, previewHash })).toBe("preview_stale");
  });

  test("stays in a book of version 3", () => {
    const desk = fundedDesk(1, deskWith(undefined, { version: 3 }));
    desk.now = GOAL;
    desk.place(1, 1, 1_000);
    sell(desk, GOAL);
    expect(desk.accept("voidBets", { gameId: 1, from: GOAL, reason }).changed).toBe(false);
  });
});

describe("the sale of a multiple", () => {
  test("is undone if it is in the span, and its earlier legs stand", () => {
    const desk = fundedDesk();
    const ids = [double(desk), double(desk), double(desk)];
    const [, price] = [GOAL - 1, GOAL, GOAL + 10].map((at, place) => sellMultiple(desk, at, ids[place]));
    expect(previewVoids(desk, LATE).positions).toMatchObject([
      { kind: "sale", at: GOAL, multipleId: 2, price },
    ]);
    const done = desk.accept("voidFixtureBets", { ...LATE, publicReason: "Sold after the goal" });
    expect([done.sales, done.legs]).toEqual([1, undefined]);
    expect(ids.map((id) => multiple(desk, id).status)).toEqual(["cashedOut", "open", "cashedOut"]);
    expect(multiple(desk, 2).corrections).toMatchObject([{ amount: -price!, reason: "Sold after the goal" }]);
    expect(gradesOf(desk, 2)).toEqual([undefined, undefined]);
  });

  test("is undone together with its late leg", () => {
    const desk = fundedDesk();
    desk.now = GOAL;
    sellMultiple(desk, GOAL + 1, double(desk));
    expect(desk.accept("voidFixtureBets", LATE)).toMatchObject({ legs: 1, sales: 1 });
    finish(desk, 2, 1, 0);
    expect(standing(desk, 1)).toBe("won 2000");
  });

  test("stays if it came after the span, and loses what the late leg was worth", () => {
    const desk = fundedDesk();
    desk.now = GOAL;
    double(desk);
    desk.accept("setPrices", { gameId: 1, odds: prices(1.2, 7, 15) });
    expect(sellMultiple(desk, GOAL + 50)).toBeGreaterThan(1_000);
    const done = desk.accept("voidFixtureBets", LATE);
    expect([done.sales, done.legs, multiple(desk, 1).status]).toEqual([undefined, 1, "cashedOut"]);
    expect(multiple(desk, 1).payout).toBeLessThan(1_000);
    desk.accept("voidFixtureBets", { ...LATE, fixtureId: 2 });
    expect([standing(desk, 1), desk.gain()]).toEqual(["void 1000", 0]);
  });

  test("from before the book was raised has no price without its late leg, so it is undone", () => {
    const desk = fundedDesk(2, deskWith(undefined, { version: 3 }));
    desk.now = GOAL;
    sellMultiple(desk, GOAL + 50, double(desk));
    raise(desk);
    expect(desk.accept("voidFixtureBets", LATE)).toMatchObject({ legs: 1, sales: 1 });
    expect([standing(desk, 1), ...gradesOf(desk, 1)]).toEqual(["open 0", "void", undefined]);
  });

  test("needs the fund to cover the multiple again", () => {
    const desk = fundedDesk();
    const price = sellMultiple(desk, GOAL, double(desk));
    desk.accept("fundMultiples", { amount: 0 - desk.book.multiples.totals().free, reason });
    expect(desk.refusal("voidFixtureBets", LATE)).toEqual({ code: "margin_exceeded", excess: 4_000 - price });
  });

  test("is priced again by a corrected leg, as the preview of the correction says", () => {
    const desk = fundedDesk();
    double(desk);
    desk.accept("closeGame", { gameId: 1 });
    desk.accept("settleGame", { gameId: 1, winner: "opt1" });
    const price = sellMultiple(desk, GOAL);
    expect(previewVoids(desk, LATE).sales).toBeUndefined();
    expect(previewVoids(desk, { ...LATE, fixtureId: 2 }).sales).toBe(1);
    expect(desk.book.previewResult("resettleGame", desk.game(1).id, { winner: "opt2" })).toMatchObject({
      multiples: { changed: 1, takenBack: price, bookResult: price },
    });
  });
});
