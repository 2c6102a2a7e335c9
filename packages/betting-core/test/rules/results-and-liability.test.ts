// @module-tag feature
// Which results a market takes, and what the house can lose by them.

import { describe, expect, test } from "vitest";
import { gameId, potentialPayoutOf } from "../../src/index.ts";
import {
  Desk,
  deskWith,
  GIFT,
  type Market,
  MARGIN,
  market,
  match,
  race,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { oddsOf } from "../contract/live-desk.ts";
import { createGame, DAY } from "../fixtures.ts";
import { sell } from "../sales/sales-desk.ts";
import { alice, atVersion } from "./edges.ts";

const PLACES = race(4, [market("outright", [2, 2, 2, 2], 2)]);
const POOL: Market = {
  type: "1x2",
  pricing: { strategy: "tote", prior: [4_000, 3_000, 3_000], commissionBp: 1_000 },
};

function closed(desk: Desk): Desk {
  desk.accept("closeGame", { gameId: 1 });
  return desk;
}

describe("a result", () => {
  test.each([
    [{ winner: "home" }, { code: "unknown_outcome", outcome: "home" }],
    [{ winner: "opt1" }, { path: "winner" }],
    [{ winners: ["opt1"] }, { path: "winners" }],
  ])("of %j is refused in a race with two places", (verdict, refusal) => {
    expect(closed(deskWith(PLACES)).refusal("settleGame", { gameId: 1, ...verdict })).toMatchObject(refusal);
  });

  test("is no repeat if other runners are placed", () => {
    const desk = closed(deskWith(PLACES));
    const settle = (second: string) => desk.answer("settleGame", { gameId: 1, winners: ["opt1", second] });
    expect(["opt2", "opt2", "opt3"].map(settle)).toEqual(["accepted", "accepted", "already_settled"]);
  });

  test("that is half won on one side is corrected to half won on the other", () => {
    const desk = deskWith(match([market("total", [2, 2], 2.25)]));
    desk.place(1, 1, 1_000);
    closed(desk).accept("settleGame", { gameId: 1, grades: ["halfWon", "halfLost"] });
    expect(desk.game(1)).not.toHaveProperty("winners");
    desk.accept("resettleGame", { gameId: 1, grades: ["halfLost", "halfWon"], reason });
    expect(desk.gain()).toBe(-500);
  });

  test("is a push if all its grades are void, and a voided market has no grades", () => {
    const desk = deskWith(match([market("total", [2, 2], 2), RESULT]));
    desk.accept("voidGame", { gameId: 2, reason });
    closed(desk).accept("settleGame", { gameId: 1, grades: ["void", "void"] });
    expect(desk.game(1)).toMatchObject({ push: true });
    expect(desk.game(2)).not.toHaveProperty("grades");
  });

  test("pays the winner in full beside runners that get a part", () => {
    const desk = deskWith(PLACES);
    for (const runner of [1, 2]) desk.place(1, runner, 600);
    closed(desk).accept("settleGame", { gameId: 1, grades: ["won", "1/3", "1/3", "lost"] });
    expect([1, 2].map((id) => desk.bet(id).payout)).toEqual([1_200, 400]);
  });

  test.each([
    [1, undefined],
    [2, ["won", "lost"]],
  ] as const)("of version %i shows the grades %j", (version, grades) => {
    const desk = new Desk(atVersion(version));
    desk.apply(createGame());
    closed(desk).accept("settleGame", { gameId: 1, winner: "opt1" });
    expect(desk.game(1).grades).toEqual(grades);
  });
});

describe("a pool", () => {
  function pool(...stakes: number[]): Desk {
    const desk = deskWith(match([POOL]));
    for (const [at, stake] of stakes.entries())
      desk.accept("placeBet", desk.slip(1, at + 1, stake, { accept: "any" }));
    return closed(desk);
  }

  test.each([
    [["won", "lost", "lost"], "accepted"],
    [["1/3", "1/3", "lost"], "invalid_request"],
  ])("answers the grades %j with %s", (grades, answer) => {
    expect(pool().answer("settleGame", { gameId: 1, grades })).toBe(answer);
  });

  test.each([
    ["opt1", "won"],
    ["opt2", "void"],
  ])("returns the stakes only if no tied winner was backed (%s)", (winner, status) => {
    const desk = pool(1_000);
    desk.accept("settleGame", { gameId: 1, winners: [winner, "opt3"] });
    expect(desk.bet(1).status).toBe(status);
  });

  test("owes its stakes less the commission, and all of them on an outcome without bets", () => {
    const { outcomes } = pool(1_000, 1_000).book.exposure(gameId(1))!;
    expect(outcomes.map(({ liability }) => liability)).toEqual([1_800, 1_800, 2_000]);
  });
});

test("the worst case of a race has as many winners as places, and is never below 0", () => {
  const desk = deskWith(race(4, [market("outright", [1.9, 1.9, 1.9, 1.9], 2)]));
  const worstAfter = (runner: number) => {
    desk.place(1, runner, 1_000);
    return desk.book.exposure(gameId(1))?.worstCase;
  };
  expect([1, 2, 3, 4].map(worstAfter)).toEqual([900, 1_800, 800, 0]);
  expect(desk.book.exposure(gameId(1))?.outcomes[0]?.liability).toBe(1_900);
});

test.each([
  [2_000, 2_000],
  [2_001, 4_000],
])("a margin of 1000 doubles until it covers a loss of %i", (stake, margin) => {
  const desk = deskWith(
    match([{ ...RESULT, pricing: { ...RESULT.pricing, margin: 1_000, marginMax: MARGIN } }]),
  );
  desk.place(1, 1, stake);
  expect(desk.book.exposure(gameId(1))?.margin).toBe(margin);
});

test.each([2, 3] as const)("what a customer owes backs no new market at version %i", (version) => {
  const desk = deskWith(match([RESULT]), { ...atVersion(version), openingBankroll: GIFT + MARGIN });
  desk.place(1, 1, 1_000);
  desk.record({ state: "final", score: [1, 0] });
  desk.accept("withdraw", { ...alice, amount: GIFT + 1_000 });
  desk.accept("voidBet", { betId: 1, reason });
  const open = (margin: number) =>
    desk.answer(
      "putFixture",
      match([market("1x2", [2, 3.5, 4], undefined, margin)], { ref: "next", startsAt: desk.now + 9 * DAY }),
    );
  expect([MARGIN - 999, MARGIN - 1_000].map(open)).toEqual(["house_underfunded", "accepted"]);
});

test("a non-runner has no odds, and deducts nothing from a bet that was sold before", () => {
  const desk = deskWith(race(4, [market("outright", [3, 4, 4, 5])]));
  for (const runner of [1, 2]) sell(desk, desk.place(1, runner, 1_000));
  desk.place(1, 2, 1_000);
  desk.accept("withdrawRunner", { fixtureId: 1, participant: 1, deduction: 25, reason });
  expect(oddsOf(desk, 1)[0]).toBeNull();
  expect([2, 3].map((id) => "deduction" in desk.bet(id))).toEqual([false, true]);
});

test("`potentialPayoutOf` names an argument that is no list", () => {
  expect(() => potentialPayoutOf(100, [2], [20_000, 20_000] as never)).toThrow("parts[0]");
  expect(() => potentialPayoutOf(100, 2 as never, [[20_000, 20_000]])).toThrow("such as [2] for doubles");
});

test.each([
  [["halfWon", "halfWon", "halfLost", "halfLost"]],
  [["won", "lost", "lost", "lost"]],
  [["1/2", "lost", "lost", "lost"]],
  [["lost", "lost", "lost", "lost"]],
])("the grades %j name no list of winners", (grades) => {
  const desk = closed(deskWith(PLACES));
  desk.accept("settleGame", { gameId: 1, grades });
  expect([desk.game(1).grades, desk.game(1).winners]).toEqual([grades, undefined]);
});
