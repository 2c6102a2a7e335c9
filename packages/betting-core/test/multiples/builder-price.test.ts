import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fitMatch, type MarketKind, type MatchModel, priceMarkets } from "../../src/index.ts";
import { gradeMarket } from "../../src/markets/grade-market.ts";
import { deskWith, reason } from "../contract/desk.ts";
import { budget } from "../support/budget.ts";
import { type Choice, fundedDesk, legOf, multiple, numberedMatch, preview } from "./multiples-desk.ts";

/** These are the games 1, 2, … A builder's model is fitted to the first two. */
const KINDS: MarketKind[] = [
  { type: "1x2" },
  { type: "total", line: 10 },
  { type: "doubleChance" },
  { type: "handicap", line: -6 },
  { type: "europeanHandicap", line: 4 },
  { type: "bothScore" },
  { type: "correctScore", line: 12 },
  { type: "halfFull" },
  { type: "1x2", period: "firstHalf" },
  { type: "total", line: 2, period: "firstHalf" },
];
const GOALS_MAX = 15;
const FIRST_HALF_SHARE = 0.45;

const rate = fc.integer({ min: 60, max: 260 }).map((hundredths) => hundredths / 100);
const matches = fc.record({
  home: rate,
  away: rate,
  builderCutBp: fc.constantFrom(0, 500),
  hasModel: fc.boolean(),
  // A trader's prices by hand may be far too long, or too short.
  errors: fc.array(fc.constantFrom(0.9, 1, 1.3, 3), { minLength: KINDS.length, maxLength: KINDS.length }),
  builders: fc.array(
    fc.uniqueArray(fc.tuple(fc.integer({ min: 1, max: KINDS.length }), fc.nat(16)), {
      minLength: 2,
      maxLength: 6,
      selector: ([game]) => game,
    }),
    { minLength: 40, maxLength: 40 },
  ),
});

test("a builder never pays more than the model's fair odds, less the cut", async () => {
  let priced = 0;
  const holds = fc.property(matches, ({ home, away, builderCutBp, hasModel, errors, builders }) => {
    const odds = priceMarkets({ home, away, closeness: 0.925 }, KINDS, { overroundBp: 500 }).map(
      (market, at) => market.map((each) => byHand(each ?? 0, at < 2 ? 1 : errors[at]!)),
    );
    const from = [0, 1].map((at) => ({ ...KINDS[at]!, odds: odds[at]! }));
    const source = hasModel ? { expectedGoals: [away, home] as const } : { from };
    const markets = KINDS.map((kind, at) => ({ ...kind, pricing: { odds: odds[at]!, margin: 100_000_000 } }));
    const desk = fundedDesk(0, deskWith(undefined, { refuseUnsafePricing: false }));
    desk.accept("setRules", { multiples: { builderCutBp }, reason });
    desk.accept("putFixture", numberedMatch(1, markets, hasModel ? { model: source } : {}));
    const chanceOf = naiveChances(fitMatch(source)!);
    for (const builder of builders) {
      const picks = builder.map(([game, number]): Choice => [game, 1 + (number % odds[game - 1]!.length)]);
      const legs = [{ ...legOf(desk, ...picks), odds: 10_000_000 }];
      const { code } = preview(desk, { legs });
      if (code === "outcome_not_offered") continue;
      const prices = desk.book.multiples.priceBuilders({ legs } as never);
      const order = { actor: "alice", stake: 100, accept: "any", legs, builders: prices };
      const { id, potentialPayout } = multiple(desk, desk.accept("placeMultiple", order).multipleId);
      const chance = chanceOf(picks);
      expect(chance).toBeGreaterThan(0);
      expect(potentialPayout * chance).toBeLessThanOrEqual(100 * (1 - builderCutBp / 10_000) + 1e-6);
      desk.accept("voidMultiple", { multipleId: id, reason });
      priced++;
    }
  });
  const numRuns = budget(8, 400, 1);
  await fc.assert(holds, { numRuns, seed: 39, endOnFailure: true });
  expect(priced).toBeGreaterThan(10 * numRuns);
});

function byHand(odds: number, error: number): number {
  const rounded = Math.floor((odds * error) / 100) * 100;
  return odds === 0 ? 0 : Math.min(10_000_000, Math.max(10_100, rounded));
}

/** The chance that all picks win. It lists the goals of both sides in both halves, and shares no sum with the book. */
function naiveChances({ home, away, closeness }: MatchModel): (picks: readonly Choice[]) => number {
  const endings = goalsOf(home).flatMap((ofHome) =>
    goalsOf(away).map((ofAway) => ({
      state: "final" as const,
      score: [ofHome.all, ofAway.all] as const,
      halfTime: [ofHome.first, ofAway.first] as const,
      weight: ofHome.weight * ofAway.weight * closeness ** Math.abs(ofHome.all - ofAway.all),
    })),
  );
  const weightOf = (picks: readonly Choice[]): number =>
    endings
      .filter((ending) =>
        picks.every(([game, outcome]) => gradeMarket(KINDS[game - 1]!, ending, 2)![outcome - 1] === "won"),
      )
      .reduce((sum, { weight }) => sum + weight, 0);
  const whole = weightOf([]);
  return (picks) => weightOf(picks) / whole;
}

function goalsOf(rate: number): { all: number; first: number; weight: number }[] {
  const poisson = (mean: number, goals: number): number =>
    goals === 0 ? 1 : (poisson(mean, goals - 1) * mean) / goals;
  return Array.from({ length: GOALS_MAX + 1 }, (_, all) =>
    Array.from({ length: all + 1 }, (__, first) => ({
      all,
      first,
      weight: poisson(rate * FIRST_HALF_SHARE, first) * poisson(rate * (1 - FIRST_HALF_SHARE), all - first),
    })),
  ).flat();
}
