// @module-tag feature
// What leaves memory early, and what must not. The desk fails if `apply` reads a file.

import { expect, test } from "vitest";
import { atOnce } from "../../src/features/positions/steps.ts";
import { checkBook } from "../../src/index.ts";
import { command, reason } from "../contract/desk.ts";
import { ALICE, DAY, HOUR } from "../fixtures.ts";
import { market } from "../contract/desk.ts";
import { type Choice, multiple, numberedMatch, orderOf, payAll, place } from "../multiples/multiples-desk.ts";
import { Early, LARGE, timeOn } from "./early-desk.ts";

test.each([
  ["a large book", 4, {}, LARGE, {}],
  ["a small book", 32, {}, LARGE - 1, {}],
  ["a book without the rule", 32, { archiveEarly: false }, LARGE, {}],
  ["a book whose policy names an age", 32, {}, LARGE, { ageMs: 30 * DAY }],
])("%s archives a game of day 1 on day %i", (_, day, rules, bets, policy) => {
  const early = new Early(rules, bets);
  early.desk.policy = { rows: 1, ...policy };
  early.settle(5);
  early.goTo(day, 0, -1);
  expect(early.isArchived(5)).toBe(false);
  early.goTo(day);
  expect(early.isArchived(5)).toBe(true);
});

test("a book is small again a month after its busy days", () => {
  const early = new Early();
  early.goTo(32);
  early.settle(5);
  early.goTo(40);
  expect(early.isArchived(5)).toBe(false);
});

test("a result that is corrected after a week reaches every bet, and a repeated bet gets its first answer", () => {
  const early = new Early();
  const { desk } = early;
  const bet = command("placeBet", desk.slip(5, 1, 1_000, { key: "once" }));
  const { outcome } = desk.apply(bet);
  const double = place(desk, 1_000, [
    [1, 1],
    [5, 1],
  ]);
  early.settle(1);
  early.settle(5, "opt2");
  early.goTo(8);
  expect(early.isArchived(5)).toBe(true);
  expect(desk.apply(bet)).toMatchObject({ outcome, replayed: true });

  desk.accept("resettleGame", { gameId: 5, winner: "opt1", reason });
  payAll(desk);
  expect(desk.apply(bet)).toMatchObject({ outcome, replayed: true });
  early.goTo(11);
  expect(early.isArchived(5)).toBe(true);
  expect(desk.statement("bob").filter((row) => row.endsWith(" 190"))).toHaveLength(LARGE);
  expect(multiple(desk, double).payout).toBe(3_610);
  expect(early.account.balance).toBe(100_000 + 900 + 2_610);
  checkBook(desk.book);
});

test.each([
  ["the first", 0],
  ["the last", DAY - 1],
])("retries of a multiple from %s moment of a day read no file while their keys last", (_, ms) => {
  const early = new Early();
  const { desk } = early;
  desk.now = timeOn(2) + ms;
  const legs: Choice[] = [
    [1, 1],
    [2, 1],
  ];
  const sale = { actor: "alice", multipleId: 1, price: 1, accept: "any", key: "sale" };
  const requests = [
    command("placeMultiple", orderOf(desk, 1_000, legs, { key: "double" })),
    command("cashOutMultiple", sale),
  ];
  const outcomes = requests.map((request) => desk.apply(request).outcome);
  expect(outcomes).toMatchObject([{ status: "accepted" }, { status: "accepted" }]);
  // Memory keeps the balance of an account's newest archived row, so these must not be her newest.
  desk.accept("deposit", { actor: "alice", amount: 1 });

  early.goTo(3, 0, ms - 1);
  expect(requests.map((request) => desk.apply(request))).toMatchObject(
    outcomes.map((outcome) => ({ outcome, replayed: true })),
  );
});

test("a multiple keeps its 30 days, and the plan does not change in the hour in which it becomes final", () => {
  const early = new Early();
  early.desk.policy = { rows: 1, ageMs: 2 * DAY };
  early.goTo(1, 12);
  const double = place(early.desk, 1_000, [
    [1, 1],
    [2, 1],
  ]);
  early.settle(1, "opt2");
  early.goTo(31, 13);
  expect(early.desk.book.multiples.isArchived(double)).toBe(false);
  early.goTo(32);
  expect(early.desk.book.multiples.isArchived(double)).toBe(true);
});

