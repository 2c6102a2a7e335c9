// @module-tag feature
// Singles that are sold in parts, voided or given other odds.

import { describe, expect, test } from "vitest";
import { betId, checkBook } from "../../src/index.ts";
import { clubDesk } from "../club/club-desk.ts";
import { command, type Desk, deskWith, market, match, race, reason, RESULT } from "../contract/desk.ts";
import { inPlay } from "../contract/live-desk.ts";
import { ALICE, DAY, START } from "../fixtures.ts";
import { numberedMatch } from "../multiples/multiples-desk.ts";
import { raise } from "../positions/positions-desk.ts";
import { alice, told } from "./edges.ts";

const SALE = { ...alice, betId: 1, price: 1, accept: "any" };
const VOID = { betId: 1, reason };
const RACE = race(4, [market("outright", [3, 4, 4, 5])]);

/** Alice has 10.00 on the first outcome. */
function withBet(fixture = match([RESULT]), version = 5): Desk {
  const desk = deskWith(fixture, { version });
  desk.place(1, 1, 1_000);
  desk.now += 10;
  return desk;
}

const start = (desk: Desk, startsAt: number) => desk.accept("recordStart", { fixtureId: 1, startsAt });
const withdraw = (desk: Desk) => desk.accept("withdrawRunner", { fixtureId: 1, participant: 1, reason });

describe("a part of a single", () => {
  test.each([0, 1.5])("of %f has no price", (stake) => {
    const { book } = withBet();
    expect(book.cashOutPrice(betId(1), ALICE, book.at, undefined, stake as never)).toMatchObject({
      code: "invalid_request",
      path: "stake",
    });
  });

  test("that staff have undone does not count towards the ten", () => {
    const desk = withBet();
    const part = { ...SALE, stake: 50 };
    for (let count = 0; count < 10; count++) desk.accept("cashOut", part);
    expect(desk.answer("cashOut", part)).toBe("part_not_offered");
    desk.accept("voidSale", VOID);
    expect(desk.answer("cashOut", part)).toBe("accepted");
  });

  test("leaves one bet in the table, which an undone sale takes out again", () => {
    const desk = clubDesk();
    desk.accept("putFixture", numberedMatch(4, [RESULT], { startsAt: START + 9 * DAY }));
    desk.place(10, 1, 1_000);
    desk.accept("cashOut", { ...SALE, stake: 400 });
    desk.now += DAY;
    desk.accept("cashOut", SALE);
    const bets = (): number => desk.book.club.table(1)[0]?.bets ?? 0;
    expect(bets()).toBe(1);
    desk.accept("voidSale", VOID);
    expect(bets()).toBe(0);
  });
});

describe("in play", () => {
  const LIVE = match([RESULT], { inPlay: true, delayMs: 5_000 });

  test("a bet that begins to wait is no repeat", () => {
    const desk = inPlay([RESULT], { delayMs: 5_000 });
    expect(desk.apply(command("placeBet", desk.slip(1, 1, 100)))).toMatchObject({
      outcome: { status: "waiting" },
      replayed: false,
    });
  });

  test("a waiting sale shows the stake that is left, or the whole one once the bet is void", () => {
    const desk = withBet(LIVE);
    desk.accept("cashOut", { ...SALE, stake: 400 });
    desk.kickOff();
    const request = command("requestCashOut", { ...SALE, key: "sale" });
    expect(desk.apply(request).outcome).toMatchObject({ waiting: { stake: 600 } });
    desk.accept("voidBet", VOID);
    expect(desk.apply(request).outcome).toMatchObject({ waiting: { stake: 1_000 } });
  });

  test.each([
    ["cashOut", false],
    ["requestCashOut", true],
  ] as const)("a repeated %s is told a price only if it could wait for it", (type, hasPrice) => {
    const desk = withBet(LIVE);
    const sale = { ...SALE, accept: "exact", key: "sale" };
    const first = desk.refusal(type, sale);
    desk.kickOff();
    expect(desk.refusal(type, sale)).toEqual({
      ...first,
      code: "price_changed",
      ...(!hasPrice && { currentPrice: null }),
    });
  });
});

