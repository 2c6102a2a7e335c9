// The sale of a multiple: its price, its bound, and what corrections and voids do to it.

import { describe, expect, it } from "vitest";
import { fairChances, fitMatch, restoreBook, userId } from "../../src/index.ts";
import { type Desk, deskWith, KICK_OFF, market, prices, reason } from "../contract/desk.ts";
import { lead, MODEL } from "../contract/live-desk.ts";
import { DAY } from "../fixtures.ts";
import {
  type Choice,
  finish,
  fundedDesk,
  multiple,
  numberedMatch,
  payAll,
  place,
} from "../multiples/multiples-desk.ts";
import { quoteOf } from "./sales-desk.ts";

const ALICE = userId("alice");
const DOUBLE: Choice[] = [
  [1, 1],
  [5, 1],
];

function priceOf(desk: Desk, id: number, gainMax?: number): number | string {
  const quote = desk.book.multiples.cashOutPrice(id, ALICE, desk.now, gainMax as never);
  return "code" in quote ? quote.code : quote.price;
}

function sell(desk: Desk, multipleId: number, more = {}): string {
  return desk.answer("cashOutMultiple", { actor: "alice", multipleId, price: 1, accept: "any", ...more });
}

/** Match 2 is played tomorrow. Alice has 10.00 on the home side of match 1 at 2.00, and on over 2.5 of match 2 at 1.90. */
function withDouble(version = 4): Desk {
  const desk = fundedDesk(1, deskWith(undefined, { version }));
  desk.accept("putFixture", numberedMatch(2, undefined, { startsAt: KICK_OFF + DAY }));
  place(desk, 1000, DOUBLE);
  return desk;
}

/** The home side has won match 1, and Alice has sold her double for 18.24. */
function soldAfterFirstLeg(): Desk {
  const desk = withDouble();
  finish(desk, 1, 2, 1);
  expect([sell(desk, 1), desk.gain()]).toEqual(["accepted", 824]);
  return desk;
}

describe("the price", () => {
  it.each([
    ["bothScore", [1.88, 1.89], 804],
    ["1x2", [2, 3.4, 3.76], 849],
    ["bothScore", [2, 1.79], 796],
    ["drawNoBet", [1.88, 1.89], 804],
  ])(
    "of a fresh treble on %s at 6 percent is at least 0.78 of its cost, with one cut",
    (type, odds, price) => {
      const desk = fundedDesk(0);
      for (const number of [1, 2, 3]) desk.accept("putFixture", numberedMatch(number, [market(type, odds)]));
      expect(
        priceOf(
          desk,
          place(
            desk,
            1000,
            [1, 2, 3].map((game) => [game, 1]),
          ),
        ),
      ).toBe(price);
    },
  );

  it("at unchanged prices is never above the cost, also without a cut and at odds that are too long", () => {
    const desk = fundedDesk(0);
    desk.accept("setRules", { saleCutBp: 0, reason });
    for (const number of [1, 2])
      desk.accept("putFixture", numberedMatch(number, [market("bothScore", [2.5, 2.5])]));
    expect(
      priceOf(
        desk,
        place(
          desk,
          1000,
          [1, 2].map((game) => [game, 1]),
        ),
      ),
    ).toBe(1000);
  });

  it("counts the legs of the model by its chances", () => {
    const desk = fundedDesk(0);
    for (const number of [1, 2])
      desk.accept(
        "putFixture",
        numberedMatch(number, [{ type: "drawNoBet", pricing: {} }], { model: MODEL }),
      );
    lead(desk);
    const id = place(
      desk,
      5000,
      [1, 2].map((game) => [game, 2]),
    );
    const [, draw, away] = fairChances(fitMatch(MODEL)!, { type: "1x2" });
    const worth = draw! + (away! * multiple(desk, id).legs[0]!.odds) / 10_000;
    expect(priceOf(desk, id)).toBe(Math.floor(4800 * worth * worth));
  });

  it("is missing while an open leg lacks a price, or waits out a delay", () => {
    const desk = fundedDesk(1);
    desk.accept(
      "putFixture",
      numberedMatch(2, undefined, { startsAt: desk.now + 1000, inPlay: true, delayMs: 5000 }),
    );
    place(desk, 1000, DOUBLE);
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 0, 4) });
    expect(priceOf(desk, 1)).toBe("no_cash_out");
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 3.5, 4) });
    expect(priceOf(desk, 1)).toBe(890);
    desk.kickOff(desk.now + 1000, 2);
    expect(priceOf(desk, 1)).toBe("no_cash_out");
  });

  it("comes from hedges at version 3, and that sale can be undone once the book is raised", () => {
    const desk = withDouble(3);
    finish(desk, 1, 2, 1);
    expect(sell(desk, 1, { gainMax: 0 })).toBe("book_version");
    sell(desk, 1);
    expect(multiple(desk, 1).payout).toBe(1800);
    expect(desk.answer("voidMultiple", { multipleId: 1, reason })).toBe("bet_closed");
    desk.book.apply({ type: "expire", actor: "system" } as never, {
      index: (desk.book.index + 1) as never,
      at: desk.book.at,
      version: 4,
    });
    desk.accept("voidMultipleSale", { multipleId: 1, reason });
    expect(multiple(desk, 1)).toMatchObject({ status: "open", corrections: [{ amount: -1800 }] });
  });

  it("of version 3 does not follow a corrected leg", () => {
    const desk = withDouble(3);
    finish(desk, 1, 2, 1);
    sell(desk, 1);
    finish(desk, 1, 1, 2);
    expect(desk.gain()).toBe(800);
  });
});

