import { expect, test } from "vitest";
import {
  fairChances,
  fitMatch,
  gradeMarket,
  jointChance,
  type MarketKind,
  type MatchModel,
  type MatchMoment,
  momentFault,
  type PricedMarket,
  priceMarkets,
  removeMargin,
  sourceFault,
} from "../../src/index.ts";
import { budget } from "../support/budget.ts";
import { Random } from "../support/random.ts";

const RESULT: PricedMarket = { type: "1x2", odds: [19_500, 36_000, 41_000] };
const TOTAL: PricedMarket = { type: "total", line: 10, odds: [19_000, 19_500] };
const EXAMPLE = fitMatch({ from: [RESULT, TOTAL] })!;
const KINDS: MarketKind[] = [
  { type: "1x2" },
  { type: "doubleChance" },
  { type: "drawNoBet" },
  { type: "total", line: 8 },
  { type: "total", line: 11 },
  { type: "handicap", line: -3 },
  { type: "europeanHandicap", line: 4 },
  { type: "bothScore" },
  { type: "correctScore" },
  { type: "halfFull" },
  { type: "1x2", period: "firstHalf" },
  { type: "total", line: 6, period: "firstHalf" },
];

const near = (values: number[], digits: number): unknown[] =>
  values.map((value) => expect.closeTo(value, digits));
const factorial = (n: number): number => (n === 0 ? 1 : n * factorial(n - 1));

/** Every pair of half-time and final score with its chance, from four counts of goals. */
function naiveEndings({ home, away, closeness }: MatchModel, { minute, score, halfTime }: MatchMoment) {
  const first = halfTime ? 0 : (0.45 * Math.max(1, 48 - minute)) / 48;
  const second = halfTime ? (0.55 * Math.max(1, 96 - minute)) / 51 : 0.55;
  const side = (rate: number) =>
    Array.from({ length: 256 }, (_, cell) => [cell >> 4, cell & 15] as const)
      .filter(([early, late]) => early + late <= 15)
      .map(([early, late]) => {
        const weight =
          ((rate * first) ** early / factorial(early)) * ((rate * second) ** late / factorial(late));
        return { early, all: early + late, weight };
      })
      .filter(({ weight }) => weight > 1e-7);
  const endings = side(home).flatMap((h) =>
    side(away).map((a) => {
      const final = [score[0] + h.all, score[1] + a.all] as const;
      const half = halfTime ?? ([score[0] + h.early, score[1] + a.early] as const);
      const weight = h.weight * a.weight * closeness ** Math.abs(final[0] - final[1]);
      return { state: "final" as const, score: final, halfTime: half, weight };
    }),
  );
  const sum = endings.reduce((total, { weight }) => total + weight, 0);
  return endings.map((ending) => ({ ...ending, weight: ending.weight / sum }));
}

function randomMatch(random: Random): [MatchModel, MatchMoment] {
  const [home, away] = [0.3 + 2.5 * random.fraction(), 0.3 + 2 * random.fraction()];
  const minute = random.below(100);
  const score = [random.below(3), random.below(3)] as const;
  const halfTime = [random.below(score[0] + 1), random.below(score[1] + 1)] as const;
  return [
    { home, away, closeness: 0.8 + 0.3 * random.fraction() },
    { minute, score, ...(minute > 50 && { halfTime }) },
  ];
}

test("Shin's method gives the values that penaltyblog and Python's shin publish", () => {
  expect(removeMargin([27_000, 23_000, 44_000])).toEqual(near([0.359344, 0.423244, 0.217412], 5));
  expect(removeMargin([26_000, 24_000, 43_000])).toEqual(near([0.372994, 0.404779, 0.222227], 5));
  expect(removeMargin([40_000, 20_000])).toEqual(near([1 / 3, 2 / 3], 12));
});

test("without a pull, the rates of R's goalmodel give its chances", () => {
  const chances = fairChances({ home: 2.0986, away: 1.0272, closeness: 1 }, { type: "1x2" });
  expect(chances).toEqual(near([0.6197118, 0.2035688, 0.1767195], 3));
});

test("the manual's example has its numbers and odds, before the match and in play", () => {
  expect([EXAMPLE.home, EXAMPLE.away, EXAMPLE.closeness]).toEqual(near([1.7063, 1.0664, 0.9208], 3));
  expect(fitMatch({ from: [TOTAL, RESULT] })).toEqual(EXAMPLE);
  const kinds = [KINDS[5]!, KINDS[7]!, KINDS[10]!];
  expect(priceMarkets(EXAMPLE, kinds, { overroundBp: 500 })).toEqual([
    [21_800, 16_800],
    [17_400, 20_900],
    [25_600, 23_000, 44_200],
  ]);
  const now: MatchMoment = { minute: 70, score: [0, 1], halfTime: [0, 0] };
  const [handicap, , firstHalf] = priceMarkets(EXAMPLE, kinds, { overroundBp: 500, now });
  expect(handicap).toEqual([126_500, 10_200]);
  expect(firstHalf).toEqual([null, null, null]);
});

