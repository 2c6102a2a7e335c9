// @module-tag feature
// Money that is both frozen and held for another reason.

import { expect, test } from "vitest";
import { GAINS_MAX } from "../../src/features/purses/older-gain-rules/unapproved-gains.ts";
import type { FailedWork } from "../../src/index.ts";
import { command } from "../contract/desk.ts";
import { place } from "../multiples/multiples-desk.ts";
import { PENDING, Purse } from "../purses/purse-desk.ts";
import { Reviewed } from "../purses/review-desk.ts";
import { freeze } from "./freeze.ts";
import { entryAfter } from "./played-log.ts";

test.each([
  ["nothing more if it is frozen itself", 6, { kind: "multiple", id: 1 }, () => 0],
  ["its price again if it is frozen in version 5", 5, { kind: "multiple", id: 1 }, (price: number) => price],
  ["all that another frozen match has paid", 6, { kind: "match", id: 3 }, () => 1_900],
])("besides a multiple's pending cash-out, the book keeps %s", (_, version, work, kept) => {
  const purse = new Purse(PENDING, version);
  purse.deposit(10_000);
  purse.bet(3, 1_000);
  purse.settle(3);
  const multipleId = place(purse.desk, 1_000, [
    [1, 1],
    [2, 1],
  ]);
  const { balance } = purse.account;
  purse.desk.accept("cashOutMultiple", { actor: "alice", multipleId, price: 1, accept: "any" });
  const before = purse.free;
  const { book, now } = purse.desk;
  book.setAside(
    command("expire", { actor: "system" }),
    { ...entryAfter(book, now), version },
    work as FailedWork,
  );
  expect(before - purse.free).toBe(kept(purse.account.balance - balance));
});

test("a frozen win that waits for approval is held back once", () => {
  const purse = new Reviewed();
  purse.desk.accept("watchGains", { needsApproval: true, feedAccounts: [] });
  purse.rig(1, 100_000);
  const before = purse.free;
  purse.settle(1);
  expect(purse.waiting).toBeGreaterThan(0);
  freeze(purse.desk, { kind: "match", id: 1 });
  expect(purse.free).toBe(before);
});

test("a frozen win that needs no approval is held back on top of a pending cash-out", () => {
  const purse = new Reviewed();
  purse.desk.accept("watchGains", { needsApproval: true, feedAccounts: [] });
  purse.rig(1, 100);
  purse.settle(1);
  purse.sell(purse.bet(2, 10_000), 1.9);
  const before = purse.free;
  freeze(purse.desk, { kind: "match", id: 1 });
  expect([purse.waiting, before - purse.free]).toEqual([0, 600]);
});

test("a win that was joined to a frozen one frees none of the frozen money", () => {
  const purse = new Reviewed({}, GAINS_MAX + 1);
  purse.desk.accept("watchGains", { needsApproval: true, feedAccounts: [] });
  for (let game = 1; game <= GAINS_MAX + 1; game++) {
    purse.rig(game, 100_000);
    purse.settle(game);
  }
  const before = purse.free;
  freeze(purse.desk, { kind: "match", id: 2 });
  expect(before - purse.free).toBe(600_000);
});
