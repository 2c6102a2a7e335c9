// @module-tag feature
// Which gains the rule `reviewGains` counts, and how it lists them.

import { describe, expect, test } from "vitest";
import { GAINS_MAX } from "../../src/features/purses/older-gain-rules/unapproved-gains.ts";
import type { CommandType } from "../../src/index.ts";
import { KICK_OFF, match, prices, reason, TOTAL } from "../contract/desk.ts";
import { firstHalf, lead, MODEL } from "../contract/live-desk.ts";
import { ALICE } from "../fixtures.ts";
import { place } from "../multiples/multiples-desk.ts";
import { alice } from "../rules/edges.ts";
import { sell } from "../sales/sales-desk.ts";
import { Reviewed, WIN } from "./review-desk.ts";

const TWO_ADMINS = { needsApproval: true, feedAccounts: [] };
const AT_ANY_PRICE = { ...alice, price: 1, accept: "any" };

describe("a cash-out", () => {
  test.each([true, false])("at moved odds waits for an admin (pendingMoney: %s)", (pendingMoney) => {
    const purse = new Reviewed({ pendingMoney });
    const gain = purse.sell(purse.rig(1), 1.22) - 10_000;
    purse.settle(1);
    const { balance } = purse.account;
    expect([purse.waiting, purse.withdraw(balance - gain + 1)]).toEqual([gain, "insufficient_balance"]);
    purse.approve();
    expect(purse.withdraw(balance)).toBe("accepted");
  });

  test("at a gain counts with two admins, unlike one at a loss and an ordinary win", () => {
    const purse = new Reviewed({ pendingMoney: false });
    purse.desk.accept("watchGains", TWO_ADMINS);
    const gain = purse.gainLittle(1);
    purse.sell(purse.bet(2, 1_000), 2);
    purse.bet(3, 1_000);
    purse.settle(3);
    expect(purse.gains).toMatchObject([{ betId: 1, gain }]);
  });

  test("of a multiple does not count if no price of its open legs has changed", () => {
    const purse = new Reviewed();
    const multipleId = place(
      purse.desk,
      1_000,
      [1, 2].map((game) => [game, 1] as const),
    );
    purse.move(1, 1.8);
    purse.settle(1);
    purse.desk.accept("cashOutMultiple", { ...AT_ANY_PRICE, multipleId });
    expect(purse.gains).toEqual([]);
  });

  test.each([
    ["the model", -1, 1],
    ["the model", 0, 0],
    ["a trader", 0, 1],
  ])("at the prices of %s, %i ms after the start, counts %i times", (by, after, count) => {
    const purse = new Reviewed({}, 0);
    const { desk } = purse;
    desk.accept("putFixture", match([{ type: "1x2", pricing: {} }], { model: MODEL, inPlay: true }));
    lead(desk);
    const bet = purse.bet(1, 1_000);
    desk.tick(KICK_OFF + after - 5_001);
    desk.accept("setLive", firstHalf([1, 0]));
    lead(desk, 1);
    if (by === "a trader") desk.accept("setPrices", { gameId: 1, odds: prices(1.3, 5, 10) });
    expect(desk.answer("requestCashOut", { ...AT_ANY_PRICE, betId: bet })).toBe("waiting");
    desk.tick(KICK_OFF + after);
    expect(desk.bet(bet).payout).toBeGreaterThan(1_000);
    expect(purse.gains).toHaveLength(count);
  });

  test("of a part keeps its gain when the rest is sold at a loss, or loses after a correction", () => {
    const purse = new Reviewed();
    const part = { ...AT_ANY_PRICE, betId: purse.rig(1, 60_000), stake: 20_000 };
    const { price } = purse.desk.accept("cashOut", part);
    purse.move(1, 10);
    purse.desk.accept("cashOut", part);
    purse.settle(1);
    purse.correct(1, "opt2");
    expect(purse.gains).toMatchObject([{ cashOuts: 1, gain: price - 20_000 }]);
  });
});

