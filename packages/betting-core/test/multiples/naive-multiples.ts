// Multiples by the manual's words, with no thought of speed: every line is listed, and every sum is made again.

import { naiveChance } from "../contract/naive-grades.ts";

export interface NaivePick {
  readonly game: number;
  readonly position: number;
}
export interface NaiveLeg {
  readonly odds: number;
  readonly picks: readonly NaivePick[];
}
export interface NaiveTerms {
  readonly stake: number;
  readonly folds: readonly number[];
  readonly parts: readonly (readonly NaiveLeg[])[];
}
/** What a game says about a pick. */
export type Grader = (pick: NaivePick) => { grade: string | undefined; deduction: number };

type Ratio = readonly [bigint, bigint];
const ratio = (numerator: number, denominator = 1): Ratio => [BigInt(numerator), BigInt(denominator)];
const times = ([a, b]: Ratio, [c, d]: Ratio): Ratio => [a * c, b * d];
const plus = ([a, b]: Ratio, [c, d]: Ratio): Ratio => (b === d ? [a + c, b] : [a * d + c * b, b * d]);

function combinations<Item>(items: readonly Item[], size: number): Item[][] {
  if (size === 0) return [[]];
  return items.flatMap((item, at) =>
    combinations(items.slice(at + 1), size - 1).map((rest) => [item].concat(rest)),
  );
}

export function naiveLines({ folds, parts }: NaiveTerms): NaiveLeg[][] {
  return parts.flatMap((part) => folds.flatMap((fold) => combinations(part, fold)));
}

function legGrade({ picks }: NaiveLeg, grader: Grader): string | undefined {
  const grades = picks.map((pick) => grader(pick).grade);
  if (grades.length === 1 || grades.includes(undefined))
    return grades.includes(undefined) ? undefined : grades[0];
  if (grades.some((grade) => grade !== "won" && grade !== "lost")) return "void";
  return grades.includes("lost") ? "lost" : "won";
}

/**
 * @param worths what legs count for in place of their grades, in hundred-millionths
 * @param percent the part of the payout that is paid
 */
export function naivePayout(
  terms: NaiveTerms,
  grader: Grader,
  worths: ReadonlyMap<NaiveLeg, number> = new Map(),
  percent = 100n,
): number {
  const factor = (leg: NaiveLeg): Ratio => {
    const grade = legGrade(leg, grader);
    if (grade === undefined || worths.has(leg)) return ratio(worths.get(leg) ?? 0, 100_000_000);
    const winnings = times(
      ratio(leg.odds - 10_000, 10_000),
      ratio(100 - grader(leg.picks[0]!).deduction, 100),
    );
    const odds = plus(ratio(1), winnings);
    const named: Record<string, Ratio> = {
      won: odds,
      halfWon: times(plus(ratio(1), odds), ratio(1, 2)),
      void: ratio(1),
      halfLost: ratio(1, 2),
      lost: ratio(0),
    };
    return named[grade] ?? times(odds, ratio(...(grade.split("/").map(Number) as [number, number])));
  };
  const [sum, divisor] = naiveLines(terms)
    .map((line) => line.map(factor).reduce(times))
    .reduce(plus);
  return Number((BigInt(terms.stake) * sum * percent) / (divisor * 100n));
}

/** What a stake of 1 on an open leg is worth before the match, in hundred-millionths. @param odds those of all runners */
export function naiveWorth(
  leg: NaiveLeg,
  deduction: number,
  own: number,
  odds: readonly number[],
  places: number,
  pushBp: number,
): number {
  const ifWon = plus(ratio(1), times(ratio(leg.odds - 10_000, 10_000), ratio(100 - deduction, 100)));
  const fair: Ratio = [naiveChance(own, odds, places), 100_000_000n];
  const worths = [fair, ratio(10_000, own)]
    .map((chance) => times(chance, ifWon))
    .flatMap((decided) => [
      decided,
      plus(ratio(pushBp, 10_000), times(ratio(10_000 - pushBp, 10_000), decided)),
    ]);
  return Math.min(...worths.map(([worth, whole]) => Number((worth * 100_000_000n) / whole)));
}

export function naiveStanding(terms: NaiveTerms, grader: Grader): { status: string; payout: number } {
  const grades = terms.parts.map((part) => part.map((leg) => legGrade(leg, grader)));
  const isDecided = (part: (string | undefined)[]): boolean =>
    !part.includes(undefined) || part.filter((grade) => grade !== "lost").length < terms.folds[0]!;
  if (!grades.every(isDecided)) return { status: "open", payout: 0 };
  const payout = naivePayout(terms, grader);
  if (grades.flat().every((grade) => grade === "void")) return { status: "void", payout };
  return { status: payout > 0 ? "won" : "lost", payout };
}

export function naivePotential(terms: NaiveTerms, voidPick?: NaivePick): number {
  return naivePayout(terms, (pick) => ({ grade: pick === voidPick ? "void" : "won", deduction: 0 }));
}

export interface Anchored extends NaiveTerms {
  readonly anchor: NaivePick | undefined;
}

export function naiveReserved(open: readonly Anchored[]): number {
  const sums = new Map<number, Map<number | "void", number>>();
  let reserved = 0;
  for (const multiple of open) {
    const { anchor } = multiple;
    if (anchor === undefined) {
      reserved += naivePotential(multiple);
      continue;
    }
    const ofGame = sums.get(anchor.game) ?? new Map<number | "void", number>();
    ofGame.set(anchor.position, (ofGame.get(anchor.position) ?? 0) + naivePotential(multiple));
    ofGame.set("void", (ofGame.get("void") ?? 0) + naivePotential(multiple, anchor) + 1);
    sums.set(anchor.game, ofGame);
  }
  for (const ofGame of sums.values()) reserved += Math.max(...ofGame.values());
  return reserved;
}

/** The multiple with the anchor that it gets next to the open ones. */
export function naiveAnchored(
  terms: NaiveTerms,
  open: readonly Anchored[],
  canAnchor: (game: number) => boolean,
): Anchored {
  const legs = naiveLines(terms).length === 1 ? terms.parts[0]! : [];
  const [best] = legs
    .filter(({ picks }) => picks.length === 1 && canAnchor(picks[0]!.game))
    .map(({ odds, picks: [anchor] }) => ({
      odds,
      anchor,
      reserved: naiveReserved([...open, { ...terms, anchor }]),
    }))
    .toSorted((one, other) => one.reserved - other.reserved || other.odds - one.odds);
  return { ...terms, anchor: best?.anchor };
}

export function naiveLoad(all: readonly NaiveTerms[], { game, position }: NaivePick): number {
  let load = 0;
  for (const terms of all) {
    for (const leg of terms.parts.flat()) {
      if (!leg.picks.some((pick) => pick.game === game && pick.position === position)) continue;
      const lines = naiveLines(terms).filter((line) => line.includes(leg)).length;
      load += Number((BigInt(terms.stake) * BigInt(lines * (leg.odds - 10_000))) / 10_000n);
    }
  }
  return load;
}
