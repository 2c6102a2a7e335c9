// @module-tag feature
// Customers' limits in a book that archives early. The desk fails if `apply` reads a file.

import { expect, test } from "vitest";
import { restoreBook } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { reason } from "../contract/desk.ts";
import { ALICE, DAY, HOUR } from "../fixtures.ts";
import { orderOf, payAll } from "../multiples/multiples-desk.ts";
import { Dice } from "../properties/replicas/dice.ts";
import { budget } from "../support/budget.ts";
import { Early, LARGE, timeOn } from "./early-desk.ts";
import { checkUsage } from "./naive-usage.ts";

test("a new limit counts archived stakes and deposits, until the end of the day on its edge", () => {
  const early = new Early();
  const { desk } = early;
  early.goTo(1, 12);
  early.bet(1, 3_000);
  early.deposit(3_000);
  early.goTo(2, 1);
  early.goTo(5);
  early.limit({ stake: { week: 5_000 }, deposit: { week: 5_000 } });
  expect(early.moreRoomAt).toBe(timeOn(9));
  const answers = () => [
    desk.answer("placeBet", desk.slip(2, 1, 2_001)),
    desk.answer("deposit", { actor: "alice", amount: 2_001 }),
  ];
  early.goTo(9, 0, -1);
  expect([early.room, ...answers()]).toEqual([2_000, "limit_reached", "limit_reached"]);
  early.goTo(9);
  expect(answers()).toEqual(["accepted", "accepted"]);
});

test("a limit counts the archived stakes of an account that is linked later", () => {
  const early = new Early({ linkAccounts: true });
  early.bet(1, 3_000);
  early.goTo(5);
  early.limit({ stake: { week: 5_000 } });
  early.desk.accept("linkAccounts", { userId: "alice", otherId: "bob", by: "staff", reason });
  const remaining = 2_000 - 100 * LARGE;
  expect(early.desk.refusal("placeBet", early.desk.slip(2, 1, remaining + 1))).toMatchObject({ remaining });
  expect(early.moreRoomAt).toBe(timeOn(9));
});

test("after the rule has ended, the time that is told follows the rows that stay in memory", () => {
  const early = new Early();
  early.goTo(5, 12);
  early.desk.accept("setRules", { archiveEarly: false, reason });
  early.limit({ stake: { week: 1_000 } });
  early.bet(1, 1_000);
  expect(early.moreRoomAt).toBe(timeOn(12, 12));
  early.goTo(12, 12);
  expect(early.room).toBe(1_000);
});

test("a win outside the window does not hide a loss of the same day", () => {
  const early = new Early();
  early.goTo(1, 9);
  early.bet(1, 10_000);
  early.settle(1);
  early.goTo(1, 15);
  early.bet(2, 3_000);
  early.limit({ loss: { week: 5_000 } });
  early.goTo(7);
  expect(early.room).toBe(5_000);
  early.goTo(8, 12);
  expect(early.room).toBe(2_000);
});

test("an archived stake stops counting when it is void, and counts again after a correction", () => {
  const early = new Early();
  early.limit({ stake: { month: 5_000 } });
  early.bet(1, 3_000);
  early.desk.accept("closeGame", { gameId: 1 });
  const rooms = [];
  for (let day = 4; day < 14; day++) {
    if (day === 5) early.abandon(1);
    if (day === 10) early.desk.accept("resettleGame", { gameId: 1, winner: "opt2", voided: true, reason });
    early.goTo(day);
    rooms.push(early.room! / 1_000);
  }
  expect(rooms).toEqual([2, 5, 5, 5, 5, 5, 2, 2, 2, 2]);
});

test("the sums outlast the rule, and go after 31 days", () => {
  const early = new Early();
  early.bet(1, 3_000);
  early.goTo(2);
  early.goTo(5);
  early.desk.accept("setRules", { archiveEarly: false, reason });
  early.limit({ stake: { month: 5_000 } });
  early.goTo(30);
  expect(early.desk.refusal("placeBet", early.desk.slip(1, 1, 2_001))).toMatchObject({ remaining: 2_000 });
  const sums = () => stateOf.get(early.desk.book)!.daySums.of(timeOn(1) / DAY, 1);
  expect(sums()?.stake).toBe(3_000);
  early.goTo(36);
  expect(sums()).toBeUndefined();
});

