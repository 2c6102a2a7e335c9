// @module-tag feature
// What an import may say, and what it changes in a fixture that the book has.
import { describe, expect, test } from "vitest";
import { ROWS_MAX } from "../../src/kernel/base/units.ts";
import type { CommandOf } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import {
  command,
  Desk,
  deskWith,
  type Fields,
  KICK_OFF,
  market,
  match,
  race,
  reason,
  RESULT,
  TOTAL,
} from "../contract/desk.ts";
import { firstHalf, lead, MODEL } from "../contract/live-desk.ts";
import { HOUR, START } from "../fixtures.ts";
import { atVersion, pretend, told } from "./edges.ts";

type Row = Partial<Fields<"putFixture">>;

const fixtureId = 1;
const LATER = KICK_OFF + HOUR;
const MODELLED = { type: "1x2", pricing: {} };

function imports(desk: Desk, row: Row) {
  return desk.book.fixture(desk.accept("putFixture", match([], row)).fixtureId);
}

function dryRun(desk: Desk, ...rows: Row[]): string[] {
  const next = desk.book.previewFixtures();
  return rows
    .map((row) => next(command("putFixture", match([], row)) as CommandOf<"putFixture">))
    .map((outcome) => (outcome.status === "accepted" ? outcome.result : outcome.status));
}

describe("refusals", () => {
  test.each<[string, Row]>([
    ["closesAt", { closesAt: KICK_OFF }],
    ["numbers", { numbers: [1, 2, 2] }],
    ["numbers", { numbers: [1, 1_000] }],
    ["colours", { colours: [[]] }],
    ["colours", { colours: [[], ["red"]] }],
    ["competition", { competition: "" }],
    ["name", { name: "" }],
    ["participants", { participants: ["Arsenal", ""] }],
    ["markets.1", { markets: [RESULT, RESULT] }],
    ["tie.leg", { tie: { ref: "semi", leg: 3 }, model: MODEL }],
    ["model", { ...race(3, []), sport: "football", model: MODEL }],
  ])("name the field %s: %j", (path, row) => {
    expect(deskWith().refusal("putFixture", match([], row))).toMatchObject({ path });
  });

  test("a handicap without a line is not the known one of 0", () => {
    const desk = deskWith(match([market("handicap", [1.9, 1.9], 0)]));
    expect(desk.refusal("putFixture", match([market("handicap", [1.9, 1.9])]))).toMatchObject({
      path: "markets.0.line",
    });
  });

  test("a fixture has at most 64 markets", () => {
    const markets = Array.from({ length: 64 }, (_, goals) => market("total", [1.9, 1.9], goals + 0.5));
    expect(dryRun(deskWith(), { markets }, { markets: [RESULT] })).toEqual(["created", "rejected"]);
  });

  test("the book's last row takes a market", () => {
    const desk = new Desk();
    Object.defineProperty(stateOf.get(desk.book)?.games, "count", { value: ROWS_MAX - 1 });
    expect(dryRun(desk, { markets: [RESULT] }, { markets: [TOTAL] })).toEqual(["created", "rejected"]);
  });

  test("a house in debt can import a fixture, but open no market", () => {
    const desk = new Desk();
    pretend(desk, { house: -1 });
    expect(dryRun(desk, {}, { markets: [RESULT] })).toEqual(["created", "rejected"]);
  });

  test("a dry run remembers its changes, and keeps its ties apart", () => {
    const semi = { tie: { ref: "semi", leg: 1 } };
    const final = { ref: "other", tie: { ref: "final", leg: 1 } };
    expect(dryRun(deskWith(match([])), semi, semi, final)).toEqual(["changed", "same", "created"]);
  });
});

describe("times", () => {
  test("an end of play stays until the start reaches it, and always once play is reported", () => {
    const desk = deskWith(match([], { inPlay: true, closesAt: LATER }));
    expect(imports(desk, { startsAt: LATER - 1 })?.closesAt).toBe(LATER);
    expect(imports(desk, { startsAt: LATER })?.closesAt).toBeUndefined();
    imports(desk, { closesAt: LATER });
    desk.accept("setLive", firstHalf([0, 0]));
    expect(imports(desk, { startsAt: LATER })?.closesAt).toBe(LATER);
  });

  test("an unchanged start stays provisional and postponed, and can be confirmed in play", () => {
    const desk = deskWith(match([], { provisional: true }));
    desk.record({ state: "postponed" });
    expect(imports(desk, { delayMs: 1 })).toMatchObject({ provisional: true, state: "postponed" });
    desk.accept("setLive", firstHalf([0, 0]));
    expect(imports(desk, { provisional: false })?.provisional).toBeUndefined();
  });

  test("no import moves a real start, unless the match is postponed", () => {
    const desk = deskWith(match([]));
    desk.accept("recordStart", { fixtureId, startsAt: START });
    const kept = { startsAt: START, realStart: { at: START } };
    expect(imports(desk, { startsAt: START, delayMs: 1 })).toMatchObject(kept);
    expect(imports(desk, { feed: { name: "own" } })).toMatchObject(kept);
    desk.record({ state: "postponed" });
    expect(imports(desk, { startsAt: LATER })?.startsAt).toBe(LATER);
  });

  test("a market keeps its own times while its fixture's stay", () => {
    const desk = deskWith(match([RESULT]));
    desk.accept("rescheduleGame", { gameId: 1, closesAt: KICK_OFF - 1, reason });
    imports(desk, { markets: [TOTAL] });
    expect(desk.game(1).closesAt).toBe(KICK_OFF - 1);
  });
});

