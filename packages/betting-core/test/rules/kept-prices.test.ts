// @module-tag feature
// A request in play keeps the model's price of its arrival.

import { expect, test } from "vitest";
import { betId, restoreBook, unixMillis, userId } from "../../src/index.ts";
import { type Desk, deskWith, KICK_OFF, prices, reason, RESULT } from "../contract/desk.ts";
import { lead, MODEL, oddsOf, secondHalf } from "../contract/live-desk.ts";
import { DAY } from "../fixtures.ts";
import { FUND, multiple, numberedMatch, orderOf } from "../multiples/multiples-desk.ts";

const [HOME, DRAW] = [1, 2];

/** Matches 1 and 2 are goalless in minute 80, so the draw shortens. Match 3 is tomorrow. Bet 1 is on the home side. */
function playing() {
  const desk = deskWith();
  desk.accept("setRules", { inPlay: {}, risk: {}, reason });
  desk.accept("fundMultiples", { amount: FUND, reason });
  for (const number of [1, 2])
    desk.accept(
      "putFixture",
      numberedMatch(number, [{ type: "1x2", pricing: {} }], { inPlay: true, model: MODEL }),
    );
  desk.accept("putFixture", numberedMatch(3, [RESULT], { startsAt: KICK_OFF + DAY }));
  lead(desk);
  desk.place(1, HOME, 1_000);
  desk.tick(KICK_OFF);
  const report = (more: object, fixtureId = 1): void => {
    desk.accept("setLive", { ...secondHalf([0, 0], [0, 0], { minute: 80, ...more }), fixtureId });
    lead(desk);
  };
  for (const fixtureId of [1, 2]) report({}, fixtureId);
  const { price } = desk.book.cashOutPrice(betId(1), userId("alice"), unixMillis(desk.now)) as {
    price: number;
  };
  const ask = (): string[] => [
    desk.answer("placeBet", desk.slip(1, DRAW, 1_000)),
    desk.answer("requestCashOut", { actor: "alice", betId: 1, price, accept: "exact" }),
    desk.answer(
      "placeMultiple",
      orderOf(desk, 100, [
        [1, DRAW],
        [3, HOME],
      ]),
    ),
  ];
  /** @returns the codes of the refusals */
  const wait = (): string[] => {
    for (let step = 0; step < 8; step++) lead(desk, 10_000);
    return desk
      .tick(desk.now + 10_000)
      .flatMap((event) => ("rejection" in event ? event.rejection.code : []));
  };
  return { desk, price, report, ask, wait };
}

test("a single, a cash-out and a leg get the prices of their arrival, although the clock has moved them", async () => {
  const { desk, price, ask, wait } = playing();
  const { odds } = desk.slip(1, DRAW, 1);
  expect(ask()).toEqual(["waiting", "waiting", "waiting"]);
  expect((await restoreBook(desk.book.snapshot().encode())).digest()).toBe(desk.book.digest());
  expect(wait()).toEqual([]);
  expect(desk.slip(1, DRAW, 1).odds).toBeLessThan(odds);
  expect([desk.bet(2).odds, desk.bet(1).payout, multiple(desk, 1).legs[0]!.odds]).toEqual([
    odds,
    price,
    odds,
  ]);
});

test("odds that have risen meanwhile are not given either, and the customer's own number is never kept", () => {
  const { desk, wait } = playing();
  const { odds } = desk.slip(1, HOME, 1);
  desk.answer("placeBet", desk.slip(1, HOME, 100, { odds: 500_000, accept: "any" }));
  wait();
  expect(desk.slip(1, HOME, 1).odds).toBeGreaterThan(odds);
  expect(desk.bet(2).odds).toBe(odds);
});

test.each([
  ["a goal", { score: [0, 1] }, 3],
  ["a red card", { redCards: [1, 0] }, 3],
  ["a score that expires", { validMs: 60_000 }, 3],
  ["the end of the match", { phase: "ended" }, 3],
  ["a clock that was three minutes behind", { minute: 83 }, 3],
  ["a clock that was three minutes ahead", { minute: 77 }, 3],
  ["a clock that was two minutes behind", { minute: 82 }, 0],
])("after %s (%j), %i of three requests are refused", (_, news, count) => {
  const { report, ask, wait } = playing();
  ask();
  report(news);
  expect(wait()).toEqual(Array.from({ length: count }, () => "betting_closed"));
});

test("a trader's price during the wait is news, so no request keeps the model's", () => {
  const { desk, ask, wait } = playing();
  ask();
  desk.accept("setPrices", { gameId: 1, odds: prices(15, 1.1, 15) });
  expect(wait()).toEqual(["odds_changed", "price_changed", "odds_changed"]);
});

test("a new model during the wait is news too", () => {
  const { desk, ask, wait } = playing();
  ask();
  desk.accept("setModel", { fixtureId: 1, model: { expectedGoals: [0.5, 0.5] } });
  expect(wait()).toEqual(["betting_closed", "betting_closed", "betting_closed"]);
});

test.each<[string, (desk: Desk) => unknown]>([
  [
    "its source admits a lag",
    (desk) =>
      desk.accept("setLive", secondHalf([0, 0], [0, 0], { minute: 80, redCards: [0, 0], lagMs: 90_000 })),
  ],
  ["it goes back to the feed", (desk) => desk.accept("setControl", { fixtureId: 1, by: "feed" })],
])("when a match's wait grows because %s, the prices for the shorter wait are not kept", (_, lengthen) => {
  const { desk, wait } = playing();
  desk.accept("setControl", { fixtureId: 1, by: "hand" });
  lead(desk, 5_000);
  const slip = desk.slip(1, DRAW, 1_000);
  lengthen(desk);
  const first = desk.answer("placeBet", slip);
  lead(desk);
  expect([first, desk.answer("placeBet", slip), ...wait()]).toEqual([
    "waiting",
    "odds_changed",
    "odds_changed",
  ]);
});

test("a leg that was priced for a shorter wait than its slip has keeps no odds", () => {
  const { desk, wait } = playing();
  desk.accept("setControl", { fixtureId: 2, by: "hand" });
  lead(desk, 5_000);
  desk.answer(
    "placeMultiple",
    orderOf(desk, 100, [
      [1, DRAW],
      [2, DRAW],
    ]),
  );
  expect(wait()).toEqual(["odds_changed"]);
});

test("the rest of a stake gets its share of the kept price, once an earlier request has sold a part", () => {
  const { desk, price, wait } = playing();
  for (const part of [{ stake: 500 }, {}])
    desk.answer("requestCashOut", { actor: "alice", betId: 1, price: 1, accept: "any", ...part });
  wait();
  expect(desk.bet(1).payout).toBe(2 * Math.floor(price / 2));
});

test("the offer ends one wait before the half does, and what was asked until then is accepted", () => {
  const { desk, report, wait } = playing();
  report({ minute: 88 });
  desk.answer("placeBet", desk.slip(1, DRAW, 100));
  expect(wait()).toEqual([]);
  expect([desk.bet(2).status, oddsOf(desk, 1)]).toEqual(["open", [null, null, null]]);
});
