// Who may open a market that was stopped, and which reason it shows.

import { describe, expect, test } from "vitest";
import { type Desk, deskWith, FIRST_HALF, KICK_OFF, match, reason, RESULT } from "../contract/desk.ts";
import { lead, MODEL } from "../contract/live-desk.ts";
import { HOUR, START } from "../fixtures.ts";
import { raise } from "../positions/positions-desk.ts";
import { atVersion, told } from "../rules/edges.ts";
import { deskWithGame, lastAudit } from "./games-desk.ts";

const [gameId, fixtureId] = [1, 1];
const SUSPEND = { fixtureId, to: "suspended" };
const RESUME = { fixtureId, to: "open" };
/** These facts leave a market on the first half without a result. */
const FINAL = { state: "final", score: [1, 1], partial: true } as const;

test("a market's own suspension shows its reason, whatever its fixture says before and after", () => {
  const desk = deskWith(match([RESULT]));
  desk.accept("changeFixture", { ...SUSPEND, reason: "Fog" });
  desk.accept("suspendGame", { gameId, reason: "A wrong price" });
  desk.accept("changeFixture", { ...SUSPEND, reason: "Snow" });
  expect(desk.game(1).reason).toBe("A wrong price");
  expect(desk.game(1)).not.toHaveProperty("closedAt");
});

test("a closed market stays as it was closed, whoever stops it again", () => {
  const desk = deskWith(match([RESULT]));
  desk.accept("changeFixture", SUSPEND);
  desk.tick(KICK_OFF);
  desk.now++;
  desk.accept("changeFixture", { ...SUSPEND, reason });
  expect(told(desk, "closeGame", { gameId, reason })).toEqual([]);
  expect(desk.game(1)).toMatchObject({ status: "closed", closedAt: KICK_OFF });
});

test("a fixture that is resumed after its start opens with a later start, but for what a person closed", () => {
  const desk = deskWith(match([RESULT, FIRST_HALF]));
  desk.accept("changeFixture", SUSPEND);
  desk.accept("closeGame", { gameId: 2 });
  desk.tick(KICK_OFF);
  desk.accept("changeFixture", RESUME);
  desk.accept("recordStart", { fixtureId, startsAt: KICK_OFF + HOUR });
  expect(desk.statuses()).toEqual(["open", "closed"]);
});

test("resuming a finished match changes nothing, even if a market has no result", () => {
  const desk = deskWith(match([FIRST_HALF]));
  desk.accept("changeFixture", SUSPEND);
  desk.record(FINAL);
  expect([desk.accept("changeFixture", RESUME).changed, desk.statuses()]).toEqual([false, ["closed"]]);
});

test("a market that version 2 opened at half-time cannot be resumed once the book is raised", () => {
  const desk = deskWith(match([RESULT]), atVersion(2));
  desk.record({ state: "halfTime", halfTime: [1, 1] });
  desk.accept("rescheduleGame", { gameId, reason });
  desk.accept("changeFixture", SUSPEND);
  raise(desk);
  expect(desk.refusal("resumeGame", { gameId })).toEqual({ code: "wrong_status", gameStatus: "suspended" });
  desk.accept("changeFixture", RESUME);
  expect(desk.statuses()).toEqual(["closed"]);
});

test("a market that a person has opened despite a postponement opens again after a suspension", () => {
  const desk = deskWith(match([RESULT], { guess: { unknownSides: [] } }));
  desk.accept("recordFacts", { fixtureId, facts: { state: "postponed" } });
  desk.accept("rescheduleGame", { gameId, reason });
  const statuses = [true, false].flatMap((refuseGuessedPrices) => {
    desk.accept("setRules", { refuseGuessedPrices, reason });
    return desk.statuses();
  });
  expect(statuses).toEqual(["suspended", "open"]);
});

describe("while its feed is silent", () => {
  function silentAfter(step: (desk: Desk) => unknown): Desk {
    const desk = deskWith();
    desk.accept("reportFeed", { name: "own", report: { waiting: [] }, validMs: 1_000 });
    desk.accept("putFixture", match([FIRST_HALF], { feed: { name: "own" } }));
    step(desk);
    desk.tick(desk.now + 1_000);
    return desk;
  }

  test("a match that a person has taken over takes bets", () => {
    const desk = silentAfter((each) => each.accept("setControl", { fixtureId, by: "hand" }));
    expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("accepted");
  });

  test("a person who has suspended a match can open one of its markets", () => {
    const desk = silentAfter((each) => each.accept("changeFixture", SUSPEND));
    desk.accept("resumeGame", { gameId });
    expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("accepted");
  });

  test("a match that the feed had suspended shows the silence", () => {
    const desk = silentAfter((each) => each.accept("changeFixture", { ...SUSPEND, reason, byFeed: true }));
    expect(desk.game(1).reason).toBe("The data feed is silent");
  });

  test("a finished match is left alone", () => {
    const desk = silentAfter((each) => each.record(FINAL));
    expect(desk.accept("changeFixture", RESUME).changed).toBe(false);
  });
});

describe("new times", () => {
  test.each(["startsAt", "closesAt"])("are refused if %s has passed", (path) => {
    expect(deskWithGame().refusal("rescheduleGame", { gameId, [path]: START, reason })).toMatchObject({
      path,
    });
  });

  test("may be left out, which opens a game without an end", () => {
    const desk = deskWithGame({ closesAt: KICK_OFF });
    desk.tick(KICK_OFF);
    desk.accept("rescheduleGame", { gameId, reason });
    expect(lastAudit(desk)?.after).toEqual({ status: "open", startsAt: null, closesAt: null });
  });

  test.each([
    [2, undefined],
    [3, KICK_OFF],
  ] as const)("that are left out in version %i let a market close at %s", (version, closesAt) => {
    const desk = deskWith(match([RESULT]), atVersion(version));
    desk.accept("rescheduleGame", { gameId, reason });
    expect(desk.game(1).closesAt).toBe(closesAt);
  });

  test("let the model price a market that was closed", () => {
    const desk = deskWith(match([{ type: "1x2", pricing: {} }], { model: MODEL }));
    desk.accept("closeGame", { gameId });
    expect(lead(desk)).toBe(0);
    desk.accept("rescheduleGame", { gameId, reason });
    expect([lead(desk), desk.game(1).status]).toEqual([1, "open"]);
  });
});
