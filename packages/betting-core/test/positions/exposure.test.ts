// @module-tag feature
import { expect, test } from "vitest";
import { atOnce } from "../../src/features/positions/steps.ts";
import { type FixtureExposureView, gameId, restoreBook } from "../../src/index.ts";
import { Desk, FIRST_HALF, KICK_OFF, MARGIN, market, race, reason } from "../contract/desk.ts";
import { START } from "../fixtures.ts";
import {
  finish,
  fundedDesk,
  legOf,
  MARKETS,
  numberedMatch,
  payAll,
  place,
  preview,
} from "../multiples/multiples-desk.ts";
import { budget } from "../support/budget.ts";
import { Random } from "../support/random.ts";
import { builder, double, raise } from "./positions-desk.ts";

function exposureOf({ book }: Desk, fixture = 1): FixtureExposureView {
  return book.fixtureExposure(fixture)!;
}

function score(desk: Desk, fixtureId: number, home: number, away: number): void {
  desk.now = KICK_OFF;
  desk.accept("setLive", { fixtureId, live: { phase: "firstHalf", minute: 10, score: [home, away] } });
}

test("the worst score counts singles and multiples together, whose other legs win", () => {
  const desk = fundedDesk();
  desk.place(1, 3, 500);
  expect(exposureOf(desk)).not.toHaveProperty("legs");
  double(desk);
  expect(exposureOf(desk)).toMatchObject({
    worst: { score: [1, 0], result: 500 - 3_000 },
    singles: { worst: -1_500 },
    legs: { open: 1, staked: 1_000 },
    markets: [
      {
        loadMax: MARGIN,
        outcomes: [{ result: 500, multiples: -3_000, load: 1_000 }, { multiples: 1_000, load: 0 }, {}],
      },
      {},
      {},
    ],
  });
  expect(exposureOf(desk).markets[1]).not.toHaveProperty("loadMax");
  expect(desk.book.exposure(gameId(1))).toMatchObject({ worstCase: 1_500, legs: 1 });
});

test("the sums follow each change of a multiple", () => {
  const desk = fundedDesk();
  const worst = (): number => exposureOf(desk).worst.result;
  double(desk);
  desk.now++;
  double(desk, 100);
  expect(worst()).toBe(-3_300);
  desk.accept("voidBets", { gameId: 4, from: START, until: START + 1, reason });
  expect(worst()).toBe(-1_300);
  desk.accept("voidBets", { gameId: 1, from: START + 1, reason });
  expect(exposureOf(desk)).toMatchObject({ worst: { result: -1_000 }, legs: { open: 1, staked: 1_000 } });
  desk.accept("voidMultiple", { multipleId: 1, reason });
  expect(worst()).toBe(0);
  expect(exposureOf(desk)).not.toHaveProperty("legs");
});

test("if the score stays, a multiple counts once that ends it; over all matches it counts once", () => {
  const desk = fundedDesk();
  const ofAll = (): number => atOnce(desk.book.steps.multiplesIfScoresStay());
  const stays = () => [exposureOf(desk).ifScoreStays, exposureOf(desk, 2).ifScoreStays, ofAll()];
  desk.place(1, 1, 100);
  double(desk);
  expect(stays()).toEqual([undefined, undefined, 0]);
  score(desk, 1, 0, 0);
  score(desk, 2, 0, 0);
  expect(stays()).toEqual([1_100, 1_000, 1_000]);
  score(desk, 1, 1, 0);
  score(desk, 2, 1, 0);
  expect(stays()).toEqual([-100, 0, -3_000]);
  desk.record({ state: "final", score: [1, 0] }, { fixtureId: 2 });
  payAll(desk);
  expect(exposureOf(desk)).toMatchObject({ ifScoreStays: -3_100, singles: { ifScoreStays: -100 } });
  expect(ofAll()).toBe(-3_000);
  expect(desk.book.multiples.exposure()).toMatchObject({ staked: 1_000, worst: -3_000 });
  desk.accept("voidMultiple", { multipleId: 1, reason });
  expect(ofAll()).toBe(0);
});

test("a builder counts once, and wins only where all its picks do", () => {
  const desk = fundedDesk();
  const { potentialPayout } = desk.book.multiples.get(builder(desk))!;
  expect(exposureOf(desk)).toMatchObject({
    worst: { score: [2, 1], result: 1_000 - potentialPayout },
    legs: { open: 1 },
  });
  expect(desk.book.exposure(gameId(2))?.outcomes).toMatchObject([
    { multiples: 1_000 - potentialPayout },
    { multiples: 1_000 },
  ]);
});

