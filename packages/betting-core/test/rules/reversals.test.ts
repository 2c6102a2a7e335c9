// @module-tag feature
// Goals and red cards that are taken back.

import { expect, test } from "vitest";
import { stateOf } from "../../src/all-features/state-of.ts";
import { unixMillis, userId } from "../../src/index.ts";
import { deskWith, KICK_OFF, match, prices, reason, RESULT } from "../contract/desk.ts";
import { firstHalf } from "../contract/live-desk.ts";

const [MINUTE, WAIT] = [60_000, 5_000];

function playing(config = {}) {
  const desk = deskWith(match([RESULT], { inPlay: true, delayMs: WAIT }), config);
  desk.tick(KICK_OFF);
  const wait = (answer: string) => {
    expect(answer).toBe("waiting");
    desk.tick(desk.now + WAIT);
  };
  const bet = (outcome: number) => wait(desk.answer("placeBet", desk.slip(1, outcome, 100)));
  const sell = () =>
    wait(desk.answer("requestCashOut", { actor: "alice", betId: 1, price: 1, accept: "any" }));
  /** Reports a state, takes one bet at it, and waits. Returns the first millisecond of that state. */
  const play = (score: [number, number], more = {}, ms = MINUTE) => {
    desk.accept("setLive", firstHalf(score, more));
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 3.5, 4) });
    const from = ++desk.now;
    bet(1);
    desk.now = from + ms - 1;
    return from;
  };
  const listed = (withReversals = true) =>
    desk.book.inbox.lateBets(unixMillis(desk.now), 9, true, withReversals);
  /** Lets each item stand, and returns their spans. */
  const passAll = () => {
    const spans = [];
    for (let [item] = listed(); item; [item] = listed()) {
      spans.push([item.reversal, item.from, item.until]);
      desk.accept("passLateBets", { fixtureId: 1, until: item.until });
    }
    return spans;
  };
  play([0, 0]);
  return { desk, bet, sell, play, listed, passAll };
}

test("bets on either side and cash-outs at a cancelled goal stand until one void takes them all", () => {
  const { desk, bet, sell, play, listed } = playing();
  const from = play([1, 0]);
  bet(3);
  sell();
  const until = play([0, 0]);
  expect(listed()).toEqual([
    { fixtureId: 1, side: 1, reversal: "takenBack", from, until, count: 3, favoured: [] },
  ]);
  expect([listed(false), desk.book.inbox.lateBets(unixMillis(desk.now), 9)]).toEqual([[], []]);
  expect(desk.book.fixture(1)).not.toHaveProperty("reversals");
  desk.accept("voidFixtureBets", { fixtureId: 1, from, until, reason, inSlices: true });
  expect([1, 2, 3, 4].map((id) => desk.bet(id).status)).toEqual(["open", "void", "void", "open"]);
  expect(listed()).toEqual([]);
});

test("a red card is taken back by a lower count, and not by a report without one", () => {
  const { play, listed } = playing();
  const from = play([0, 0], { redCards: [0, 1] });
  play([0, 0]);
  expect(listed()).toEqual([]);
  const until = play([0, 0], { redCards: [0, 0] });
  play([0, 1], { redCards: [1, 0] });
  expect(listed()).toMatchObject([{ side: 2, redCard: true, reversal: "takenBack", from, until }]);
});

test("a withdrawn live score takes its goals back", () => {
  const { desk, play, listed } = playing();
  const from = play([0, 1]);
  desk.accept("setLive", { fixtureId: 1 });
  expect(listed()).toMatchObject([{ side: 2, from, until: desk.now + 1 }]);
});

test.each([
  [5 * MINUTE, undefined, true],
  [5 * MINUTE + 1, undefined, false],
  [9 * MINUTE, { minute: 11 }, true],
  [MINUTE, { minute: 12 }, false],
  [9 * MINUTE, { fellAt: KICK_OFF + 2 * MINUTE - 1 }, true],
  [MINUTE, { fellAt: KICK_OFF + 2 * MINUTE }, false],
])("a goal %i ms after the reversal, timed %j, is its return: %s", (ms, time, isReturn) => {
  const { play, passAll } = playing();
  const [goal, gone, back] = [
    play([1, 0]),
    play([0, 0], {}, ms),
    play([1, 0], time && { goalTimes: [{ side: 1, ...time }] }),
  ];
  expect(passAll().filter(([reversal]) => reversal)).toEqual([
    isReturn ? ["returned", gone, back] : ["takenBack", goal, gone],
  ]);
});

test.each([MINUTE, 9 * MINUTE])(
  "a goal that is taken back twice, %i ms apart, lists both spans and not the gap",
  (ms) => {
    const { play, passAll } = playing();
    play([1, 0]);
    const times = [play([2, 0]), play([1, 0], {}, ms), play([2, 0]), play([1, 0])];
    expect(passAll()).toEqual([
      ["takenBack", ...times.slice(0, 2)],
      ["takenBack", ...times.slice(2)],
    ]);
  },
);

test("when one of two goals returns, the other stays taken back", () => {
  const { play, passAll } = playing();
  const [, second, gone, back] = [play([1, 0]), play([2, 0]), play([0, 0]), play([1, 0])];
  expect(passAll()).toEqual([
    ["takenBack", second, gone],
    ["returned", gone, back],
  ]);
});

test("a feed that never settles leaves a bounded record", () => {
  const { desk } = playing();
  for (let flip = 1; flip <= 40; flip++) desk.accept("setLive", firstHalf([(flip % 2) * 40, 0]));
  const { reversals } = stateOf.get(desk.book)!.fixtures.get(1)!;
  expect(reversals).toHaveLength(32);
  for (let flip = 1; flip <= 40; flip++) desk.accept("setLive", firstHalf([0, flip % 2]));
  expect(stateOf.get(desk.book)!.fixtures.get(1)!.reversals!.at(-1)!.flips).toHaveLength(32);
});

test("a cash-out at the false score stays pending after the result, until staff have decided", () => {
  const { desk, sell, play, passAll } = playing({
    rules: { pendingMoney: true, welcome: { amount: 10_000, stakeFirst: false } },
  });
  play([1, 0]);
  sell();
  desk.now += MINUTE;
  desk.accept("setLive", firstHalf([0, 0]));
  desk.record({ state: "final", score: [0, 0] });
  desk.tick(desk.now + 600 * MINUTE);
  const pending = () => desk.book.account(userId("alice"), unixMillis(desk.now))!.pending?.amount;
  expect(pending()).toBeGreaterThan(0);
  passAll();
  expect(pending()).toBeUndefined();
});

test("version 7 records no reversal, and takes no slices", () => {
  const { desk, play, listed } = playing({ version: 7 });
  const [from, until] = [play([1, 0]), play([0, 0])];
  expect(listed()).toEqual([]);
  expect(desk.answer("voidFixtureBets", { fixtureId: 1, from, until, reason, inSlices: true })).toBe(
    "book_version",
  );
});

test("a goal returns only as the same goal of the same side, and a report without cards changes none", () => {
  const { desk, play } = playing();
  const flipCounts = () =>
    stateOf
      .get(desk.book)!
      .fixtures.get(1)!
      .reversals?.map(({ flips }) => flips.length);
  play([1, 0], { redCards: [1, 0] });
  const since = play([1, 1]) - 1 - MINUTE;
  expect(flipCounts()).toBeUndefined();
  play([0, 1]);
  expect(stateOf.get(desk.book)!.fixtures.get(1)!.reversals).toMatchObject([
    { flips: [since, since + 2 * MINUTE] },
  ]);
  play([2, 2]);
  expect(flipCounts()).toEqual([3]);
});
