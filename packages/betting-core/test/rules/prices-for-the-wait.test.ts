// @module-tag feature
// The moment for which the model prices a match in play, and when a waiting request cannot keep its price.

import { expect, test } from "vitest";
import { BOOK_VERSION } from "../../src/index.ts";
import { type Desk, deskWith, KICK_OFF, match, prices, reason, RESULT } from "../contract/desk.ts";
import { firstHalf, lead, MODEL, oddsOf, secondHalf } from "../contract/live-desk.ts";
import { DAY } from "../fixtures.ts";
import { FUND, numberedMatch, orderOf } from "../multiples/multiples-desk.ts";

const MINUTE = 60_000;
const DRAW = 2;
const goalless = (minute: number, more = {}) =>
  secondHalf([0, 0], [0, 0], { minute, redCards: [0, 0], ...more });

/** Bet 1 is on the draw, from before the start. */
function playing(live = goalless(80), feedLagMs = MINUTE, version: number = BOOK_VERSION): Desk {
  const desk = deskWith(match([{ type: "1x2", pricing: {} }], { inPlay: true, model: MODEL }), { version });
  desk.accept("setRules", { inPlay: { feedLagMs }, reason });
  lead(desk);
  desk.place(1, DRAW, 1_000);
  desk.tick(KICK_OFF);
  desk.accept("setLive", live);
  lead(desk);
  return desk;
}

/** Lets a minute pass. @returns the codes of the refusals */
function wait(desk: Desk): string[] {
  for (let step = 0; step < 5; step++) lead(desk, 10_000);
  return desk.tick(desk.now + 10_000).flatMap((event) => ("rejection" in event ? event.rejection.code : []));
}

test("the prices are those of the minute in which the wait ends, and in version 5 those of the present one", () => {
  const ofMinute82 = oddsOf(playing(goalless(82), MINUTE, 5), 1);
  expect(oddsOf(playing(goalless(80), 2 * MINUTE), 1)).toEqual(ofMinute82);
});

test("in the interval, each outcome has the lower of its prices for now and for a restart at once", () => {
  const interval = goalless(45, { phase: "halfTime" });
  const [now, later] = [interval, goalless(50)].map((live) => oddsOf(playing(live, MINUTE, 5), 1));
  expect(oddsOf(playing(interval, 5 * MINUTE), 1)).toEqual(
    now!.map((odds, at) => Math.min(odds!, later![at]!)),
  );
});

test("version 5 keeps no price, and does not stop for a corrected clock", () => {
  const desk = playing(goalless(80), MINUTE, 5);
  desk.answer("placeBet", desk.slip(1, DRAW, 100));
  desk.accept("setLive", goalless(83));
  expect(wait(desk)).toEqual(["odds_changed"]);
});

test.each([
  [MINUTE, 0],
  [MINUTE + 1, 1],
])(
  "a report with a lag of %i ms after one of a minute makes the model price %i markets anew",
  (lagMs, count) => {
    const desk = playing();
    desk.accept("setLive", goalless(80, { lagMs }));
    expect(lead(desk)).toBe(count);
  },
);

test("a longer wait leaves a trader's prices alone", () => {
  const desk = playing();
  desk.accept("setPrices", { gameId: 1, odds: prices(7, 1.3, 9) });
  desk.accept("setLive", goalless(80, { lagMs: 2 * MINUTE }));
  expect([lead(desk), oddsOf(desk, 1)]).toEqual([0, [7, 1.3, 9]]);
});

test("a cash-out and a leg do not keep prices that were made for a shorter wait", () => {
  const desk = playing(goalless(80), 10_000);
  desk.accept("fundMultiples", { amount: FUND, reason });
  desk.accept("putFixture", numberedMatch(2, [RESULT], { startsAt: KICK_OFF + DAY }));
  desk.accept("setLive", goalless(80, { lagMs: MINUTE }));
  const { id, userId } = desk.bet(1);
  const { price } = desk.book.cashOutPrice(id, userId, desk.book.at) as { price: number };
  desk.answer("requestCashOut", { actor: "alice", betId: 1, price, accept: "exact" });
  desk.answer(
    "placeMultiple",
    orderOf(desk, 100, [
      [1, DRAW],
      [2, 1],
    ]),
  );
  expect(wait(desk)).toEqual(["price_changed", "odds_changed"]);
});

