// @module-tag feature
// The rule `holdSaleGains`.

import { expect, it } from "vitest";
import { HOLDS_MAX } from "../../src/features/purses/older-gain-rules/held-gains.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { reason } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import { multiple, place } from "../multiples/multiples-desk.ts";
import { HOLDING, Purse } from "./purse-desk.ts";

const OWN = 10_000;

/** Alice has staked her deposit on game 1, and has sold that bet at a gain. */
function afterGain(rules: object = HOLDING): [Purse, number] {
  const purse = new Purse(rules);
  purse.deposit(OWN);
  return [purse, purse.sell(purse.bet(1, OWN), 1.1) - OWN];
}

it("a gain is free at once unless the rule is set, and when the rule ends", () => {
  const [free, gain] = afterGain({ welcome: HOLDING.welcome });
  expect([gain > 0, free.free, free.account.heldGains]).toEqual([true, OWN + gain, undefined]);
  const [held] = afterGain();
  held.desk.accept("setRules", { holdSaleGains: false, reason });
  expect(held.free).toBe(OWN + gain);
  expect(held.desk.book.audit().items[0]).toMatchObject({ after: { holdSaleGains: "false" } });
});

it("a book of version 3 does not know the rule", () => {
  expect(new Purse({}, 3).desk.answer("setRules", { holdSaleGains: true, reason })).toBe("book_version");
});

it("a gain is held for 24 hours, and the stake is not", () => {
  const [purse, gain] = afterGain();
  expect(purse.account.heldGains).toEqual({ amount: gain, until: purse.desk.now + DAY });
  purse.desk.now += DAY - 1;
  expect([purse.withdraw(OWN + 1), purse.withdraw(OWN), purse.free]).toEqual([
    "insufficient_balance",
    "accepted",
    0,
  ]);
  purse.desk.now += 1;
  expect([purse.free, purse.withdraw(gain)]).toEqual([gain, "accepted"]);
  expect(stateOf.get(purse.desk.book)!.purses.get(1)).toBeUndefined();
});

it("the result of its game ends the hold, and that of another game does not", () => {
  const [purse, gain] = afterGain();
  purse.settle(2);
  expect(purse.free).toBe(OWN);
  purse.settle(1, "opt2");
  expect(purse.free).toBe(OWN + gain);
});

it("a multiple's gain waits for all of its games", () => {
  const purse = new Purse(HOLDING);
  purse.deposit(OWN);
  const multipleId = place(purse.desk, OWN, [
    [1, 1],
    [2, 1],
  ]);
  purse.settle(1);
  purse.move(2, 1.1);
  purse.desk.accept("cashOutMultiple", { actor: "alice", multipleId, price: 1, accept: "any" });
  expect(purse.free).toBe(OWN);
  purse.settle(2);
  expect(purse.free).toBe(multiple(purse.desk, multipleId).payout);
});

it.each<[string, (purse: Purse, bet: number) => unknown]>([
  ["void", (purse, bet) => purse.void(bet)],
  ["void game", (purse) => purse.desk.accept("voidGame", { gameId: 2 })],
  ["sale at a loss", (purse, bet) => purse.sell(bet, 1.9)],
  ["sale at a gain", (purse, bet) => purse.sell(bet, 1.1)],
])("a gain can be staked, and a %s does not free it", (_way, end) => {
  const [purse, gain] = afterGain();
  purse.withdraw(OWN);
  end(purse, purse.bet(2, gain));
  expect([purse.account.balance > 0, purse.free]).toEqual([true, 0]);
});

it("a sale that is undone takes its hold along, and leaves that of another sale", () => {
  const [purse, gain] = afterGain();
  purse.deposit(OWN);
  const second = purse.bet(2, OWN / 2);
  purse.sell(second, 1.1);
  purse.desk.accept("voidSale", { betId: second, reason, force: true });
  purse.void(second);
  expect(purse.account).toMatchObject({ withdrawable: 2 * OWN, heldGains: { amount: gain } });
  purse.settle(1);
  expect(purse.free).toBe(2 * OWN + gain);
});

it("a gain that was staked and lost holds no deposit", () => {
  const [purse, gain] = afterGain();
  purse.bet(2, gain);
  expect(purse.free).toBe(OWN);
  purse.settle(2, "opt2");
  purse.deposit(500);
  expect(purse.withdraw(OWN + 500)).toBe("accepted");
});

it("an open stake from before the sale does not free the gain", () => {
  const purse = new Purse(HOLDING);
  purse.deposit(3 * OWN);
  const earlier = purse.bet(2, 2 * OWN);
  purse.sell(purse.bet(1, OWN), 1.1);
  expect(purse.free).toBe(OWN);
  purse.void(earlier);
  expect(purse.free).toBe(3 * OWN);
});

it("a cashier's withdrawal takes no held gain, and one that fails is free again", () => {
  const [purse] = afterGain();
  const { desk } = purse;
  desk.accept("setRules", { payments: "cashier", reason });
  const ask = (amount: number) =>
    desk.answer("requestPayment", { actor: "alice", kind: "withdrawal", amount });
  expect([ask(OWN + 1), ask(OWN), ask(1)]).toEqual([
    "insufficient_balance",
    "accepted",
    "insufficient_balance",
  ]);
  desk.accept("failPayment", { paymentId: 1, reason });
  expect(purse.free).toBe(OWN);
});

it("many sales make a bounded number of holds, and no gain is freed early", () => {
  const purse = new Purse(HOLDING);
  purse.deposit(OWN);
  const start = purse.desk.now;
  const gains = Array.from({ length: HOLDS_MAX + 10 }, (_, count) => {
    purse.desk.now += count === 0 ? 0 : 60_000 - count;
    return purse.sell(purse.bet(1 + (count % 2), 100), 1.1) - 100;
  });
  expect(stateOf.get(purse.desk.book)!.purses.get(1)?.heldGains).toHaveLength(HOLDS_MAX);
  expect(purse.free).toBe(OWN);
  const last = purse.desk.now;
  purse.desk.now = start + DAY;
  expect(purse.free).toBe(OWN + gains[0]!);
  purse.desk.now = last;
  purse.settle(1);
  expect(purse.free).toBeLessThan(OWN + (gains.length / 2) * gains[0]!);
  purse.settle(2);
  expect(purse.free).toBe(purse.account.balance);
});