test("an accepted bet is no repeat", () => {
  const desk = withBet();
  expect(desk.apply(command("placeBet", desk.slip(1, 1, 100))).replayed).toBe(false);
});

describe("the owner hears once of their new balance", () => {
  const balances = (events: string[]) => events.filter((event) => event.startsWith("balance"));

  test.each([{}, { odds: 30_000 }])(
    "as a refund before the result, and as an adjustment after it (%o)",
    (more) => {
      const desk = withBet();
      desk.place(1, 1, 1_000);
      expect(balances(told(desk, "voidBet", { ...VOID, ...more }))).toEqual(["balance refund"]);
      desk.record({ state: "final", score: [1, 0] });
      expect(balances(told(desk, "voidBet", { betId: 2, reason, ...more }))).toEqual(["balance adjustment"]);
    },
  );

  test("as an adjustment when a sale is undone", () => {
    const desk = withBet();
    desk.accept("cashOut", SALE);
    expect(balances(told(desk, "voidSale", VOID))).toEqual(["balance adjustment"]);
  });
});

describe("staff can void", () => {
  test("a bet that a start has voided, also in a voided market", () => {
    const desk = withBet();
    start(desk, START);
    desk.accept("voidGame", { gameId: 1, reason });
    expect(desk.accept("voidBet", VOID).changed).toBe(true);
  });

  test("a partly sold bet in a voided market", () => {
    const desk = withBet();
    desk.accept("cashOut", { ...SALE, stake: 400 });
    desk.accept("voidGame", { gameId: 1, reason });
    desk.accept("voidBet", VOID);
    expect(desk.gain()).toBe(0);
  });

  test.each([false, true])("a bet on a non-runner only if it was sold (%s)", (isSold) => {
    const desk = withBet(RACE);
    if (isSold) desk.accept("cashOut", SALE);
    withdraw(desk);
    expect([desk.accept("voidBet", VOID).changed, desk.gain()]).toEqual([isSold, 0]);
  });
});

describe("a corrected start", () => {
  test.each([
    [15, "void"],
    [25, "cashedOut"],
  ])("at %i ms leaves a non-runner's bet that was sold at 20 ms %s", (ms, status) => {
    const desk = withBet(RACE);
    desk.now = START + 20;
    const { price } = desk.accept("cashOut", SALE);
    desk.now = START + 30;
    start(desk, START);
    withdraw(desk);
    start(desk, START + ms);
    expect([desk.bet(1).status, desk.gain()]).toEqual([status, status === "void" ? 0 : price - 1_000]);
  });

  test("restores a bet that version 4 has voided, and a void by time does not", () => {
    const desk = deskWith(match([RESULT]), { version: 4 });
    for (; desk.now < START + 2; desk.now++) desk.place(1, 1, 1_000);
    start(desk, START + 1);
    raise(desk);
    desk.accept("voidBets", { gameId: 1, from: START, until: START + 1, reason });
    checkBook(desk.book);
    expect(desk.bet(2).status).toBe("void");
    start(desk, START + 2);
    expect(desk.bet(2).status).toBe("open");
  });
});

test("odds that are corrected after a half win need force by what the house then loses beyond its margin", () => {
  const desk = withBet(match([market("total", [2, 2], 1.75, 1_000)]));
  desk.record({ state: "final", score: [1, 1] });
  // Half of 10.00 at 3.02 wins 10.10.
  expect(desk.refusal("voidBet", { ...VOID, odds: 30_200 })).toEqual({ code: "margin_exceeded", excess: 10 });
});

test("a cash-out tells its owner what became of the bet", () => {
  expect(told(withBet(), "cashOut", SALE)).toContain("betSettled");
});
