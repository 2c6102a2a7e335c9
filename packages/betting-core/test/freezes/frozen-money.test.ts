// @module-tag feature
// Whose money a freeze keeps in the book, and which waiting withdrawals it stops.

import { describe, expect, it, vi } from "vitest";
import { userId } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { type Desk, deskWith, GIFT, KICK_OFF, match, reason, RESULT } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import {
  finish,
  fundedDesk,
  MARKETS,
  multiple,
  numberedMatch,
  payAll,
  place,
} from "../multiples/multiples-desk.ts";
import { double } from "../positions/positions-desk.ts";
import { ask, named } from "../restores/restore-desk.ts";
import { freeze } from "./freeze.ts";

const withdrawable = (desk: Desk, user = "alice") => desk.book.account(userId(user))?.withdrawable;
const claim = (desk: Desk, paymentId: number) => desk.answer("claimPayment", { paymentId, by: "cashier" });

describe("a waiting withdrawal", () => {
  it.each([
    ["itself", { kind: "payment", id: 1 }, ["frozen", "accepted"]],
    ["its owner", { kind: "account", userId: "alice" }, ["frozen", "accepted"]],
    ["a task", { kind: "task", task: "history" }, ["frozen", "frozen"]],
    ["another match", { kind: "match", id: 1 }, ["accepted", "accepted"]],
  ])("under a freeze of %s", (_, work, answers) => {
    const desk = named(deskWith(match([RESULT])));
    ask(desk);
    desk.accept("requestPayment", { actor: "bob", kind: "withdrawal", amount: 100 });
    const frozen = () => [1, 2].map((id) => desk.book.isPayoutFrozen(id));
    expect(frozen()).toEqual([false, false]);
    const index = freeze(desk, work);
    expect(frozen()).toEqual(answers.map((answer) => answer === "frozen"));
    expect([claim(desk, 1), claim(desk, 2)]).toEqual(answers);
    desk.accept("releaseFreeze", { index, reason });
    expect(claim(desk, 1)).toBe("accepted");
  });

  it.each([
    [GIFT - 1_000, "accepted"],
    [GIFT - 999, "frozen"],
  ])("of %i is %s, if a frozen match has paid 2000 of its owner's money", (amount, answer) => {
    const desk = named(deskWith(match([RESULT])));
    desk.place(1, 1, 1_000);
    desk.record({ state: "final", score: [1, 0] });
    const paymentId = ask(desk, "withdrawal", amount);
    freeze(desk, { kind: "match", id: 1 });
    expect(claim(desk, paymentId)).toBe(answer);
  });
});

describe("a freeze keeps in the book", () => {
  it.each(["pendingMoney", "holdSaleGains"])("a cash-out only once, although %s holds it too", (rule) => {
    const desk = fundedDesk();
    desk.accept("setRules", { [rule]: true, reason });
    const sale = { actor: "alice", price: 1, accept: "any" };
    const betId = desk.place(1, 3, 10_000);
    const multipleId = place(desk, 1_000, [
      [1, 3],
      [4, 1],
    ]);
    desk.accept("setPrices", { gameId: 1, odds: [40_000, 35_000, 20_000] });
    desk.accept("cashOut", { ...sale, betId });
    desk.accept("cashOutMultiple", { ...sale, multipleId });
    freeze(desk, { kind: "match", id: 1 });
    expect(withdrawable(desk)).toBe(GIFT - 11_000);
  });

  it("what its match has paid, on top of a pending cash-out on another match", () => {
    const desk = fundedDesk();
    desk.accept("setRules", { pendingMoney: true, reason });
    desk.place(1, 1, 1_000);
    desk.accept("cashOut", { actor: "alice", betId: desk.place(4, 1, 5_000), price: 1, accept: "any" });
    finish(desk, 1, 1, 0);
    freeze(desk, { kind: "match", id: 1 });
    expect(withdrawable(desk)).toBe(GIFT - 6_000);
  });

  it("all that a frozen customer has, and nothing of another", () => {
    const desk = named();
    freeze(desk, { kind: "account", userId: "alice" });
    expect([withdrawable(desk), withdrawable(desk, "bob")]).toEqual([0, GIFT]);
  });

  it("a frozen deposit once it is credited, and only at its owner", () => {
    const desk = named();
    const [credited, waiting, paid] = [ask(desk, "deposit", 700), ask(desk, "deposit", 50), ask(desk)];
    for (const paymentId of [credited, paid])
      desk.accept("confirmPayment", { paymentId, reference: `r-${paymentId}` });
    expect(withdrawable(desk)).toBe(GIFT + 600);
    for (const id of [credited, waiting, paid]) freeze(desk, { kind: "payment", id });
    expect([withdrawable(desk), withdrawable(desk, "bob")]).toEqual([GIFT - 100, GIFT]);
  });

  it("what a multiple has won with a leg on a frozen match", () => {
    const desk = fundedDesk(3);
    for (const second of [4, 7])
      place(desk, 1_000, [
        [1, 1],
        [second, 1],
      ]);
    desk.now = KICK_OFF;
    for (const fixture of [1, 2, 3]) finish(desk, fixture, 1, 0);
    payAll(desk);
    const before = withdrawable(desk)!;
    freeze(desk, { kind: "match", id: 2 });
    expect(withdrawable(desk)).toBe(before - multiple(desk, 1).payout!);
    expect([1, 2].map((id) => multiple(desk, id).underReview)).toEqual([true, undefined]);
  });
});

it("a frozen payment does not expire, while the next one does", () => {
  const desk = named();
  const ids = [ask(desk, "deposit"), ask(desk, "deposit")];
  const states = () => ids.map((id) => desk.book.payment(id)?.state);
  const index = freeze(desk, { kind: "payment", id: 1 });
  desk.tick(desk.now + 100 * 86_400_000);
  expect(states()).toEqual(["requested", "failed"]);
  desk.accept("releaseFreeze", { index, reason });
  desk.tick(desk.now);
  expect(states()).toEqual(["failed", "failed"]);
});

describe("a customer's multiples on a frozen match", () => {
  it("are found without reading those of others", () => {
    const desk = fundedDesk();
    for (const actor of ["bob", "alice", "bob", "alice"]) double(desk, 1_000, { actor });
    for (const fixtureId of [1, 2]) finish(desk, fixtureId, 1, 0);
    freeze(desk, { kind: "match", id: 1 });
    const read = vi.spyOn(stateOf.get(desk.book)!.multiples, "inMemory");
    expect(withdrawable(desk)).toBe(GIFT - 2_000);
    for (const ofBob of [1, 3]) expect(read).not.toHaveBeenCalledWith(ofBob);
  });

  it("count even if a newer one has left memory", () => {
    const desk = fundedDesk(1, new ArchivingDesk());
    desk.policy = { rows: 2 };
    const startsAt = KICK_OFF + 90 * DAY;
    desk.accept("putFixture", numberedMatch(2, MARKETS, { startsAt }));
    double(desk);
    const lost = place(desk, 1_000, [
      [1, 3],
      [4, 1],
    ]);
    finish(desk, 1, 1, 0);
    desk.now += DAY;
    for (let count = 0; count < 8; count++) desk.accept("deposit", { actor: "bob", amount: 1 });
    desk.age(35);
    desk.now = startsAt;
    finish(desk, 2, 1, 0);
    expect(stateOf.get(desk.book)!.multiples.isArchived(lost)).toBe(true);
    const before = withdrawable(desk)!;
    freeze(desk, { kind: "match", id: 2 });
    expect(withdrawable(desk)).toBe(before - 4_000);
  });
});