test("rows that were archived early before the rule still count", () => {
  const early = new Early({ archiveEarly: false });
  early.desk.policy = { rows: 1, ageMs: 2 * DAY };
  early.bet(1, 3_000);
  early.goTo(5);
  early.desk.accept("setRules", { archiveEarly: true, reason });
  early.bet(1, 500);
  early.limit({ stake: { month: 5_000 } });
  const rooms = [10, 32].map((day) => {
    early.goTo(day);
    return early.room;
  });
  expect(rooms).toEqual([1_500, 4_500]);
});

test("more room means the smallest stake at least, and can come from a looser limit", () => {
  const early = new Early({ archiveEarly: false }, 0);
  expect(early.moreRoomAt).toBeUndefined();
  early.limit({ stake: { week: 1_000 } });
  expect(early.moreRoomAt).toBeUndefined();
  early.bet(1, 100);
  early.goTo(1, 5);
  early.bet(1, 900);
  expect(early.moreRoomAt).toBe(timeOn(8));
  early.desk.accept("setRules", { stakeMin: 101, reason });
  expect(early.moreRoomAt).toBe(timeOn(8, 5));
  early.limit({});
  expect(early.moreRoomAt).toBe(timeOn(2, 5));
});

const GAMES = 12;

function move(early: Early, dice: Dice): void {
  const { desk } = early;
  const [gameId, stake] = [dice.between(1, GAMES - 1), 100 * dice.between(1, 30)];
  const [betId, winner] = [LARGE + dice.between(1, 12), dice.pick(["opt1", "opt2"])];
  const forced = { reason, force: true };
  dice.weighted<() => unknown>([
    [8, () => desk.answer("placeBet", desk.slip(gameId, 1, stake))],
    [
      3,
      () =>
        desk.answer(
          "placeMultiple",
          orderOf(desk, stake, [
            [gameId, 1],
            [gameId + 1, 1],
          ]),
        ),
    ],
    [2, () => desk.answer("deposit", { actor: "alice", amount: stake })],
    [2, () => desk.answer("cashOut", { actor: "alice", betId, stake: 100, price: 1, accept: "any" })],
    [2, () => [desk.answer("closeGame", { gameId }), desk.answer("settleGame", { gameId, winner })]],
    [1, () => desk.answer("closeGame", { gameId })],
    [3, () => early.abandon(gameId)],
    [4, () => desk.answer("resettleGame", { gameId, winner, voided: true, reason })],
    [2, () => desk.answer("voidBet", { betId, ...forced, ...dice.sometimes(40, { odds: 15_000 }) })],
    [1, () => desk.answer("voidMultiple", { multipleId: dice.between(1, 4), ...forced })],
  ])();
}

test("random months count as the naive sum does, and more room comes at the very time that was told", async () => {
  let told = 0;
  for (let seed = 1; seed <= budget(20, 1_000, 2); seed++) {
    const dice = new Dice(seed);
    const early = new Early({}, LARGE, GAMES);
    const { desk } = early;
    const waitUntil = (at: number): void => {
      while (desk.now < at) early.goTo(0, 0, Math.min(at, desk.now + DAY) - timeOn(0));
    };
    desk.policy = { rows: 1, ageMs: 2 * DAY };
    if (seed % 2 === 0) stateOf.get(desk.book)!.settlements.pace = () => 1;
    early.goTo(4);
    for (let step = 0; step < 60; step++) {
      if (step === 30)
        early.limit({ [dice.pick(["stake", "loss"])]: { day: 5_000, week: 6_000, month: 15_000 } });
      if (step === 45 && seed % 4 === 1) {
        desk.accept("setRules", { archiveEarly: false, reason });
        desk.policy = { rows: 1 };
      }
      waitUntil(desk.now + dice.pick([0, 0, 0, 1, HOUR, 7 * HOUR, DAY, 3 * DAY]));
      move(early, dice);
      checkUsage(desk.book, ALICE);
      if (step % 10 !== 9) continue;
      payAll(desk);
      const { room, moreRoomAt } = early;
      if (moreRoomAt === undefined) continue;
      told++;
      waitUntil(moreRoomAt - 1);
      expect(early.room, `seed ${seed}`).toBeLessThanOrEqual(room!);
      waitUntil(moreRoomAt);
      expect(early.room, `seed ${seed}`).toBeGreaterThan(room!);
    }
    const restored = await restoreBook(desk.book.snapshot().encode());
    expect(restored.tightestBetLimit(ALICE, desk.now)?.remaining).toBe(early.room);
  }
  expect(told).toBeGreaterThan(0);
});