describe("the bound on gains", () => {
  it("is one for singles and multiples, and a sale at a loss always passes it", () => {
    const desk = withDouble();
    const [second, single] = [place(desk, 1000, DOUBLE), desk.place(5, 1, 1000)];
    expect(priceOf(desk, 1, 0)).toBe(890);
    finish(desk, 1, 2, 1);
    expect([823, 824].map((gainMax) => sell(desk, 1, { gainMax }))).toEqual(["no_cash_out", "accepted"]);
    expect([1647, 1648].map((gainMax) => priceOf(desk, second, gainMax))).toEqual(["no_cash_out", 1824]);
    desk.accept("setPrices", { gameId: 5, odds: prices(1.25, 4) });
    expect([1250, 1251].map((gainMax) => quoteOf(desk, single, gainMax))).toEqual(["no_cash_out", 1427]);
  });

  it.each([
    ["its last game has a result", (desk: Desk) => desk.accept("voidGame", { gameId: 5, reason })],
    ["it is undone", (desk: Desk) => desk.accept("voidMultipleSale", { multipleId: 1, reason })],
    ["it is voided", (desk: Desk) => desk.accept("voidMultiple", { multipleId: 1, reason })],
  ])("holds a sale's gain, also in a restored book, until %s", async (_name, release) => {
    const desk = withDouble();
    const single = desk.place(6, 1, 1000);
    desk.accept("setPrices", { gameId: 1, odds: prices(1.1, 11, 11) });
    desk.accept("setPrices", { gameId: 6, odds: prices(1.25, 4) });
    sell(desk, 1);
    const fits = (): boolean => quoteOf(desk, single, 368) !== "no_cash_out";
    finish(desk, 1, 2, 1);
    expect(fits()).toBe(false);
    const restored = await restoreBook(desk.book.snapshot().encode());
    expect(restored.cashOutPrice(desk.bet(single).id, ALICE, undefined, 368 as never)).toEqual({
      code: "no_cash_out",
    });
    release(desk);
    expect(fits()).toBe(true);
  });
});

