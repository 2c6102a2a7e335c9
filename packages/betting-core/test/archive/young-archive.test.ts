// @module-tag feature
// Limits whose window begins among archived rows.

import { expect, test, vi } from "vitest";
import { DEPOSITS_MAX } from "../../src/kernel/base/money.ts";
import { stakeOfSingle } from "../../src/features/limits/limit-rows.ts";
import { depositLimitReached } from "../../src/features/limits/limits.ts";
import { restoreBook } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { reason } from "../contract/desk.ts";
import { ALICE, DAY, HOUR } from "../fixtures.ts";
import { Early, LARGE, timeOn } from "./early-desk.ts";

/** What an account may deposit in a day once the book is half full. */
const SHARE = DEPOSITS_MAX / 2 / 10_000;

/** Alice's deposit of 5.00 is the newest row of the archive. */
function halfFull() {
  const early = new Early({}, 0, 1);
  const { desk } = early;
  const state = stateOf.get(desk.book)!;
  desk.policy = { rows: 1, ageMs: HOUR };
  desk.now = timeOn(1, 12);
  early.deposit(500);
  early.goTo(2, 6);
  expect(state.archive.floor.ledger).toBe(state.accounts.lastPosting.get(state.accounts.find(ALICE)));
  const deposited = (account: number): number => {
    state.counters.deposits = DEPOSITS_MAX / 2;
    state.files.clear();
    desk.files.isReadable = false;
    return SHARE - depositLimitReached(state, account, SHARE + 1)!.remaining;
  };
  return { desk, state, deposited };
}

test("an archived deposit counts for the daily share without its file", () => {
  const { state, deposited } = halfFull();
  expect(deposited(state.accounts.find(ALICE))).toBe(500);
});

test("the daily share spends no memory on an account whose last day is not archived", () => {
  const { desk, state, deposited } = halfFull();
  const slidingSums = vi.spyOn(state.limitUsage, "used");
  desk.accept("deposit", { actor: "cy", amount: 300 });
  expect(deposited(state.accounts.count)).toBe(300);
  desk.now = state.archive.floor.at + DAY;
  desk.accept("deposit", { actor: "cy", amount: 1 });
  expect(deposited(state.accounts.find(ALICE))).toBe(0);
  expect(slidingSums).not.toHaveBeenCalled();
});

test.each([
  [true, undefined],
  [false, 1_000],
])("with archiveEarly: %s, the refund that is read from an archived game is %s", (archiveEarly, returned) => {
  const early = new Early({ archiveEarly }, 0, 2);
  early.desk.policy = { rows: 1, ageMs: 2 * DAY };
  const bet = early.bet(1, 1_000);
  early.abandon(1);
  for (const day of [2, 5, 8]) early.goTo(day);
  expect(early.isArchived(1)).toBe(true);
  expect(stakeOfSingle(stateOf.get(early.desk.book)!, bet)?.returned).toBe(returned);
  early.limit({ stake: { month: 1_000 } });
  expect(early.room).toBe(1_000);
});

test("the sums by day can find a void bet's stake although the archive has stood still for a month", () => {
  const early = new Early({}, LARGE, 2);
  const bet = early.bet(1, 1_000);
  for (const day of [2, 5]) early.goTo(day);
  early.desk.now = timeOn(40);
  early.void(bet);
  expect(stakeOfSingle(stateOf.get(early.desk.book)!, bet)).toMatchObject({ at: timeOn(1), returned: 1_000 });
});

test("a running book turns to the sums by day once they cover a month, as a restored one does", async () => {
  const early = new Early({ archiveEarly: false }, 0, 2);
  const { desk } = early;
  desk.policy = { rows: 1, ageMs: 2 * DAY };
  for (const day of [2, 5]) early.goTo(day);
  desk.accept("setRules", { archiveEarly: true, reason });
  early.goTo(26, 1);
  early.bet(1, 300);
  for (const day of [27, 30]) early.goTo(day);
  early.limit({ stake: { week: 1_000 } });
  expect(early.room).toBe(700);
  // The stake is over a week old now, but its day still counts.
  desk.now = timeOn(33, 12);
  desk.accept("deposit", { actor: "bob", amount: 1 });
  const restored = await restoreBook(desk.book.snapshot().encode(), { archive: desk.files });
  expect([early.room, restored.tightestBetLimit(ALICE, desk.now)?.remaining]).toEqual([700, 700]);
});
