// @module-tag feature
// Importing, moving, finding and stopping fixtures.

import { describe, expect, it } from "vitest";
import { type CommandOf, minorUnits, unixMillis } from "../../src/index.ts";
import { Bench, HOUR, START, version1Book } from "../fixtures.ts";
import {
  command,
  deskWith,
  FIRST_HALF,
  KICK_OFF,
  MARGIN,
  market,
  match,
  prices,
  RESULT,
  race,
  reason,
  TOTAL,
} from "./desk.ts";

const LATER = KICK_OFF + 5 * HOUR;

describe("an import", () => {
  it("needs a book at version 2", () => {
    const bench = new Bench(version1Book({ openingBankroll: minorUnits(MARGIN) }));
    expect(bench.refuse(command("putFixture", match([RESULT])), "book_version")).toMatchObject({
      version: 1,
      needs: 2,
    });
  });

  it("opens new markets, and keeps old ones, their prices, and what it leaves out", () => {
    const desk = deskWith(match([RESULT], { inPlay: true, delayMs: 5000 }));
    expect(desk.accept("putFixture", match([market("1x2", [1.5, 4, 6])]))).toMatchObject({
      result: "same",
      gameIds: [1],
    });
    expect(desk.accept("putFixture", match([FIRST_HALF]))).toMatchObject({
      result: "changed",
      gameIds: [1, 2],
    });
    expect(desk.book.fixture("epl-1")).toMatchObject({
      inPlay: true,
      delayMs: 5000,
      state: "scheduled",
      main: { pricing: RESULT.pricing },
    });
    expect(desk.game(2).closesAt).toBe(KICK_OFF + 4 * HOUR);
    desk.accept("putFixture", match([], { inPlay: false }));
    expect(desk.game(2).closesAt).toBe(KICK_OFF);
  });

  it("takes a default line and the same line given as one market", () => {
    const desk = deskWith(match([market("outright", [1.9, 1.9])]));
    expect(desk.accept("putFixture", match([market("outright", [1.9, 1.9], 1)])).result).toBe("same");
  });

  it.each(
    Object.entries({
      "a blank in the ref": match([], { ref: "a b" }),
      "one participant": match([], { participants: ["A"] }),
      "a participant twice": match([], { participants: ["A", "A"] }),
      "three participants without a name": match([], { participants: ["A", "B", "C"] }),
      "a past start": match([], { startsAt: START - 1 }),
      "a delay above 30 s": match([], { delayMs: 30_001 }),
      "65 markets": match(Array.from({ length: 65 }, (_, at) => market("total", [1.9, 1.9], at + 1))),
      "neither odds nor a prior": match([RESULT, { ...TOTAL, pricing: {} }]),
      "too few odds": match([market("1x2", [2, 2])]),
      "odds and a commission": match([{ ...TOTAL, pricing: { ...TOTAL.pricing, commissionBp: 100 } }]),
      "a match market in a race": race(3, [RESULT]),
      "an outright of the first half": match([{ ...market("outright", [1.9, 1.9]), period: "firstHalf" }]),
      "two places without odds": match([{ type: "doubleChance", pricing: { prior: [4000, 3000, 3000] } }]),
      "a pool on a quarter line": match([
        { type: "total", line: 9, pricing: { strategy: "tote", prior: [5000, 5000] } },
      ]),
      "a pool with pushBp": match([
        { ...TOTAL, pricing: { strategy: "tote", prior: [5000, 5000], pushBp: 100 } },
      ]),
    }),
  )("with %s is refused whole", (_, fixture) => {
    const desk = deskWith();
    expect(desk.answer("putFixture", fixture)).toBe("invalid_request");
    expect([desk.book.fixtures().items, desk.book.games().items]).toEqual([[], []]);
  });

  it("is refused for its content, then the fixture's state, then the margin of all new markets", () => {
    const desk = deskWith(match([RESULT], { inPlay: true }), { openingBankroll: 2 * MARGIN });
    desk.record({ state: "halfTime", halfTime: [0, 0] });
    expect(
      desk.mending(
        "putFixture",
        match([FIRST_HALF, TOTAL], { competition: "Cup" }),
        { competition: "Premier League" },
        { markets: [TOTAL, market("bothScore", [1.9, 1.9])] },
        { markets: [TOTAL] },
      ),
    ).toEqual(["invalid_request", "wrong_status", "house_underfunded", "accepted"]);
  });

  it("can be repeated after the match, but changes nothing then", () => {
    const desk = deskWith(match([RESULT]));
    desk.now = KICK_OFF + HOUR;
    desk.record({ state: "final", score: [1, 0] });
    expect(desk.accept("putFixture", match([RESULT])).result).toBe("same");
    expect(desk.refusal("putFixture", match([], { startsAt: LATER }))).toEqual({
      code: "wrong_status",
      state: "final",
    });
  });

  it("answers a dry run as it answers the real one, also for repeated refs and when money runs out", () => {
    const desk = deskWith(undefined, { openingBankroll: 3 * MARGIN });
    const fixtures = [
      match([RESULT]),
      match([RESULT]),
      match([TOTAL]),
      match([], { name: "Other" }),
      match([RESULT, TOTAL], { ref: "b" }),
      match([TOTAL], { ref: "c" }),
    ];
    const commands = fixtures.map((fixture) => command("putFixture", fixture) as CommandOf<"putFixture">);
    const digest = desk.book.digest();
    const preview = commands.map(desk.book.previewFixtures(unixMillis(START)));
    expect(desk.book.digest()).toBe(digest);
    expect(commands.map((each) => desk.apply(each).outcome)).toEqual(preview);
  });
});