test("a fit finds the model that made the prices, in all three forms", () => {
  const random = new Random(1);
  for (let round = 0; round < budget(200, 20_000); round++) {
    const [model] = randomMatch(random);
    const usual = { ...model, closeness: 0.925 };
    const handicap: MarketKind = { type: "handicap", line: random.below(9) - 4 };
    const total: MarketKind = { type: "total", line: 7 + random.below(6) };
    const forms = [
      [model, [KINDS[0]!, total]],
      [usual, [handicap, total]],
      [usual, [KINDS[0]!]],
    ] as const;
    for (const [truth, kinds] of forms) {
      const from = kinds.map((kind) => ({ ...kind, odds: fairChances(truth, kind).map((q) => 10_000 / q) }));
      expect(Object.values(fitMatch({ from })!)).toEqual(near(Object.values(truth), 5));
    }
  }
});

test("prices that no plausible match has get no fit, and a wrong source names its field", () => {
  expect(fitMatch({ from: [{ type: "1x2", odds: [90_000, 12_000, 90_000] }, TOTAL] })).toBeUndefined();
  expect(fitMatch({ from: [RESULT, { ...TOTAL, line: 400 }] })).toBeUndefined();
  expect(fitMatch({ expectedGoals: [1.7, 1.1] })).toEqual({ home: 1.7, away: 1.1, closeness: 0.925 });
  expect(sourceFault({ expectedGoals: [0, 1] })?.path).toBe("expectedGoals");
  expect(sourceFault({ from: [TOTAL] })?.path).toBe("from");
  expect(sourceFault({ from: [RESULT, { ...TOTAL, odds: [10_000, 20_000] }] })?.path).toBe("from.1.odds");
  expect(sourceFault({ from: [{ ...RESULT, period: "firstHalf" }] })?.path).toBe("from.0.period");
  expect(momentFault({ minute: 44, score: [0, 0], halfTime: [0, 0] })?.path).toBe("minute");
  expect(momentFault({ minute: 50, score: [0, 0], halfTime: [1, 0] })?.path).toBe("halfTime");
});

test("at any moment, no price gains on average, and joint chances are those of the plain sum over all scores", () => {
  const random = new Random(2);
  for (let round = 0; round < budget(24, 2_000); round++) {
    const [model, now] = randomMatch(random);
    const endings = naiveEndings(model, now);
    const prices = priceMarkets(model, KINDS, { overroundBp: 0, now });
    const grades = KINDS.map((kind, at) =>
      endings.map((ending) => gradeMarket(kind, ending, prices[at]!.length)!),
    );
    for (const [at, kind] of KINDS.entries()) {
      for (const [position, chance] of fairChances(model, kind, now).entries()) {
        const share = (grade: string): number =>
          endings.reduce(
            (sum, { weight }, each) => sum + (grades[at]![each]![position] === grade ? weight : 0),
            0,
          );
        const [won, lost] = [share("won") + share("halfWon") / 2, share("lost") + share("halfLost") / 2];
        expect(chance * (won + lost)).toBeCloseTo(won, 4);
        expect(((prices[at]![position] ?? 0) / 10_000) * chance).toBeLessThanOrEqual(1 + 1e-12);
      }
    }
    for (let trial = 0; trial < 8; trial++) {
      const picks = [0, 1].map(() => ({ at: random.below(KINDS.length), position: random.below(2) }));
      const wins = endings.filter((_, each) =>
        picks.every(({ at, position }) => grades[at]![each]![position] === "won"),
      );
      const modelPicks = picks.map(({ at, position }) => ({ kind: KINDS[at]!, position }));
      const expected = wins.reduce((sum, { weight }) => sum + weight, 0);
      expect(jointChance(model, modelPicks, now)).toBeCloseTo(expected, 4);
    }
  }
});

test("a side goes through by a win, by extra time or by the coin", () => {
  const [win, draw] = fairChances(EXAMPLE, { type: "1x2" });
  const extra = fairChances({ ...EXAMPLE, home: EXAMPLE.home / 3, away: EXAMPLE.away / 3 }, { type: "1x2" });
  const through = win! + draw! * (extra[0]! + extra[1]! / 2);
  expect(fairChances(EXAMPLE, { type: "outright" })).toEqual(near([through, 1 - through], 10));
});

test("an outcome that can no longer win or lose is not offered, also at an absurd score", () => {
  const now: MatchMoment = { minute: 20, score: [2, 0] };
  expect(priceMarkets(EXAMPLE, [KINDS[3]!], { overroundBp: 500, now })).toEqual([[null, null]]);
  const rout = { overroundBp: 500, now: { minute: 20, score: [999, 0] as const } };
  expect(priceMarkets(EXAMPLE, [KINDS[0]!], rout)).toEqual([[null, null, null]]);
});