/** Alice cashes out at a gain, and wins on game 2 with 10.00 of the price. */
function winWithPendingMoney(needsApproval: boolean): Early {
  const early = new Early({ pendingMoney: true, pricing: { margin: 100, marginMax: 100 } });
  early.desk.accept("watchGains", { needsApproval, feedAccounts: [] });
  early.sell(early.bet(1, 1_000), 1.22);
  early.bet(2, 1_000);
  early.settle(2);
  return early;
}

test("what held money has won stays held, and its game leaves after the approval", () => {
  const early = winWithPendingMoney(true);
  early.goTo(10);
  expect(early.account.pending?.amount).toBe(464 + 1_900);
  early.desk.accept("approveGains", { userIds: ["alice"], upTo: early.desk.book.index });
  early.goTo(11);
  expect(early.isArchived(2)).toBe(true);
});

test("a hold that has ended keeps no game in memory", () => {
  const early = winWithPendingMoney(false);
  early.goTo(4);
  expect(early.isArchived(2)).toBe(true);
});

test("under the rule reviewGains, the games of a multiple keep their month", () => {
  const early = new Early({ reviewGains: true });
  early.desk.policy = { rows: 1, ageMs: 2 * DAY };
  place(early.desk, 1_000, [
    [1, 1],
    [2, 1],
  ]);
  for (const game of [1, 5]) early.settle(game);
  early.goTo(31);
  expect([early.isArchived(1), early.isArchived(5)]).toEqual([false, true]);
  early.goTo(32);
  expect(early.isArchived(1)).toBe(true);
});

test("the review of a withdrawal and the list of winners show archived bets as they showed them before", () => {
  const early = new Early({ reviewProfit: { personMax: 0 } });
  const { desk } = early;
  early.move(1, 6);
  early.bet(1, 10_000);
  desk.now += HOUR;
  early.move(1, 1.9);
  early.settle(1);
  desk.accept("setRules", { payments: "cashier", reason });
  desk.accept("requestPayment", { actor: "alice", kind: "withdrawal", amount: 150_000 });
  const { reviews, winners } = desk.book;
  const read = () => ({
    evidence: atOnce(reviews.evidence(reviews.withdrawals()[0]!)),
    winner: atOnce(winners.customer(ALICE, timeOn(1))),
  });
  const before = read();
  expect(before).toMatchObject({ evidence: { won: 50_000 }, winner: { customer: { profit: 50_000 } } });
  desk.age(3);
  expect(early.isArchived(1)).toBe(true);
  expect(read()).toEqual(before);
});

test("a multiple at the feed's prices is cashed out without approval, days after its first leg", () => {
  const early = new Early({ pendingMoney: true, pricing: { margin: 100, marginMax: 100 } });
  const { desk } = early;
  desk.accept("watchGains", { needsApproval: true, feedAccounts: ["feeds"] });
  const fromFeed = { actor: "feeds", byKey: true, startsAt: timeOn(20) };
  for (const game of [6, 7])
    desk.accept("putFixture", numberedMatch(game, [market("bothScore", [1.9, 1.9])], fromFeed));
  const multipleId = place(desk, 1_000, [
    [6, 1],
    [7, 1],
  ]);
  early.settle(6);
  early.goTo(6);
  desk.accept("cashOutMultiple", { actor: "alice", multipleId, price: 1_500, accept: "any" });
  expect(multiple(desk, multipleId).payout).toBeGreaterThan(1_500);
  expect(desk.book.gains.unapproved().customers).toEqual([]);
});

test("a segment that was planned under the rule does not leave without it", () => {
  const { desk } = new Early();
  desk.now = timeOn(5);
  desk.accept("expire", { actor: "system" });
  const draft = desk.book.archive.next(desk.policy)!;
  desk.accept("setRules", { archiveEarly: false, reason });
  desk.log(draft.stored({ hash: desk.files.write(draft), node: "a", voters: ["a"] }));
  expect(desk.book.archive.segments).toHaveLength(draft.number - 1);
});

test("after the rule has ended, a game that other rules still read does not leave early", () => {
  const early = new Early({ reviewGains: true });
  early.desk.policy = { rows: 1, ageMs: 2 * DAY };
  place(early.desk, 1_000, [
    [1, 1],
    [2, 1],
  ]);
  early.goTo(5);
  early.desk.accept("setRules", { archiveEarly: false, reason });
  for (const game of [1, 5]) early.settle(game);
  early.goTo(10);
  expect([early.isArchived(1), early.isArchived(5)]).toEqual([false, true]);
});