test("a market that no final score decides counts at its own worst outcome", () => {
  const desk = fundedDesk(1);
  desk.accept("putFixture", numberedMatch(2, [...MARKETS, FIRST_HALF]));
  place(desk, 100, [
    [1, 1],
    [7, 1],
  ]);
  place(desk, 100, [
    [1, 1],
    [7, 3],
  ]);
  expect(exposureOf(desk, 2).worst.result).toBe(200 - 800);
});

test("an each-way bet may be placed when another runner wins", () => {
  const desk = fundedDesk(0);
  desk.accept(
    "putFixture",
    race(4, [market("outright", [3, 4, 4, 5]), market("outright", [1.6, 2, 2, 2.2], 2)]),
  );
  const legs = [{ ...legOf(desk, [1, 1]), place: { gameId: 2, odds: 16_000 } }];
  desk.accept("placeMultiple", { actor: "alice", stake: 100, legs, accept: "exact" });
  const results = (game: number) =>
    desk.book.exposure(gameId(game))?.outcomes.map(({ multiples }) => multiples);
  expect(results(1)).toEqual([-260, 40, 40, 40]);
  expect(results(2)).toEqual([-260, -260, -260, -260]);
  expect(exposureOf(desk)).toMatchObject({ worst: { result: -260 }, legs: { open: 1 } });
});

test("a game with a result shows no legs, even before ticks have paid them", () => {
  const desk = fundedDesk();
  double(desk);
  expect(exposureOf(desk).legs?.open).toBe(1);
  desk.record({ state: "final", score: [0, 1] });
  expect(exposureOf(desk)).not.toHaveProperty("legs");
});

test("on the last match of a day, the worst case is the worst that any score pays, and the preview is what it pays", async () => {
  for (let seed = 1; seed <= budget(4, 200, 2); seed++) {
    const random = new Random(seed);
    const desk = fundedDesk(3, new Desk({ version: seed % 2 === 0 ? 3 : 4 }));
    const pick = (match: number) => [3 * match - random.below(3), 1 + random.below(2)] as const;
    for (let count = 0; count < 30; count++) {
      const own =
        random.below(4) === 0
          ? legOf(desk, [1, 1 + random.below(3)], [2, 1 + random.below(2)])
          : legOf(desk, pick(1));
      const folds = random.pick([[3], [2], [1, 2, 3]]);
      const { legs } = preview(desk, { legs: [legOf(desk, pick(2)), own, legOf(desk, pick(3))], folds });
      const builders = desk.book.multiples.priceBuilders({ legs }, desk.now);
      desk.accept("placeMultiple", {
        actor: "alice",
        stake: 7 + random.below(90),
        legs,
        folds,
        builders,
        accept: "any",
      });
      desk.place(...pick(1), 10 + random.below(300));
      if (count % 7 === 0) exposureOf(desk);
      desk.now++;
    }
    raise(desk);
    desk.accept("voidFixtureBets", {
      fixtureId: 1 + random.below(2),
      from: START + 5,
      until: START + 9,
      reason,
    });
    for (const match of [2, 3]) finish(desk, match, random.below(3), random.below(3));
    const results: number[] = [];
    for (const goals of [
      [0, 0],
      [1, 0],
      [0, 1],
      [2, 1],
      [1, 2],
      [2, 2],
    ] as const) {
      const copy = Object.assign(new Desk(), { book: await restoreBook(desk.book.snapshot().encode()) });
      score(copy, 1, goals[0], goals[1]);
      const { ifScoreStays, legs } = exposureOf(copy);
      const facts = { state: "final", score: goals } as const;
      const previewed = copy.book.previewFacts(1, facts);
      const { paid } = copy.book.multiples.totals();
      const { bookResult } = copy.record(facts);
      payAll(copy);
      const toMultiples = copy.book.multiples.totals().paid - paid;
      expect(previewed).toMatchObject({ multiples: { paid: toMultiples, open: 0 } });
      expect(ifScoreStays).toBe(bookResult + legs!.staked - toMultiples);
      results.push(ifScoreStays!);
    }
    expect(exposureOf(desk).worst.result).toBe(Math.min(...results));
  }
});
