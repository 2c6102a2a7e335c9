import { describe, expect, test } from "vitest";
import { betId, checkArchive, minorUnits, unixMillis } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { clubDesk } from "../club/club-desk.ts";
import { type Desk, deskWith, market, match, NO_LIMITS, race, reason, TOTAL } from "../contract/desk.ts";
import { ALICE, START } from "../fixtures.ts";
import { finish, fundedDesk, multiple, payAll, place } from "../multiples/multiples-desk.ts";
import { double, HOMES, restored } from "../positions/positions-desk.ts";
import { refused } from "../rules/edges.ts";

const ANY = { actor: "alice", price: 1, accept: "any" } as const;

/** Alice has 10.00 on "over" at 1.90, which sells for 9.12. */
function withSingle(desk = deskWith(match([TOTAL]))): Desk {
  desk.place(1, 1, 1_000);
  return desk;
}

const sell = (desk: Desk, stake: number) => desk.accept("cashOut", { ...ANY, betId: 1, stake }).price;
const sellMultiple = (desk: Desk, stake: number) =>
  desk.accept("cashOutMultiple", { ...ANY, multipleId: 1, stake });
const money = (desk: Desk) => [desk.gain(), desk.book.account(ALICE)?.openStake];

describe("a part of a single", () => {
  test("sells for its share, and the rest stays open", async () => {
    const desk = withSingle();
    const quote = desk.book.cashOutPrice(betId(1), ALICE, unixMillis(START), undefined, minorUnits(400));
    expect([quote, sell(desk, 400)]).toMatchObject([{ price: 364 }, 364]);
    expect(desk.bet(1)).toMatchObject({
      status: "open",
      stake: 1_000,
      payout: null,
      stakeLeft: 600,
      potentialPayoutLeft: 1_140,
      cashOuts: [{ at: START, stake: 400, price: 364 }],
    });
    expect(money(desk)).toEqual([-636, 600]);
    await restored(desk);
  });

  test.each([
    ["won", { state: "final", score: [3, 0] }, 364 + 1_140],
    ["lost", { state: "final", score: [0, 0] }, 364],
    ["void", { state: "abandoned" }, 364 + 600],
  ] as const)("keeps its price when the rest is %s", (status, facts, payout) => {
    const desk = withSingle();
    sell(desk, 400);
    desk.record(facts, { reason });
    expect([desk.bet(1), money(desk)]).toMatchObject([{ status, payout }, [payout - 1_000, 0]]);
  });

  test("is followed by the rest if a cash-out names no stake", () => {
    const desk = withSingle();
    sell(desk, 400);
    expect(desk.accept("cashOut", { ...ANY, betId: 1 }).price).toBe(547);
    expect([desk.bet(1), money(desk)]).toMatchObject([
      { status: "cashedOut", payout: 911, stakeLeft: 0 },
      [-89, 0],
    ]);
  });

  test("is sold once for one key", () => {
    const desk = withSingle();
    const sale = { ...ANY, betId: 1, stake: 400, key: "k" };
    expect(desk.accept("cashOut", sale)).toEqual(desk.accept("cashOut", sale));
    expect(desk.answer("cashOut", { ...sale, stake: 401 })).toBe("idempotency_conflict");
    expect(desk.bet(1).stakeLeft).toBe(600);
  });

  test("is at most what is left, and the eleventh must be all of that", () => {
    const desk = withSingle();
    const tooMuch = { ...ANY, betId: 1, stake: 1_001, key: "k" };
    for (let count = 0; count < 2; count++)
      expect(desk.refusal("cashOut", tooMuch)).toEqual({ code: "part_not_offered", stakeLeft: 1_000 });
    expect(desk.answer("cashOut", { ...ANY, betId: 1, stake: 1 })).toBe("no_cash_out");
    for (let count = 0; count < 10; count++) sell(desk, 50);
    expect(desk.refusal("cashOut", { ...ANY, betId: 1, stake: 499 })).toEqual({
      code: "part_not_offered",
      stakeLeft: 500,
    });
    expect(sell(desk, 500)).toBe(456);
  });

  test("is not offered before version 5", () => {
    const desk = withSingle(deskWith(match([TOTAL]), { version: 4 }));
    const refusal = { code: "book_version", version: 4, needs: 5 };
    expect(desk.refusal("cashOut", { ...ANY, betId: 1, stake: 400 })).toEqual(refusal);
    expect(desk.book.cashOutPrice(betId(1), ALICE, undefined, undefined, minorUnits(400))).toEqual(refusal);
  });

  test("waits in play, where two that wait cannot sell more than the stake", async () => {
    const desk = deskWith(match([TOTAL], { startsAt: START, inPlay: true, delayMs: 5_000 }));
    desk.answer("placeBet", desk.slip(1, 1, 1_000));
    desk.tick(START + 5_000);
    const sales = ["a", "b", "c"].map((key) => ({ ...ANY, betId: 1, stake: 400, key }));
    expect(sales.map((sale) => desk.answer("requestCashOut", sale))).toEqual(Array(3).fill("waiting"));
    await restored(desk);
    desk.tick(START + 10_000);
    expect(desk.refusal("requestCashOut", sales[2]!)).toEqual({ code: "part_not_offered", stakeLeft: 200 });
    expect(money(desk)).toEqual([2 * 364 - 1_000, 200]);
  });

  test("escapes a later deduction, which the rest bears", () => {
    const desk = withSingle(deskWith(race(4, [market("outright", [3, 4, 4, 5])])));
    const price = sell(desk, 400);
    desk.accept("withdrawRunner", { fixtureId: 1, participant: 3, deduction: 25, reason });
    desk.record({ state: "final", order: [[1], [2], [4]] });
    expect(desk.bet(1).payout).toBe(price + 600 + 900);
  });

  test("is undone by a span over it alone, and leaves its timely bet standing", () => {
    const desk = withSingle();
    for (const stake of [100, 200, 300]) {
      desk.now++;
      sell(desk, stake);
    }
    const span = { gameId: 1, from: START + 2, until: START + 3, reason };
    expect(desk.accept("voidBets", span)).toMatchObject({ voided: 0, sales: 1 });
    expect(desk.bet(1)).toMatchObject({
      status: "open",
      stakeLeft: 600,
      cashOuts: [{ stake: 100 }, { stake: 300 }],
    });
    desk.accept("voidSale", { betId: 1, reason });
    expect([desk.bet(1).cashOuts, money(desk)]).toEqual([undefined, [-1_000, 1_000]]);
  });

  test("does not free the stake limit, which gets only the rest back from a void market", () => {
    const desk = deskWith(match([TOTAL]));
    desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, stake: { day: 1_000 } } });
    sell(withSingle(desk), 400);
    desk.accept("voidGame", { gameId: 1, reason });
    desk.accept("putFixture", match([TOTAL], { ref: "other", participants: ["A", "B"] }));
    expect(desk.refusal("placeBet", desk.slip(2, 1, 601))).toMatchObject({
      code: "limit_reached",
      remaining: 600,
    });
  });

  test("is still known in the archive, and to a correction after it", () => {
    const desk = withSingle(fundedDesk(1, new ArchivingDesk())) as ArchivingDesk;
    const price = sell(desk, 400);
    finish(desk, 1, 1, 0);
    const before = desk.bet(1);
    desk.age(100);
    expect(desk.book.archive.gamesAtRest({ gameId: before.gameId })).toEqual([1]);
    expect(desk.bet(1)).toEqual(before);
    checkArchive(desk.book);
    finish(desk, 1, 0, 1);
    expect([desk.bet(1).payout, desk.gain()]).toEqual([price, price - 1_000]);
  });
});