test("a match notes the length of its wait once, however many bets have had it", () => {
  const desk = playing(firstHalf([0, 0]));
  for (const stake of [100, 200]) desk.answer("placeBet", desk.slip(1, DRAW, stake));
  desk.now++;
  desk.accept("setLive", firstHalf([1, 0]));
  expect(desk.book.fixture(1)?.waits).toEqual([{ from: KICK_OFF, ms: MINUTE }]);
});

test("a match forgets its waits once it has taken bets without any", () => {
  const desk = deskWith(match([RESULT], { inPlay: true }));
  desk.accept("setRules", { inPlay: {}, reason });
  desk.kickOff();
  expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("waiting");
  desk.accept("setRules", { inPlay: null, reason });
  desk.place(1, 1, 100);
  desk.now++;
  for (const goals of [0, 1]) desk.accept("setLive", firstHalf([goals, 0]));
  expect(desk.book.fixture(1)?.waits).toBeUndefined();
});

test("the offer ends at the very moment from which a wait would reach the end of the half", () => {
  const isOffered = [2 * MINUTE - 1, 2 * MINUTE].map(
    (lagMs) => oddsOf(playing(goalless(88), lagMs), 1)[1] !== null,
  );
  expect(isOffered).toEqual([true, false]);
});

test("in version 5, the start also suspends odds that follow the stakes", () => {
  const moving = { type: "bothScore", pricing: { strategy: "lmsr", prior: [5_000, 5_000] } };
  const desk = deskWith(match([moving], { inPlay: true }), { version: 5 });
  desk.tick(KICK_OFF);
  expect(desk.statuses()).toEqual(["suspended"]);
});

test("a customer with 20 waiting bets can still bet where nothing waits", () => {
  const desk = playing();
  desk.accept("putFixture", numberedMatch(2, [RESULT], { startsAt: KICK_OFF + DAY }));
  const bet = (game: number): string => desk.answer("placeBet", desk.slip(game, DRAW, 100));
  for (let waiting = 0; waiting < 20; waiting++) bet(1);
  expect([1, 2].map(bet)).toEqual(["too_many_waiting", "accepted"]);
});

test("a waiting bet is refused if its owner's largest stake falls below it meanwhile", () => {
  const desk = playing();
  desk.answer("placeBet", desk.slip(1, DRAW, 10_000));
  desk.accept("setRules", { shareBp: 1, reason });
  expect(wait(desk)).toEqual(["stake_above_cap"]);
});

test("the offer lasts through the whole interval", () => {
  const desk = playing(goalless(45, { phase: "halfTime" }), 5 * MINUTE);
  for (let minute = 0; minute < 14; minute++) {
    desk.accept("setLive", goalless(45, { phase: "halfTime" }));
    lead(desk, MINUTE);
  }
  expect(oddsOf(desk, 1)).not.toContain(null);
});

test("a match shows a wait only once a goal has been reported after it began", () => {
  const desk = playing(firstHalf([0, 0]));
  desk.accept("setLive", firstHalf([1, 0]));
  desk.accept("setPrices", { gameId: 1, odds: prices(1.3, 5, 9) });
  expect(desk.answer("placeBet", desk.slip(1, DRAW, 100))).toBe("waiting");
  expect(desk.book.fixture(1)?.waits).toBeUndefined();
  desk.now++;
  desk.accept("setLive", firstHalf([2, 0]));
  expect(desk.book.fixture(1)?.waits).toHaveLength(1);
});

test("a bet from the interval outlasts the start of the second half", () => {
  const desk = playing(goalless(45, { phase: "halfTime", validMs: 10 * MINUTE }));
  lead(desk, 5 * MINUTE);
  const answer = desk.answer("placeBet", desk.slip(1, DRAW, 100));
  desk.accept("setLive", goalless(45));
  expect([answer, ...wait(desk)]).toEqual(["waiting"]);
});