describe("a corrected leg", () => {
  it("prices the sale again, with the other leg's chance and the cut as they were", () => {
    const desk = soldAfterFirstLeg();
    desk.accept("setPrices", { gameId: 5, odds: prices(1.25, 4) });
    desk.accept("setRules", { saleCutBp: 0, reason });
    finish(desk, 1, 1, 2);
    expect(multiple(desk, 1)).toMatchObject({
      status: "cashedOut",
      payout: 0,
      corrections: [{ amount: -1824 }],
    });
    desk.now += DAY;
    finish(desk, 2, 0, 0);
    desk.accept("resettleGame", { gameId: 1, push: true, reason });
    payAll(desk);
    expect(desk.gain()).toBe(912 - 1000);
    desk.accept("resettleGame", { gameId: 1, winner: "opt1", reason });
    payAll(desk);
    expect(desk.book.results.table()).toMatchObject([{ result: 824, staked: 1000, bets: 1 }]);
  });

  it("reaches 256 sold multiples a tick", () => {
    const desk = withDouble();
    while (desk.book.multiples.totals().open < 257) place(desk, 10, DOUBLE);
    finish(desk, 1, 2, 1);
    for (let id = 1; id <= 257; id++) sell(desk, id);
    desk.record({ state: "final", score: [1, 2] }, { reason });
    desk.tick(desk.now);
    expect([256, 257].map((id) => multiple(desk, id).payout)).toEqual([0, 18]);
  });

  it("does not change what a repeat of the sale answers", () => {
    const desk = withDouble();
    finish(desk, 1, 2, 1);
    const sale = { actor: "alice", key: "sale", multipleId: 1, price: 1824, accept: "exact" };
    const first = desk.accept("cashOutMultiple", sale);
    finish(desk, 1, 1, 2);
    expect(desk.accept("cashOutMultiple", { ...sale, gainMax: 5 })).toEqual(first);
  });

  it("changes nothing if it was open at the sale, and neither does its void", () => {
    const desk = soldAfterFirstLeg();
    desk.accept("voidGame", { gameId: 5, reason });
    payAll(desk);
    desk.accept("resettleGame", { gameId: 5, winner: "opt2", voided: true, reason });
    payAll(desk);
    expect(desk.statement()).toEqual(["stake -1000", "payout 1824"]);
  });
});

describe("an admin", () => {
  it("voids a sold multiple, which no result changes afterwards", () => {
    const desk = soldAfterFirstLeg();
    desk.accept("voidMultiple", { multipleId: 1, reason });
    finish(desk, 1, 1, 2);
    expect(desk.statement()).toEqual(["stake -1000", "payout 1824", "adjustment -824"]);
    expect(desk.book.results.table()).toEqual([]);
  });

  it("voids a sale, so that the multiple is open again and can be sold again", () => {
    const desk = soldAfterFirstLeg();
    desk.accept("voidMultipleSale", { multipleId: 1, reason, publicReason: "A wrong price" });
    expect(multiple(desk, 1)).toMatchObject({
      status: "open",
      corrections: [{ amount: -1824, reason: "A wrong price" }],
    });
    expect(desk.book.account(ALICE)?.openStake).toBe(1000);
    expect(desk.book.audit().items[0]).toMatchObject({
      action: "voidMultipleSale",
      before: { payout: 1824 },
      after: { status: "open" },
    });
    expect(desk.book.audit().items[0]?.after).not.toHaveProperty("marginExceededBy");
    expect([sell(desk, 1), desk.gain()]).toEqual(["accepted", 824]);
  });

  it.each([false, true])(
    "needs force where the fund would lack money (after the last result: %s)",
    (isOver) => {
      const desk = soldAfterFirstLeg();
      desk.accept("fundMultiples", { amount: 1000 - desk.book.multiples.totals().fund, reason });
      desk.now += DAY;
      if (isOver) finish(desk, 2, 3, 0);
      const keyed = { multipleId: 1, reason, key: "once" };
      for (const attempt of [keyed, keyed])
        expect(desk.refusal("voidMultipleSale", attempt)).toEqual({ code: "margin_exceeded", excess: 976 });
      expect(
        desk.mending("voidMultipleSale", { multipleId: 2, reason }, { multipleId: 1, force: true }, {}),
      ).toEqual(["bet_not_found", "accepted", "no_cash_out"]);
      expect(desk.book.audit().items[0]?.after).toMatchObject({ marginExceededBy: 976 });
      expect(desk.gain()).toBe(isOver ? 2800 : -1000);
      expect(desk.refusal("voidMultipleSale", keyed)).toEqual({ code: "margin_exceeded", excess: 0 });
    },
  );

  it("cannot void a sale that is final, and a repeat gets the same refusal", () => {
    const desk = soldAfterFirstLeg();
    desk.now += 30 * DAY;
    for (const [multipleId, refusal] of [
      [1, { code: "bet_closed", betStatus: "cashedOut" }],
      [2, { code: "bet_not_found", betId: 2 }],
    ] as const) {
      const keyed = { multipleId, reason, key: `key-${multipleId}` };
      for (const attempt of [keyed, keyed])
        expect(desk.refusal("voidMultipleSale", attempt)).toEqual(refusal);
    }
  });
});
