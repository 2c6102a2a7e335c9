// @module-tag feature
// The edges of a withdrawal, in a race and in a game without a fixture.

import { describe, expect, test } from "vitest";
import { raise } from "../positions/positions-desk.ts";
import { atVersion, refused } from "../rules/edges.ts";
import { type Desk, deskWith, market, match, prices, race, reason, RESULT } from "./desk.ts";

const ODDS = [3, 4, 4, 5];
const WIN = market("outright", ODDS, undefined, 1_000);
const PLACE = market("outright", [1.5, 2, 2, 2.2], 2);
const OUTCOME = { gameId: 1, outcome: "opt2", reason };
const RUNNER = { fixtureId: 1, participant: 2, reason };

function withGame(odds = ODDS): Desk {
  const desk = deskWith();
  const outcomes = odds.map((_, at) => `Runner ${at + 1}`);
  desk.accept("createGame", {
    question: "Who wins?",
    category: "real",
    outcomes,
    pricing: { odds: prices(...odds), margin: 1_000 },
  });
  return desk;
}

/** Without the stake on runner 2, runner 1 would cost 200 more than the margin. */
function withBets(desk: Desk): Desk {
  desk.place(1, 2, 300);
  desk.place(1, 1, 600, "bob");
  return desk;
}

describe("a withdrawal beyond the margin", () => {
  const exceeded = (excess: number) => ({ code: "margin_exceeded", excess });
  const ways = [
    ["withdrawRunner", RUNNER],
    ["withdrawOutcome", OUTCOME],
  ] as const;

  test.each(ways)("needs force: %s", (type, asked) => {
    const desk = withBets(deskWith(race(4, [WIN])));
    expect(refused(desk, type, asked)).toEqual(exceeded(200));
    desk.accept(type, { ...asked, force: true });
    expect(desk.bet(1).status).toBe("void");
    desk.record({ state: "final", order: [[1]] });
    expect(desk.book.audit().items[0]?.after, "the excess is noted once").not.toHaveProperty(
      "marginExceededBy",
    );
  });

  test.each(ways)("has no excess when it is repeated after the race: %s", (type, asked) => {
    const desk = withBets(deskWith(race(4, [WIN])));
    expect(desk.refusal(type, { ...asked, key: "k" })).toEqual(exceeded(200));
    desk.accept("recordFacts", { fixtureId: 1, facts: { state: "abandoned" } });
    expect(desk.refusal(type, { ...asked, key: "k" })).toEqual(exceeded(0));
    expect(refused(desk, type, asked)).toMatchObject({ code: "wrong_status" });
  });

  test("has no excess when it is repeated after the outcome has gone, whatever other markets risk", () => {
    const desk = withBets(
      deskWith(race(4, [WIN, market("outright", [1.5, 2, 2, 2.2], 2, 1_000)]), atVersion(2)),
    );
    desk.place(2, 2, 500);
    for (const runner of [1, 3]) desk.place(2, runner, 1_000);
    expect(desk.refusal("withdrawOutcome", { ...OUTCOME, key: "k" })).toEqual(exceeded(200));
    desk.accept("withdrawOutcome", { ...OUTCOME, force: true });
    raise(desk);
    expect(desk.refusal("withdrawOutcome", { ...OUTCOME, key: "k" })).toEqual(exceeded(0));
  });
});

describe("a game without a fixture", () => {
  test("tells a customer the public reason", () => {
    const desk = withGame();
    desk.place(1, 2, 100);
    desk.accept("withdrawOutcome", { ...OUTCOME, publicReason: "Lame" });
    expect(desk.bet(1).corrections).toMatchObject([{ amount: 100, reason: "Lame" }]);
  });

  test.each([
    [ODDS, { outcome: "second" }, { code: "unknown_outcome", outcome: "second" }],
    [ODDS, { deduction: 7 }, { path: "deduction" }],
    [[2, 0, 4, 4], { deduction: "rule4" }, { path: "deduction" }],
    [[1.9, 1.9], {}, { message: "must leave two others" }],
  ])("at %j refuses the withdrawal %j", (odds, more, refusal) => {
    expect(refused(withGame(odds), "withdrawOutcome", { ...OUTCOME, ...more })).toMatchObject(refusal);
  });
});

describe("a runner", () => {
  test.each([
    [2, "open"],
    [3, "void"],
  ] as const)("that leaves one market of version %i leaves its bet in another %s", (version, status) => {
    const desk = deskWith(race(4, [WIN, PLACE]), atVersion(version));
    desk.place(2, 2, 100);
    desk.accept("withdrawOutcome", OUTCOME);
    expect(desk.bet(1).status).toBe(status);
  });

  test("does not leave a market twice", () => {
    const desk = deskWith(race(4, [WIN, PLACE]), atVersion(2));
    desk.accept("withdrawOutcome", OUTCOME);
    raise(desk);
    desk.accept("withdrawRunner", RUNNER);
    expect(desk.book.audit().items[0]?.after).toMatchObject({ markets: 1 });
  });

  test("voids a market that keeps no more runners than places, which version 2 refuses", () => {
    const desk = deskWith(race(3, [market("outright", [1.4, 1.4, 1.4], 2)]), atVersion(2));
    desk.place(1, 1, 100);
    expect(refused(desk, "withdrawOutcome", OUTCOME)).toMatchObject({ message: "must leave 3 others" });
    raise(desk);
    desk.accept("withdrawOutcome", OUTCOME);
    expect(desk.bet(1).status).toBe("void");
  });

  test("that has left cannot be in the result", () => {
    const desk = deskWith(race(4, [WIN]));
    desk.accept("withdrawRunner", RUNNER);
    desk.tick(desk.book.fixture(1)!.startsAt);
    expect(refused(desk, "recordFacts", { fixtureId: 1, facts: { state: "final", order: [[2]] } })).toEqual({
      code: "outcome_withdrawn",
      outcome: "opt2",
    });
  });
});

describe("Rule 4", () => {
  test("goes by the price to win, also if the runner has none for a place", () => {
    const desk = deskWith(race(4, [market("outright", [1.4, 0, 1.4, 1.4], 2), WIN]));
    desk.place(1, 1, 100);
    desk.accept("withdrawOutcome", { ...OUTCOME, deduction: "rule4" });
    expect(desk.bet(1).deduction).toBe(25);
  });

  test("takes no price from a market on the score", () => {
    expect(
      refused(deskWith(match([RESULT])), "withdrawRunner", { ...RUNNER, deduction: "rule4" }),
    ).toMatchObject({ path: "deduction" });
  });
});
