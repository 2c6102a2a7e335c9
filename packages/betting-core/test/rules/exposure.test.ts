// @module-tag feature
import { describe, expect, test } from "vitest";
import { atOnce } from "../../src/features/positions/steps.ts";
import { gameId } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import {
  type Desk,
  deskWith,
  KICK_OFF,
  type Market,
  market,
  match,
  race,
  reason,
  RESULT,
  TOTAL,
} from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import {
  type Choice,
  finish,
  fundedDesk,
  legOf,
  MARKETS,
  numberedMatch,
  payAll,
  place,
  preview,
} from "../multiples/multiples-desk.ts";
import { double, HOMES } from "../positions/positions-desk.ts";
import { alice, atVersion } from "./edges.ts";

const exposureOf = ({ book }: Desk, fixture = 1) => book.fixtureExposure(fixture)!;
const ofAllMatches = ({ book }: Desk) => atOnce(book.steps.multiplesIfScoresStay());

function score(desk: Desk, home: number, away: number, fixtureId = 1): void {
  desk.now = KICK_OFF;
  desk.accept("setLive", { fixtureId, live: { phase: "firstHalf", minute: 10, score: [home, away] } });
}

function settle(desk: Desk, id: number, winner: string): void {
  desk.accept("closeGame", { gameId: id });
  desk.accept("settleGame", { gameId: id, winner });
}

/** Places a double of this builder and the home side of another match. @returns what the house loses if it wins */
function build(desk: Desk, picks: Choice[], other: number): number {
  const { legs } = preview(desk, { legs: [legOf(desk, ...picks), legOf(desk, [other, 1])] });
  const builders = desk.book.multiples.priceBuilders({ legs }, desk.now);
  const { multipleId } = desk.accept("placeMultiple", {
    ...alice,
    stake: 100,
    legs,
    accept: "any",
    builders,
  });
  return desk.book.multiples.get(multipleId)!.potentialPayout - 100;
}

test("a fixture has warnings from version 3 on", () => {
  const warnings = ([2, 3] as const).map((version) =>
    exposureOf(deskWith(match([RESULT]), atVersion(version))),
  );
  expect(warnings.map((exposure) => exposure.warnings)).toEqual([undefined, []]);
});

describe("the worst case", () => {
  // The draw pays 350 and the other bet 190. Both can win, although no score of regular time says so.
  test.each<[string, Market, string]>([
    ["who wins in the end", market("winner", [1.9, 1.9]), "football"],
    ["who comes first", market("outright", [1.9, 1.9]), "football"],
    [
      "a handicap with overtime",
      { ...market("handicap", [1.9, 1.9], -0.5), period: "withOvertime" },
      "iceHockey",
    ],
  ])("has a draw next to a winning bet on %s", (_name, other, sport) => {
    const desk = deskWith(match([RESULT, other], { sport }));
    desk.place(1, 2, 100);
    desk.place(2, 1, 100);
    expect(exposureOf(desk).worst).toEqual({ score: [0, 0], result: -340 });
  });

  test("counts a market that needs the half-time score at its own worst outcome", () => {
    const desk = deskWith(match([RESULT, market("halfFull", Array<number>(9).fill(8))]));
    desk.place(1, 2, 100);
    desk.place(2, 1, 100);
    expect(exposureOf(desk).worst).toEqual({ score: [0, 0], result: -950 });
  });

  test("counts a settled market at its result, and the figure for the live score leaves it out", () => {
    const desk = deskWith(match([RESULT, TOTAL]));
    desk.place(1, 2, 100);
    desk.place(2, 2, 100);
    settle(desk, 2, "opt1");
    score(desk, 0, 0);
    expect(exposureOf(desk)).toMatchObject({ worst: { result: -150 }, ifScoreStays: -250 });
  });

  test("of a race has no score, and counts the deduction for a withdrawn runner", () => {
    const desk = deskWith(race(4, [market("outright", [4, 4, 4, 4])]));
    for (const outcome of [1, 2, 3, 4]) desk.place(1, outcome, outcome === 1 ? 1_000 : 100);
    desk.accept("withdrawOutcome", { gameId: 1, outcome: "opt1", deduction: 50, reason });
    expect(exposureOf(desk).worst).toEqual({ result: 50 });
  });

  test("lets no withdrawn runner win, even before ticks have reached its legs", () => {
    const desk = fundedDesk(1);
    desk.accept("putFixture", race(4, [market("outright", [4, 4, 4, 4])]));
    double(desk, 100);
    desk.accept("withdrawOutcome", { gameId: 4, outcome: "opt1", reason });
    expect(exposureOf(desk, 2).worst.result).toBeGreaterThanOrEqual(-100);
  });

  test("takes no void leg for a winner", () => {
    const desk = fundedDesk();
    place(desk, 100, [...HOMES, [7, 1]]);
    desk.accept("voidGame", { gameId: 4, reason });
    payAll(desk);
    expect(exposureOf(desk).worst.result).toBe(-300);
  });

  test("of one market lets a builder's picks in other markets win", () => {
    const desk = fundedDesk(2);
    const loss = build(
      desk,
      [
        [1, 1],
        [2, 2],
      ],
      4,
    );
    const results = desk.book.exposure(gameId(1))!.outcomes.map(({ multiples }) => multiples);
    expect(results).toEqual([-loss, 100, 100]);
  });
});