describe("a win that waits", () => {
  test("holds no cash-out that was approved before it", () => {
    const purse = new Reviewed();
    purse.rig(2);
    purse.sell(purse.rig(1), 1.22);
    purse.approve();
    for (const game of [1, 2]) purse.settle(game);
    expect(purse.account.pending?.amount).toBe(WIN);
  });

  test("is held besides pending money that has gone into another bet", () => {
    const purse = new Reviewed();
    purse.rig(1);
    const price = purse.sell(purse.bet(2, 10_000), 1.9);
    purse.bet(3, 1_000);
    purse.settle(1);
    expect(purse.account.pending?.amount).toBe(WIN + price - 1_000);
  });

  test("holds no smaller win that was allowed", () => {
    const purse = new Reviewed();
    purse.rig(3, 1_000);
    const price = purse.sell(purse.bet(2, 20_000), 1.9);
    purse.rig(1);
    for (const game of [3, 1]) purse.settle(game);
    expect(purse.account.pending?.amount).toBe(WIN + price);
  });

  test("is not freed by the void of an approved one", () => {
    const purse = new Reviewed();
    purse.rig(1);
    const approved = purse.rig(2);
    purse.settle(2);
    purse.approve();
    purse.settle(1);
    purse.void(approved);
    expect(purse.waiting).toBe(WIN);
  });
});

describe("a full list of gains", () => {
  function fill(purse: Reviewed, count: number, odds = 1.65): void {
    const bets = Array.from({ length: count }, () => purse.bet(3, 10_000));
    purse.move(3, odds);
    for (const bet of bets) sell(purse.desk, bet);
  }

  test("joins the gains that do not wait first", () => {
    const purse = new Reviewed();
    purse.setDefaultLimit(500);
    fill(purse, GAINS_MAX - 1);
    purse.setDefaultLimit(200_000);
    for (const game of [1, 2]) purse.gainLittle(game);
    expect(purse.gains.at(-1)).toMatchObject({ cashOuts: 2, waits: false });
  });

  test.each<[string, (purse: Reviewed) => unknown, number]>([
    ["a win with a cash-out", (purse) => purse.rig(1), 1.22],
    ["an ordinary gain with a streak", (purse) => purse.gainLittle(1), 1.65],
    ["moved odds with a streak", (purse) => purse.sell(purse.rig(1), 1.9), 1.65],
  ])("never joins %s", (_, begin, odds) => {
    const purse = new Reviewed();
    purse.setDefaultLimit(100);
    begin(purse);
    purse.settle(1);
    fill(purse, GAINS_MAX, odds);
    expect(purse.gains.slice(0, 2)).toMatchObject([{ betId: 1 }, { betId: 3, cashOuts: 2 }]);
  });

  test.each([16, 17])("names up to 16 people behind a joined gain (%i)", (people) => {
    const purse = new Reviewed();
    for (let count = 1; count < people; count++)
      purse.desk.accept("setPrices", {
        actor: `trader-${count}`,
        gameId: 1 + (count % 2),
        odds: prices(1.9, 1.9),
      });
    for (const game of [1, 2]) purse.gainLittle(game);
    fill(purse, GAINS_MAX - 1);
    expect(purse.gains[0]!.pricedBy?.length).toBe(people === 16 ? 16 : undefined);
  });

  test("names nobody if anybody may have priced a part", () => {
    const purse = new Reviewed();
    for (const game of [1, purse.offer(1.9, 1.9)]) purse.gainLittle(game);
    fill(purse, GAINS_MAX);
    expect([purse.gains[0]?.cashOuts, purse.gains[0]?.pricedBy]).toEqual([3, undefined]);
  });

  test("gives up the gain of a voided cash-out only if it has counted that", () => {
    const purse = new Reviewed({ reviewGains: undefined });
    const { desk } = purse;
    desk.accept("watchGains", TWO_ADMINS);
    const gain = purse.sell(purse.bet(1, 10_000), 1.22) - 10_000;
    fill(purse, GAINS_MAX, 1.22);
    desk.accept("setRules", { pendingMoney: false, reason });
    const uncounted = purse.bet(2, 10_000);
    purse.sell(uncounted, 1.65);
    desk.accept("setRules", { reviewGains: true, reason });
    for (const betId of [uncounted, 1]) desk.accept("voidSale", { betId, reason });
    expect(desk.book.gains.unapproved().allowed).toBe(GAINS_MAX * gain);
  });
});

