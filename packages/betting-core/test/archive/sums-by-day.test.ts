// @module-tag feature
// The edges of the sums by day, and of the time at which a limit leaves more room.

import { expect, test } from "vitest";
import { DaySums } from "../../src/features/limits/day-sums.ts";
import { mayHoldMoneyOf } from "../../src/features/purses/pending-holds.ts";
import { restoreBook } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { deskWith, reason } from "../contract/desk.ts";
import { ALICE, DAY, HOUR } from "../fixtures.ts";
import { Early, LARGE, timeOn } from "./early-desk.ts";

const STAKE = { deposit: 0, stake: 100, loss: 100 };
const small = () => new Early({ archiveEarly: false }, 0, 2);

function sumsFrom(ledger: number): DaySums {
  const sums = new DaySums(stateOf.get(deskWith().book)!.hasher);
  sums.start = { ledger, at: DAY };
  return sums;
}

test("the digest has the start and every sum, but no row that adds nothing", () => {
  const sums = sumsFrom(1);
  const empty = sums.digest;
  expect(sumsFrom(2).digest).not.toEqual(empty);
  sums.add(1, 1, { deposit: 0, stake: 0, loss: 0 });
  sums.setReturned(1, 1, 2, 0);
  expect(sums.digest).toEqual(empty);
  for (let bet = 0; bet < 2; bet++) sums.add(1, 1, STAKE);
  expect(sums.digest).not.toEqual(empty);
  expect(sums.of(1, 1)?.stake).toBe(200);
});

test("the sums know no stake from before their start, and cover a month 30 days after it", () => {
  const sums = sumsFrom(5);
  sums.add(1, 1, STAKE);
  expect([5, 6].map((row) => sums.returnedOf(1, row))).toEqual([undefined, 0]);
  expect([31 * DAY - 1, 31 * DAY].map((at) => sums.cover(at))).toEqual([false, true]);
});

test.each(["stake", "loss"])(
  "in a large book, today's %s counts until the end of its day next week",
  (kind) => {
    const early = new Early({}, LARGE, 2);
    early.goTo(5, 12);
    early.limit({ [kind]: { week: 1_000 } });
    early.bet(1, 1_000);
    expect(early.moreRoomAt).toBe(timeOn(13));
  },
);

test("a day's win leaves the window before its later loss does", () => {
  const early = new Early({}, LARGE, 2);
  early.bet(1, 10_000);
  early.settle(1);
  early.bet(2, 3_000);
  early.goTo(3);
  early.bet(2, 8_000);
  early.limit({ loss: { week: 12_000 } });
  const told = [6, 8].map((day) => {
    early.goTo(day, 12);
    return [early.room, early.moreRoomAt];
  });
  expect(told).toEqual([
    [10_000, timeOn(11)],
    [1_000, timeOn(9)],
  ]);
});

test("an archived stake still leaves the window after the rule has ended", () => {
  const early = new Early({}, LARGE, 2);
  early.bet(1, 1_000);
  for (const day of [2, 5]) early.goTo(day);
  early.desk.accept("setRules", { archiveEarly: false, reason });
  early.limit({ stake: { week: 1_000 } });
  expect(early.moreRoomAt).toBe(timeOn(9));
});

test("a void stake makes no room when it leaves the window, and exactly the smallest stake is enough", () => {
  const early = small();
  early.desk.accept("setRules", { stakeMin: 1_000, reason });
  early.limit({ stake: { day: 1_000 } });
  early.void(early.bet(1, 1_000));
  early.goTo(1, 5);
  early.bet(1, 1_000);
  expect(early.moreRoomAt).toBe(timeOn(2, 5));
});

test("a looser limit that makes no room is passed over", () => {
  const early = small();
  early.bet(1, 3_000);
  for (const week of [1_000, 2_000]) early.limit({ stake: { week } });
  expect(early.moreRoomAt).toBe(timeOn(8));
});

test("asking about a later time frees nothing now", () => {
  const early = small();
  early.limit({ stake: { day: 1_000 } });
  early.bet(1, 1_000);
  early.desk.now += DAY;
  expect(early.moreRoomAt).toBeUndefined();
  early.desk.now -= DAY;
  expect(early.room).toBe(0);
});

test("a win that is not yet written has already made all the room there is", () => {
  const early = small();
  early.limit({ loss: { day: 1_000 } });
  early.bet(1, 1_000);
  stateOf.get(early.desk.book)!.settlements.pace = () => 0;
  early.settle(1);
  expect([early.room, early.moreRoomAt]).toEqual([1_000, undefined]);
});

test("a game that is voided long after it has closed stays in memory with its refunds", () => {
  const early = new Early({}, LARGE, 2);
  early.bet(1, 1_000);
  early.desk.accept("closeGame", { gameId: 1 });
  early.goTo(5);
  early.desk.accept("voidGame", { gameId: 1 });
  early.abandon(1);
  early.limit({ stake: { month: 1_000 } });
  const seen = [6, 7, 8].map((day) => {
    early.goTo(day);
    return [early.isArchived(1), early.room];
  });
  expect(seen).toEqual([
    [false, 1_000],
    [false, 1_000],
    [true, 1_000],
  ]);
});

test("a void stake in the week does not bring more room sooner than the day's limit does", () => {
  const early = small();
  early.limit({ stake: { day: 1_000, week: 1_500 } });
  early.void(early.bet(1, 1_000));
  early.goTo(3);
  early.bet(1, 1_000);
  expect(early.moreRoomAt).toBe(timeOn(4));
});

test("a restored book finds an account's sums", async () => {
  const early = new Early({}, LARGE, 2);
  early.bet(1, 300);
  for (const day of [2, 5]) early.goTo(day);
  early.limit({ stake: { week: 1_000 } });
  const restored = await restoreBook(early.desk.book.snapshot().encode());
  expect(restored.tightestBetLimit(ALICE, early.desk.now)?.remaining).toBe(700);
});

test("a game stays in memory for two days after the newest hold of anybody who has staked pending money on it", () => {
  const early = new Early({ pendingMoney: true }, 0, 2);
  for (const actor of ["alice", "bob"]) {
    early.desk.accept("cashOut", {
      actor,
      betId: early.desk.place(1, 1, 100_000, actor),
      price: 1,
      accept: "any",
    });
    early.desk.place(2, 1, 1_000, actor);
    early.desk.now += HOUR;
  }
  early.sell(early.bet(1, 1_000), 1.9);
  const state = stateOf.get(early.desk.book)!;
  expect([-1, 0].map((ms) => mayHoldMoneyOf(state, 2, timeOn(3, 2) + ms))).toEqual([true, false]);
  expect(state.pending.followers.get(2)?.size).toBe(2);
});