describe("names", () => {
  test("a market takes each new name, and changes only if it shows that name", () => {
    const desk = deskWith(match([RESULT, TOTAL], { name: "Derby" }));
    const total = desk.game(2);
    imports(desk, { participants: ["Gunners", "Chelsea"] });
    expect(desk.game(1).outcomes[0]?.label).toBe("Gunners");
    expect(desk.game(2)).toEqual(total);
  });

  test("a market takes the title that it has in a new sport", () => {
    const desk = deskWith(match([market("winner", [1.9, 1.9])]));
    expect(desk.game(1).question).toMatch(/To qualify/);
    imports(desk, { sport: "basketball" });
    expect(desk.game(1).question).not.toMatch(/To qualify/);
  });
});

describe("models", () => {
  const standardMarkets = [{ type: "1x2" }, { type: "1x2", period: "firstHalf" }];

  test("the last prices of an ended model stay, also against an import without updatePrices", () => {
    const desk = deskWith(match([MODELLED], { model: MODEL }));
    lead(desk);
    desk.accept("setModel", { fixtureId });
    expect(imports(desk, { model: MODEL })?.model).toBeUndefined();
    expect(desk.statuses()).toEqual(["open"]);
  });

  test("an import with an unchanged model does not raise the limit of its old prices", () => {
    const desk = deskWith();
    desk.accept("setRules", { risk: {}, reason });
    const row = { markets: [MODELLED], model: MODEL, startsAt: START + 8 * HOUR };
    imports(desk, row);
    lead(desk, 7 * HOUR);
    const tooHigh = () => desk.refusal("placeBet", desk.slip(1, 1, 900_000));
    const before = tooHigh();
    expect(before).toHaveProperty("cap");
    expect(imports(desk, { ...row, delayMs: 1 })).not.toHaveProperty("modelAt");
    expect(tooHigh()).toEqual(before);
  });

  test("another sport suspends the model's markets, and shows a priced one first", () => {
    const desk = deskWith(match([MODELLED, TOTAL], { model: MODEL }));
    expect(desk.book.fixture(1)?.main?.id).toBe(1);
    lead(desk);
    expect(imports(desk, { sport: "basketball" })?.main?.id).toBe(2);
    expect(desk.statuses()).toEqual(["suspended", "open"]);
  });

  test("standard markets need a model, and must differ", () => {
    const desk = deskWith();
    expect(imports(desk, { standardMarkets })?.gameIds).toEqual([]);
    const twice = [...standardMarkets, ...standardMarkets];
    expect(desk.answer("setModel", { fixtureId, model: MODEL, standardMarkets: twice })).toBe(
      "invalid_request",
    );
  });

  test.each([
    ["halfTime", 1],
    ["final", 0],
  ])("standard markets leave out what is over at %s", (state, count) => {
    const desk = deskWith(match([], { model: MODEL, inPlay: true }));
    desk.record({ state, halfTime: [0, 0] });
    expect(imports(desk, { standardMarkets })?.gameIds).toHaveLength(count);
  });
});

test("an import tells of the house's money only if it opens a market", () => {
  const desk = deskWith();
  expect(told(desk, "putFixture", match([]))).toEqual(["fixtureChanged"]);
  expect(told(desk, "putFixture", match([RESULT]))).toContain("bookChanged");
});

describe("older books", () => {
  test.each([
    [2, "rejected"],
    [3, "changed"],
  ] as const)("at version %i, a past start or another name is %s", (version, answer) => {
    const desk = deskWith(match([RESULT]), atVersion(version));
    desk.tick(KICK_OFF);
    expect(dryRun(desk, {}, { name: "Derby" }, { startsAt: START })).toEqual(["same", answer, answer]);
  });

  test.each([
    [2, LATER],
    [3, KICK_OFF],
  ] as const)(
    "a new start moves the markets of a reported match only before version 3: %i",
    (version, startsAt) => {
      const desk = deskWith(match([RESULT], { inPlay: true }), atVersion(version));
      desk.record({ state: "halfTime", halfTime: [0, 0] });
      imports(desk, { startsAt: LATER });
      expect(desk.game(1).startsAt).toBe(startsAt);
    },
  );

  test.each([
    [2, 1],
    [3, 2],
  ] as const)(
    "at version %i, only a new start opens a postponed market, whose own version rises by %i",
    (version, steps) => {
      const desk = deskWith(match([RESULT]), atVersion(version));
      desk.record({ state: "postponed" });
      imports(desk, { inPlay: true });
      const before = desk.game(1);
      expect(before.status).toBe("closed");
      imports(desk, { startsAt: LATER });
      expect(desk.game(1)).toMatchObject({ status: "open", version: before.version + steps });
    },
  );

  test("at version 2, a new market offers a runner that another has withdrawn", () => {
    const desk = deskWith(race(4, [market("outright", [3, 3, 3, 3])]), atVersion(2));
    desk.accept("withdrawOutcome", { gameId: 1, outcome: "opt4", reason });
    desk.accept("putFixture", race(4, [market("outright", [1.5, 1.5, 1.5, 1.5], 2)]));
    expect(desk.answer("placeBet", desk.slip(2, 4, 100))).toBe("accepted");
  });
});