test("an approval is of unusual gains once it reaches the first of them", () => {
  const purse = new Reviewed();
  const { gains } = purse.desk.book;
  purse.gainLittle(1);
  purse.sell(purse.rig(2), 1.9);
  const { upTo } = gains.unapproved().customers[0]!;
  expect([upTo - 1, upTo].map((index) => gains.hasUnusual([ALICE], index))).toEqual([false, true]);
});

test("customers are listed by what waits, and then by the age of their newest gain", () => {
  const purse = new Reviewed({ welcome: { amount: 100_000, stakeFirst: false } });
  const { desk } = purse;
  purse.move(1, 6);
  const stakes = [
    ["ann", 100],
    ["bob", 100],
    ["ann", 100],
    ["cyd", 20_000],
    ["dan", 30_000],
  ] as const;
  const bets = stakes.map(([actor, stake]) => ({ actor, id: desk.place(1, 1, stake, actor) }));
  purse.move(1, 1.9);
  for (const { id, actor } of bets) sell(desk, id, actor);
  expect(desk.book.gains.unapproved().customers.map(({ userId }) => userId)).toEqual([
    "dan",
    "cyd",
    "bob",
    "ann",
  ]);
});

describe("the people behind a gain", () => {
  const IN_PLAY = match([TOTAL], { inPlay: true });
  type Step = [actor: string, CommandType, object];

  test.each<[string, Step[], string[]]>([
    [
      "include whoever imports a change",
      [["tina", "putFixture", { ...IN_PLAY, startsAt: KICK_OFF - 1 }]],
      ["tina"],
    ],
    [
      "include whoever renews a live score",
      [
        ["admin", "setLive", firstHalf([0, 0])],
        ["tina", "setLive", firstHalf([0, 0])],
      ],
      ["tina"],
    ],
    ["do not include whoever takes back no score", [["tina", "setLive", { fixtureId: 1 }]], []],
    ["do not include the book itself", [["system", "setPrices", { gameId: 1, odds: prices(2, 1.8) }]], []],
  ])("%s", (_, steps, others) => {
    const purse = new Reviewed({}, 0);
    purse.desk.accept("putFixture", IN_PLAY);
    purse.rig(1, 100);
    purse.desk.now++;
    for (const [actor, type, fields] of steps) purse.desk.accept(type, { actor, ...fields });
    purse.desk.record({ state: "final", score: [3, 0] }, { actor: "referee" });
    expect(purse.gains).toMatchObject([{ pricedBy: ["admin", ...others] }]);
  });

  test("do not include whoever has recorded the result", () => {
    const purse = new Reviewed({}, 0);
    purse.desk.accept("putFixture", IN_PLAY);
    purse.rig(1, 100);
    purse.desk.record({ state: "final", score: [0, 0] }, { actor: "referee" });
    purse.desk.record({ state: "final", score: [3, 0] }, { reason });
    expect(purse.gains).toMatchObject([{ pricedBy: ["admin"] }]);
  });

  test("are unknown in a match from before the rules", () => {
    const purse = new Reviewed({ pendingMoney: false, reviewGains: false });
    purse.desk.accept("setRules", { reviewGains: true, reason });
    purse.gainLittle(1);
    expect(purse.gains.map(({ pricedBy }) => pricedBy)).toEqual([undefined]);
  });
});
