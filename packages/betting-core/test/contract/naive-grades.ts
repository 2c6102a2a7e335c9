// The betting rules once more, by other means than the book's grader: a quarter line is two bets, an abandoned match is
// played on, and money is BigInt.

import type { Facts, MarketKind } from "../../src/index.ts";

type Score = readonly [number, number];

/** Undefined while the market stays open. @param version in 5, the goals of an abandoned match do not count */
export function naiveGrades(
  kind: MarketKind,
  facts: Facts,
  outcomes: number,
  version = 4,
): string[] | undefined {
  const each = (grade: (position: number) => string) =>
    Array.from({ length: outcomes }, (_, position) => grade(position));
  const under = (score: Score) => each((position) => byScore(kind, position, score, facts.halfTime ?? score));
  if (kind.period === "firstHalf" && facts.halfTime !== undefined) return under(facts.halfTime);
  const [home, away] = facts.score ?? facts.halfTime ?? [0, 0];
  if (facts.state === "final") {
    return kind.type === "outright"
      ? each((position) => byOrder(kind, position, facts))
      : under([home, away]);
  }
  if (facts.state !== "abandoned") return undefined;
  if (kind.type === "outright" || version === 5) return each(() => "void");
  const now = under([home, away]);
  const playedOn = [under([home + 5000, away]), under([home, away + 5000]), under([home + 1, away + 1])];
  // A total that is half won counts as decided, although one more goal would win all of it.
  const isDecided =
    playedOn.every((later) => later.join() === now.join()) || (kind.type === "total" && now[0] === "halfWon");
  return isDecided ? now : each(() => "void");
}

function byScore(
  { type, line: quarters = 0 }: MarketKind,
  position: number,
  [home, away]: Score,
  half: Score,
): string {
  const line = quarters / 4;
  const side = position === 0 ? 1 : -1;
  const wonIf = (holds: boolean | undefined) => (holds === true ? "won" : "lost");
  const results = (one: number, other: number) => [one > other, one === other, one < other];
  if (type === "total") return asTwoBets(side * (home + away - line));
  if (type === "handicap" || type === "drawNoBet") return asTwoBets(side * (home + line - away));
  if (type === "doubleChance") return wonIf([home >= away, home !== away, home <= away][position]);
  if (type === "bothScore") return wonIf([home * away > 0, home * away === 0][position]);
  if (type === "halfFull")
    return wonIf(results(...half)[Math.floor(position / 3)] && results(home, away)[position % 3]);
  if (type !== "correctScore") return wonIf(results(home + line, away)[position]);
  if (position === (line + 1) ** 2) return wonIf(home > line || away > line);
  return wonIf(home === Math.floor(position / (line + 1)) && away === position % (line + 1));
}

function asTwoBets(lead: number): string {
  const halves = Math.sign(Math.floor(lead * 2)) + Math.sign(Math.ceil(lead * 2));
  return ["lost", "halfLost", "void", "halfWon", "won"][halves + 2]!;
}

function byOrder({ line = 4 }: MarketKind, position: number, { order = [] }: Facts): string {
  const group = order.find((tied) => tied.includes(position + 1)) ?? [];
  const placed = order
    .flat()
    .slice(0, line / 4)
    .filter((number) => group.includes(number));
  return naiveShare(placed.length, group.length);
}

export function naiveShare(places: number, tied: number): string {
  if (places === 0) return "lost";
  let denominator = 1;
  while ((places * denominator) % tied !== 0) denominator++;
  return denominator === 1 ? "won" : `${(places * denominator) / tied}/${denominator}`;
}

/** The chance behind odds in hundred-millionths, by halving the range of the power. Odds that are too long keep theirs. */
export function naiveChance(own: number, all: readonly number[], places: number): bigint {
  let [low, high] = [1, 1024];
  for (let round = 0; round < 70; round++) {
    const power = (low + high) / 2;
    if (all.reduce((sum, odds) => sum + (10_000 / odds) ** power, 0) > places) low = power;
    else high = power;
  }
  return BigInt(Math.round((10_000 / own) ** low * 1e8));
}

export function naivePaid(grade: string, stake: bigint, odds: bigint, deduction: bigint): bigint {
  const payout = stake + (((stake * odds) / 10_000n - stake) * (100n - deduction)) / 100n;
  const named: Record<string, bigint> = {
    won: payout,
    lost: 0n,
    void: stake,
    halfWon: (stake + payout) / 2n,
    halfLost: stake / 2n,
  };
  const [numerator = "", denominator = ""] = grade.split("/");
  return named[grade] ?? (payout * BigInt(numerator)) / BigInt(denominator);
}

const decided = new Map<string, boolean[]>();

/** For each outcome, whether it never wins or never loses with up to eight more goals a side. */
export function naiveDecided(
  kind: MarketKind,
  [home, away]: Score,
  halfTime: Score | undefined,
  outcomes: number,
): boolean[] {
  const name = JSON.stringify([kind.type, kind.line, kind.period, home, away, halfTime]);
  if (decided.has(name)) return decided.get(name)!;
  const scores = Array.from({ length: 81 }, (_, at): Score => [home + (at % 9), away + Math.floor(at / 9)]);
  const halves = halfTime === undefined ? scores : [halfTime];
  const endings = halves.flatMap((half) =>
    scores.map(([more, others]) => {
      const score: Score =
        halfTime === undefined ? [half[0] + more - home, half[1] + others - away] : [more, others];
      return naiveGrades(kind, { state: "final", score, halfTime: half }, outcomes)!;
    }),
  );
  const can = (position: number, grade: RegExp) => endings.some((grades) => grade.test(grades[position]!));
  decided.set(
    name,
    Array.from({ length: outcomes }, (_, at) => !can(at, /won/i) || !can(at, /lost/i)),
  );
  return decided.get(name)!;
}
