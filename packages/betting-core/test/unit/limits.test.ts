// A user's own limits: lower at once, higher after a day; exclusion stops bets and deposits and is never shortened.

import { describe, expect, test } from "vitest";
import {
  amount,
  AMOUNT_MAX,
  checkBook,
  type Limits,
  type LimitWindows,
  minorUnits,
  unixMillis,
} from "../../src/index.ts";
import { ADMIN, ALICE, Bench, BOB, bet, DAY, START } from "../fixtures.ts";

function set(bench: Bench, limits: Partial<Limits>): void {
  bench.accept({ type: "setLimits", actor: ALICE, limits: { deposit: {}, stake: {}, loss: {}, ...limits } });
}

function day(value: number): LimitWindows {
  return { day: minorUnits(value) };
}

function deposit(value: number): { type: "deposit"; actor: typeof ALICE; amount: ReturnType<typeof amount> } {
  return { type: "deposit", actor: ALICE, amount: amount(value) };
}

describe("a deposit limit", () => {
  test("counts what was deposited in the last 24 hours, to the millisecond", () => {
    const bench = new Bench();
    set(bench, { deposit: day(1_000) });
    bench.accept(deposit(600));
    const first = bench.now;
    expect(bench.refuse(deposit(401), "limit_reached")).toMatchObject({
      limit: "deposit",
      window: "day",
      remaining: 400,
    });
    bench.accept(deposit(400));
    bench.now = first + DAY - 2;
    bench.refuse(deposit(600), "limit_reached");
    bench.accept(deposit(600));
  });

  test("the lowest of several limits holds, and the refusal names the shortest window", () => {
    const bench = new Bench();
    set(bench, { deposit: { day: minorUnits(1_000), week: minorUnits(1_500), month: minorUnits(1_500) } });
    bench.accept(deposit(1_000));
    expect(bench.refuse(deposit(501), "limit_reached").window).toBe("day");
    bench.pass(DAY);
    expect(bench.refuse(deposit(501), "limit_reached")).toMatchObject({ window: "week", remaining: 500 });
    bench.pass(7 * DAY);
    expect(bench.refuse(deposit(501), "limit_reached").window).toBe("month");
    bench.accept(deposit(500));
  });
});

describe("betting limits", () => {
  test("a stake limit counts stakes, won or lost", () => {
    const bench = new Bench();
    bench.game();
    set(bench, { stake: day(1_000) });
    bench.accept(bet({ stake: amount(700) }));
    expect(bench.refuse(bet({ stake: amount(301) }), "limit_reached")).toMatchObject({
      limit: "stake",
      remaining: 300,
    });
  });

  test("a loss limit counts stakes less what came back", () => {
    const bench = new Bench();
    const id = bench.game();
    bench.game();
    set(bench, { loss: day(1_000) });
    bench.accept(bet({ stake: amount(1_000) }));
    const again = bet({ gameId: 2 as typeof id, stake: amount(10) });
    expect(bench.refuse(again, "limit_reached")).toMatchObject({ limit: "loss", remaining: 0 });
    bench.accept({ type: "closeGame", actor: ADMIN, gameId: id });
    bench.accept({ type: "settleGame", actor: ADMIN, gameId: id, winner: "opt1" });
    bench.accept(again);
  });
});

describe("changing limits", () => {
  test("a lower one holds at once, a higher one after 24 hours", () => {
    const bench = new Bench();
    set(bench, { deposit: day(1_000) });
    set(bench, { deposit: day(5_000) });
    const asked = bench.now;
    expect(bench.book.limits(ALICE)).toEqual({
      deposit: { day: 1_000 },
      stake: {},
      loss: {},
      pending: { deposit: { day: 5_000 }, stake: {}, loss: {}, at: asked + DAY },
    });
    bench.now = asked + DAY - 2;
    bench.refuse(deposit(2_000), "limit_reached");
    bench.accept(deposit(2_000));
    expect(bench.book.limits(ALICE)).toEqual({ deposit: { day: 5_000 }, stake: {}, loss: {} });
    set(bench, { deposit: day(100) });
    expect(bench.book.limits(ALICE)).toEqual({ deposit: { day: 100 }, stake: {}, loss: {} });
  });

  test("removing a limit waits 24 hours, and asking twice does not restart them", () => {
    const bench = new Bench();
    set(bench, { stake: day(1_000) });
    set(bench, {});
    const at = bench.book.limits(ALICE).pending?.at;
    expect(at).toBe(bench.now + DAY);
    bench.pass(1_000);
    set(bench, {});
    expect(bench.book.limits(ALICE).pending?.at).toBe(at);
    bench.pass(1_000);
    set(bench, { stake: day(2_000) });
    expect(bench.book.limits(ALICE).pending?.at).toBe(bench.now + DAY);
  });

  test("the audit log has each change with before and after, and no request that changed nothing", () => {
    const bench = new Bench();
    set(bench, { stake: day(1_000) });
    const [record, ...others] = bench.book.audit().items;
    set(bench, { stake: day(1_000) });
    expect(bench.book.audit().items).toEqual([record, ...others]);
    expect(record).toMatchObject({
      action: "setLimits",
      userId: ALICE,
      before: { limits: { stake: {} } },
      after: { limits: { stake: { day: 1_000 } } },
    });
  });
});

describe("self-exclusion", () => {
  test("stops bets and deposits, never withdrawals, and open bets stand", () => {
    const bench = new Bench();
    const id = bench.game();
    bench.accept(bet());
    set(bench, { excludedUntil: unixMillis(START + DAY) });
    expect(bench.refuse(bet(), "excluded").excludedUntil).toBe(START + DAY);
    bench.refuse(deposit(100), "excluded");
    bench.accept({ type: "withdraw", actor: ALICE, amount: amount(100) });
    bench.accept({ type: "closeGame", actor: ADMIN, gameId: id });
    bench.accept({ type: "settleGame", actor: ADMIN, gameId: id, winner: "opt1" });
    expect(bench.book.account(ALICE)?.balance).toBe(10_400);
  });

  test("cannot be shortened, not even after a day, and ends when it said", () => {
    const bench = new Bench();
    const until = unixMillis(START + 10 * DAY);
    set(bench, { excludedUntil: until });
    set(bench, { excludedUntil: unixMillis(START + DAY) });
    set(bench, {});
    bench.pass(2 * DAY);
    expect(bench.book.limits(ALICE).excludedUntil).toBe(until);
    bench.refuse(deposit(100), "excluded");
    bench.now = until - 1;
    bench.accept(deposit(100));
    expect(bench.book.limits(ALICE).excludedUntil).toBeUndefined();
  });
});

test("the fuller the book, the less one account may deposit in a day", () => {
  const bench = new Bench();
  // Deposits are unlimited up to half of the book's capacity.
  for (let number = 0; number < 20_000; number++) bench.accept({ ...deposit(AMOUNT_MAX), actor: BOB });
  bench.refuse({ ...deposit(AMOUNT_MAX), actor: BOB }, "limit_reached");
  bench.accept(deposit(AMOUNT_MAX));
  const refusal = bench.refuse(deposit(AMOUNT_MAX), "limit_reached");
  // A ten-thousandth of the other half, less what was deposited today.
  expect(refusal).toMatchObject({ limit: "deposit", window: "day", remaining: 99_990_000_000 });
  bench.accept(deposit(refusal.remaining));
  expect(bench.refuse(deposit(10_000_000), "limit_reached").remaining).toBe(0);
  bench.pass(DAY);
  bench.accept(deposit(AMOUNT_MAX));
  checkBook(bench.book);
});