describe("a part of a multiple", () => {
  test("sells for its share, and frees that share of the fund's reserve", async () => {
    const desk = fundedDesk();
    double(desk);
    const whole = desk.book.multiples.cashOutPrice(1, ALICE) as { price: number };
    sellMultiple(desk, 250);
    const price = Math.floor(whole.price / 4);
    expect(multiple(desk, 1)).toMatchObject({
      status: "open",
      stakeLeft: 750,
      potentialPayoutLeft: 3_000,
      cashOuts: [{ stake: 250, price }],
    });
    expect([desk.book.multiples.totals().reserved, money(desk)]).toEqual([3_000, [price - 1_000, 750]]);
    await restored(desk);
    for (const fixture of [1, 2]) finish(desk, fixture, 1, 0);
    expect([multiple(desk, 1), money(desk)]).toMatchObject([
      { status: "won", payout: price + 3_000 },
      [price + 2_000, 0],
    ]);
  });

  test("is that part of each line of a system", () => {
    const desk = fundedDesk();
    place(desk, 100, [...HOMES, [7, 1]], { folds: [2, 3] });
    sellMultiple(desk, 40);
    expect(money(desk)[1]).toBe(4 * 60);
    const tooMuch = { ...ANY, multipleId: 1, stake: 61, key: "k" };
    for (let count = 0; count < 2; count++)
      expect(desk.refusal("cashOutMultiple", tooMuch)).toEqual({ code: "part_not_offered", stakeLeft: 60 });
  });

  test("is priced again by a corrected leg only if that leg had its result by then", () => {
    const desk = fundedDesk(1);
    desk.accept(
      "putFixture",
      match([TOTAL], { ref: "later", participants: ["A", "B"], startsAt: START + 1e9 }),
    );
    double(desk);
    sellMultiple(desk, 100);
    finish(desk, 1, 1, 0);
    sellMultiple(desk, 100);
    const [first, second] = multiple(desk, 1).cashOuts!;
    expect(second!.price).toBeGreaterThan(first!.price);
    finish(desk, 1, 0, 1);
    expect(multiple(desk, 1)).toMatchObject({
      status: "lost",
      payout: first!.price,
      cashOuts: [first, { price: 0 }],
    });
  });

  test("adds up with the rest in the season's table, also once it is voided", () => {
    const desk = clubDesk();
    place(desk, 100, [...HOMES, [7, 1]], { folds: [2, 3] });
    const result = () => desk.book.club.table(1)[0]?.result;
    sellMultiple(desk, 25);
    for (const fixture of [1, 2, 3]) finish(desk, fixture, 1, 0);
    payAll(desk);
    expect(result()).toBe(multiple(desk, 1).payout! - 4 * 100);
    desk.accept("voidMultipleSale", { multipleId: 1, reason });
    expect([multiple(desk, 1).cashOuts, result()]).toEqual([undefined, multiple(desk, 1).payout! - 4 * 100]);
  });

  test("is refused again in the same words if it is more than the rest", () => {
    const desk = fundedDesk();
    double(desk);
    sellMultiple(desk, 250);
    expect(refused(desk, "cashOutMultiple", { ...ANY, multipleId: 1, stake: 751 })).toEqual({
      code: "part_not_offered",
      stakeLeft: 750,
    });
  });

  test("goes back with the whole cost if an admin voids the multiple", () => {
    const desk = fundedDesk();
    double(desk);
    sellMultiple(desk, 250);
    desk.accept("voidMultiple", { multipleId: 1, reason });
    payAll(desk);
    expect([multiple(desk, 1).cashOuts, money(desk)]).toEqual([undefined, [0, 0]]);
  });
});
