// Breaks of several sources, and what a person's limits leave.

import { describe, expect, test } from "vitest";
import { loosensTerms, unixMillis } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { type Desk, deskWith, market, NO_LIMITS, race, reason } from "../contract/desk.ts";
import { ALICE, DAY, START } from "../fixtures.ts";
import { fundedDesk, place } from "../multiples/multiples-desk.ts";
import { Purse } from "../purses/purse-desk.ts";
import { alice, bob } from "../rules/edges.ts";

const limit = (desk: Desk, limits: object) =>
  desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, ...limits } });
const limitsOf = ({ book, now }: Desk) => book.limits(ALICE, unixMillis(now));
const breakByStaff = (desk: Desk, until: number) =>
  desk.accept("setBreak", { userId: "alice", by: "staff", until, reason });

describe("a break", () => {
  test("of version 3 ends to the millisecond", () => {
    const desk = deskWith(undefined, { version: 3 });
    limit(desk, { excludedUntil: START + DAY });
    desk.now += DAY - 1;
    expect(desk.answer("deposit", { ...alice, amount: 1 })).toBe("excluded");
    desk.now++;
    expect(desk.answer("deposit", { ...alice, amount: 1 })).toBe("accepted");
  });

  test.each([3, 4])("of version %i holds beside a shorter one by staff", (version) => {
    const purse = new Purse({}, version, 0);
    const { desk } = purse;
    limit(desk, { excludedUntil: START + 2 * DAY });
    purse.raise();
    breakByStaff(desk, START + DAY);
    expect(desk.book.persons.of(ALICE).breaks.map(({ by }) => by)).toEqual(["own", "staff"]);
    expect(limitsOf(desk).excludedUntil).toBe(START + 2 * DAY);
  });

  test("still waits for the customer's return if it is lengthened after that rule has ended", () => {
    const { desk } = new Purse({ confirmLoosening: true }, undefined, 0);
    breakByStaff(desk, START + 180 * DAY);
    desk.accept("setRules", { confirmLoosening: false, reason });
    breakByStaff(desk, START + 181 * DAY);
    desk.now += 200 * DAY;
    expect(limitsOf(desk)).toMatchObject({ excludedUntil: START + 181 * DAY, waitsForReturn: true });
  });
});

test("a new customer is asked for no limit without the rule promptLimits", () => {
  expect(limitsOf(new Purse({}, undefined, 0).desk)).toEqual(NO_LIMITS);
});

test("the tightest limit on deposits is the one that leaves least", () => {
  const desk = deskWith();
  desk.accept("deposit", { ...alice, amount: 100 });
  expect(desk.book.tightestDepositLimit(ALICE, desk.now)).toBeUndefined();
  desk.now += 2 * DAY;
  limit(desk, { deposit: { day: 450, week: 500 } });
  expect(desk.book.tightestDepositLimit(ALICE, desk.now)).toMatchObject({ window: "week", remaining: 400 });
});

describe("a limit on stakes counts nothing of", () => {
  test("a void system bet", () => {
    const desk = fundedDesk();
    const multipleId = place(
      desk,
      100,
      [1, 4, 7].map((game) => [game, 1] as const),
      { folds: [2] },
    );
    desk.accept("voidMultiple", { multipleId, reason });
    limit(desk, { stake: { day: 500 } });
    expect(desk.book.tightestBetLimit(ALICE, desk.now)?.remaining).toBe(500);
  });

  test("a bet on a non-runner, even before its refund is written", () => {
    const desk = deskWith(race(3, [market("outright", [2, 3.5, 4])]));
    limit(desk, { stake: { day: 500 } });
    desk.place(1, 3, 300);
    stateOf.get(desk.book)!.settlements.pace = () => 0;
    desk.accept("withdrawOutcome", { gameId: 1, outcome: "opt3", reason });
    expect(desk.book.tightestBetLimit(ALICE, desk.now)?.remaining).toBe(500);
  });
});

describe("two linked accounts", () => {
  function linked(): Purse {
    const purse = new Purse(
      { linkAccounts: true, risk: {}, welcome: { amount: 1_000, stakeFirst: false } },
      undefined,
      0,
    );
    purse.desk.accept("setRules", { welcome: { amount: 300, stakeFirst: false }, reason });
    purse.desk.accept("openAccount", bob);
    purse.desk.accept("linkAccounts", { userId: "alice", otherId: "bob", by: "staff", reason });
    return purse;
  }

  test("keep the larger of their gifts", () => {
    expect(linked().free).toBe(1_000);
  });

  test("store no limits if neither had any", () => {
    expect(stateOf.get(linked().desk.book)!.accounts.limits.get(1)).toBeUndefined();
  });
});

test("loosensTerms refuses a customer's name in place of their terms", () => {
  expect(() => Reflect.apply(loosensTerms, undefined, ["alice", {}, 10_000])).toThrow(
    "as book.terms gives them",
  );
});