describe("the list of fixtures", () => {
  it("has the earliest start first, across pages and after a move", () => {
    const desk = deskWith();
    for (const [ref, hours] of [
      ["a", 1],
      ["b", 2],
      ["c", 2],
      ["d", 0],
      ["a", 3],
    ] as const) {
      desk.accept("putFixture", match([], { ref, startsAt: KICK_OFF + hours * HOUR }));
    }
    const first = desk.book.fixtures({ limit: 2 });
    const rest = desk.book.fixtures({ cursor: first.nextCursor! });
    expect([...first.items, ...rest.items].map(({ ref }) => ref)).toEqual(["d", "b", "c", "a"]);
  });

  it.each([
    ["koln BODO", 1],
    ["  glimt   KÖLN ", 1],
    ["Ko\u0308ln", 1],
    ["Köln - Bodø", 1],
    ["koln chelsea", 0],
    [".*", 0],
  ])("searched for %j has %i, as the list of games has", (q, found) => {
    const { book } = deskWith(match([TOTAL], { participants: ["1. FC Köln", "Bodø/Glimt"] }));
    expect([book.fixtures({ q }).items.length, book.games({ q }).items.length]).toEqual([found, found]);
  });
});

it("a fixture's exposure names the worst score, and adds the worst of markets that a score does not decide", () => {
  const desk = deskWith(match([RESULT, market("total", [1.9, 1.9], 1.5), FIRST_HALF]));
  desk.place(1, 3, 1000);
  desk.place(2, 2, 1000);
  desk.place(3, 1, 500);
  expect(desk.book.fixtureExposure(1)?.worst).toEqual({ score: [0, 1], result: -3000 - 900 - 500 });
});

describe("a suspension is lifted at the level where it was set", () => {
  const STEPS = {
    suspend: command("suspendGame", { gameId: 1 }),
    resume: command("resumeGame", { gameId: 1 }),
    close: command("closeGame", { gameId: 1 }),
    reschedule: command("rescheduleGame", { gameId: 1, startsAt: LATER, reason }),
    suspendFixture: command("changeFixture", { fixtureId: 1, to: "suspended" }),
    resumeFixture: command("changeFixture", { fixtureId: 1, to: "open" }),
    postpone: command("recordFacts", { fixtureId: 1, facts: { state: "postponed" } }),
    move: command("putFixture", match([], { startsAt: LATER })),
    briefPrices: command("setPrices", { gameId: 1, odds: prices(1.9, 1.9), validMs: 1000 }),
    prices: command("setPrices", { gameId: 1, odds: prices(1.8, 2) }),
    wait: START + 2000,
    kickOff: KICK_OFF,
  };

  it.each([
    ["suspendFixture", false],
    ["suspendFixture resumeFixture", true],
    ["suspendFixture resume", true],
    ["suspend suspendFixture resumeFixture", false],
    ["suspendFixture suspend resumeFixture", false],
    ["suspend resume suspendFixture resumeFixture", true],
    ["kickOff move", true],
    ["kickOff close move", false],
    ["close move", false],
    ["close reschedule", true],
    ["kickOff reschedule", true],
    ["suspend reschedule", false],
    ["suspend kickOff move", false],
    ["suspendFixture kickOff resumeFixture", false],
    ["suspendFixture kickOff move", false],
    ["kickOff suspendFixture move", false],
    ["suspendFixture kickOff move resumeFixture", true],
    ["postpone resumeFixture", false],
    ["postpone move", true],
    ["suspend postpone move", false],
    ["briefPrices wait", false],
    ["briefPrices wait prices", true],
    ["briefPrices wait briefPrices", true],
    ["briefPrices prices wait", true],
    ["briefPrices wait move", false],
    ["briefPrices wait resume", false],
    ["briefPrices wait suspend prices", false],
    ["briefPrices wait suspendFixture prices", false],
    ["briefPrices suspendFixture wait resumeFixture", false],
    ["briefPrices suspendFixture wait resumeFixture prices", true],
    ["briefPrices wait kickOff move prices", true],
  ])("after %s, bets are taken: %s", (steps, isOpen) => {
    const desk = deskWith(match([TOTAL]));
    for (const name of steps.split(" ")) {
      const step = STEPS[name as keyof typeof STEPS];
      if (typeof step === "number") desk.tick(step);
      else expect(desk.apply(step).outcome.status, name).toBe("accepted");
    }
    expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe(isOpen ? "accepted" : "betting_closed");
  });

  it("a game is rescheduled only without a result and into the future, and closes at its new start", () => {
    const desk = deskWith(match([RESULT, TOTAL]));
    desk.accept("voidGame", { gameId: 1, reason });
    expect(
      desk.mending(
        "rescheduleGame",
        { gameId: 9, startsAt: START - 1, reason },
        { gameId: 1 },
        { gameId: 2 },
        { startsAt: LATER },
      ),
    ).toEqual(["game_not_found", "wrong_status", "invalid_request", "accepted"]);
    desk.tick(LATER - 1);
    expect(desk.game(2).status).toBe("open");
    desk.tick(LATER);
    expect(desk.game(2).status).toBe("closed");
    // Without times it would get those of its fixture, which have passed.
    expect(desk.answer("rescheduleGame", { gameId: 2, reason })).toBe("invalid_request");
  });
});
