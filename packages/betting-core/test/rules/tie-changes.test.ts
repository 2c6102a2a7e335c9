// @module-tag feature
// Ties whose fixtures or results change, and markets that wait for a winner: docs/reference/ties.md.
import { describe, expect, test } from "vitest";
import {
  type Desk,
  deskWith,
  type Fields,
  FIRST_HALF,
  KICK_OFF,
  type Market,
  market,
  match,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";

type Facts = Partial<Fields<"recordFacts">["facts"]>;

const WINNER = market("winner", [1.9, 1.9]);
const ref = "semi";

/** Two legs, or a series of three games, with these markets. Arsenal is at home in all. */
function tieOf(...legs: Market[][]): Desk {
  const desk = deskWith();
  for (const [place, markets] of legs.entries()) {
    const tie = { ref, leg: place + 1, ...(legs.length === 3 && { bestOf: 3 }) };
    desk.accept("putFixture", match(markets, { ref: `leg-${tie.leg}`, tie }));
  }
  return desk;
}

function final(fixtureId: number, facts: Facts): Fields<"recordFacts"> {
  return { fixtureId, facts: { state: "final", partial: true, ...facts }, reason };
}

function winsTwice(desk: Desk): Desk {
  for (const fixtureId of [1, 2])
    desk.record({ state: "final", score: [1, 0], partial: true }, { fixtureId });
  return desk;
}

describe("the place in a tie", () => {
  test("can change, and is in the audit log", () => {
    const desk = deskWith(match([], { tie: { ref } }));
    desk.accept("putFixture", match([], { tie: { ref, leg: 1, bestOf: 3 } }));
    expect(desk.book.audit().items[0]).toMatchObject({
      before: { tie: "semi" },
      after: { tie: "semi, leg 1, best of 3" },
    });
  });

  test("is given once", () => {
    expect(tieOf([], []).refusal("putFixture", match([], { tie: { ref, leg: 2 } }))).toMatchObject({
      path: "tie.leg",
    });
  });

  test("does not keep the last game of a decided series from moving", () => {
    const desk = winsTwice(tieOf([], [], [WINNER]));
    expect(desk.answer("putFixture", match([], { ref: "leg-3", startsAt: KICK_OFF + DAY }))).toBe("accepted");
  });

  test.each([
    [5, { ref }, {}],
    [5, { ref, leg: 2 }, {}],
    [5, { ref, leg: 2, bestOf: 3 }, undefined],
    [4, { ref, leg: 2 }, undefined],
  ])("says whether a fixture decides who goes through: version %i, %j", (version, tie, knockOut) => {
    expect(deskWith(match([], { tie }), { version }).book.fixture(1)?.knockOut).toEqual(knockOut);
  });
});

describe("a correction", () => {
  test.each<[string, Market[][], Facts, string]>([
    ["two legs level", [[WINNER], []], { score: [0, 1] }, "facts.winner"],
    ["a series open for a played game", [[WINNER], [], []], { score: [0, 1] }, "facts"],
    ["a series open for a game to come", [[], [], [WINNER]], { score: [0, 1] }, "facts"],
    ["a leg without its score", [[], [RESULT]], { winner: 1 }, "facts.score"],
  ])("cannot leave %s", (_, legs, facts, path) => {
    expect(winsTwice(tieOf(...legs)).refusal("recordFacts", final(2, facts))).toMatchObject({ path });
  });

  test("cannot leave a single match without its winner", () => {
    const desk = deskWith(match([WINNER]));
    desk.record({ state: "final", score: [1, 0] });
    expect(desk.refusal("recordFacts", final(1, { score: [1, 1] }))).toMatchObject({ path: "facts.winner" });
  });

  test.each([
    ["left", "Arsenal", "Fulham", "settled"],
    ["returned to", "Fulham", "Arsenal", "closed"],
  ])("undoes nothing if the first leg has %s the tie since the result", (_, before, after, status) => {
    const desk = tieOf([], [WINNER]);
    const rename = (home: string) =>
      desk.accept("renameFixture", { fixtureId: 1, participants: [home, "Chelsea"], reason });
    rename(before);
    winsTwice(desk);
    rename(after);
    desk.accept("recordFacts", final(2, { score: [0, 1] }));
    expect(desk.game(1).status).toBe(status);
  });
});

describe("a market that waits", () => {
  test("for a tie's winner has 72 hours from the last result", () => {
    const desk = tieOf([WINNER, FIRST_HALF], []);
    desk.accept("putFixture", match([], { tie: { ref } }));
    expect(desk.book.fixture(1)?.lacking).toBeUndefined();
    for (const leg of [1, 2]) {
      desk.tick(KICK_OFF + leg * DAY);
      desk.accept("recordFacts", final(leg, { score: [1, 1] }));
    }
    desk.tick(KICK_OFF + 4 * DAY);
    expect(desk.statuses()).toEqual(["closed", "settled"]);
    desk.tick(KICK_OFF + 5 * DAY);
    expect(desk.statuses()).toEqual(["settled", "settled"]);
  });

  test("and is settled by hand leaves nothing to note after 72 hours", () => {
    const desk = deskWith(match([WINNER]));
    desk.record({ state: "final", score: [1, 1], partial: true });
    desk.accept("settleGame", { gameId: 1, winner: "opt1" });
    const before = desk.book.audit();
    desk.tick(KICK_OFF + 3 * DAY);
    expect(desk.book.audit()).toEqual(before);
  });
});