describe("if the score stays", () => {
  test("is unknown with only a half-time score", () => {
    const desk = deskWith(match([RESULT]));
    desk.record({ state: "halfTime", halfTime: [1, 0] });
    expect(exposureOf(desk)).not.toHaveProperty("ifScoreStays");
  });

  test("the first match of a tie decides no bet on who goes through", () => {
    const desk = fundedDesk(0);
    desk.accept("putFixture", match([market("winner", [1.9, 1.9])], { tie: { ref: "semi", leg: 1 } }));
    desk.accept("putFixture", numberedMatch(2));
    desk.place(1, 2, 100);
    place(desk, 100, [
      [1, 2],
      [2, 1],
    ]);
    score(desk, 1, 0);
    expect([exposureOf(desk).ifScoreStays, ofAllMatches(desk)]).toEqual([-90, 0]);
  });

  test("a market keeps the result that it has", () => {
    const desk = fundedDesk(2);
    double(desk);
    settle(desk, 1, "opt1");
    payAll(desk);
    score(desk, 0, 0);
    expect(ofAllMatches(desk)).toBe(0);
  });

  test("a builder waits until ticks have brought it the result of one of its picks", () => {
    const desk = fundedDesk(0);
    desk.accept("putFixture", numberedMatch(1, [RESULT, TOTAL, market("bothScore", [1.9, 1.9])]));
    desk.accept("putFixture", numberedMatch(2));
    build(
      desk,
      [1, 2, 3].map((game) => [game, 1]),
      4,
    );
    score(desk, 1, 0);
    expect(exposureOf(desk).ifScoreStays).toBe(100);
    desk.accept("voidGame", { gameId: 2, reason });
    expect(exposureOf(desk).ifScoreStays).toBe(0);
  });
});

test("a market shows no load once its last leg is void", () => {
  const desk = fundedDesk(2);
  desk.accept("voidMultiple", { multipleId: double(desk), reason });
  expect(exposureOf(desk).markets[0]).not.toHaveProperty("loadMax");
});

test("a leg whose game is in the archive costs no read of a file", () => {
  const desk = fundedDesk(1, new ArchivingDesk());
  desk.policy = { rows: 2 };
  desk.accept("putFixture", numberedMatch(2, MARKETS, { startsAt: KICK_OFF + 365 * DAY }));
  double(desk);
  finish(desk, 1, 1, 0);
  desk.age(100);
  const { games, files } = stateOf.get(desk.book)!;
  expect(games.isArchived(1)).toBe(true);
  files.clear();
  desk.files.isReadable = false;
  atOnce(desk.book.steps.prepareExposure([gameId(1)]));
  expect(ofAllMatches(desk)).toBe(0);
});

test("a multiple counts if its sale fell between two steps of a read, and was undone later", () => {
  const desk = fundedDesk(2);
  for (let count = 0; count < 129; count++) double(desk, 100);
  const steps = desk.book.steps.prepareExposure([gameId(1)]);
  expect(steps.next().done).toBe(false);
  desk.accept("cashOutMultiple", { ...alice, multipleId: 129, price: 1, accept: "any" });
  atOnce(steps);
  desk.accept("voidMultipleSale", { multipleId: 129, reason });
  expect(exposureOf(desk).legs?.open).toBe(129);
});
