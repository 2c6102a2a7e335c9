// One simulated match. Its goals are drawn from the same model that prices it, so the house keeps its edge.
import { fitMatch } from "@quorumbook/betting-core";
import type { NewLiveScore } from "@quorumbook/client";
import type { Score } from "@quorumbook/sources";

/** A minute of play. With stoppage time and the break, a match takes about six real minutes. */
const MINUTE_MS = 3_500;
const BREAK_MS = 14_000;
/** As in the model, the first half has 48 minutes and 45 % of the goals, and the second runs from 45 to 96. */
const FIRST_HALF = { minutes: 48, share: 0.45 };
const SECOND_HALF = { from: 45, minutes: 51 };
const SECOND_HALF_AT_MS = FIRST_HALF.minutes * MINUTE_MS + BREAK_MS;
export const MATCH_MS = SECOND_HALF_AT_MS + SECOND_HALF.minutes * MINUTE_MS;
const GOALS_MAX = 9;

export interface Goal {
  readonly side: 0 | 1;
  /** Since the kick-off. */
  readonly atMs: number;
}

/** Earliest first. */
export function drawGoals(expectedGoals: Score, random: () => number): Goal[] {
  const { home = 0, away = 0, closeness = 1 } = fitMatch({ expectedGoals }) ?? {};
  const counts = Array.from({ length: GOALS_MAX + 1 }, (_, goals) => goals);
  const poisson = (rate: number, goals: number) =>
    counts.slice(1, goals + 1).reduce((weight, n) => (weight * rate) / n, 1);
  const scores = counts.flatMap((h) => counts.map((a) => [h, a] as const));
  const score = drawOne(
    scores,
    ([h, a]) => poisson(home, h) * poisson(away, a) * closeness ** Math.abs(h - a),
    random,
  );
  const momentOf = (): number => {
    const isFirst = random() < FIRST_HALF.share;
    const minute = 1 + Math.floor(random() * (isFirst ? FIRST_HALF : SECOND_HALF).minutes);
    return (isFirst ? 0 : SECOND_HALF_AT_MS) + minute * MINUTE_MS;
  };
  const goals = ([0, 1] as const).flatMap((side) =>
    Array.from({ length: score[side] }, () => ({ side, atMs: momentOf() })),
  );
  return goals.toSorted((a, b) => a.atMs - b.atMs);
}

/** The minute of play in which a goal falls. */
export function minuteOf({ atMs }: Goal): number {
  const isFirst = atMs <= SECOND_HALF_AT_MS;
  return (
    (isFirst ? 0 : SECOND_HALF.from) + Math.floor((atMs - (isFirst ? 0 : SECOND_HALF_AT_MS)) / MINUTE_MS)
  );
}

/** The live score so long after the kick-off. The added time is announced in the last regular minute of each half. */
export function liveAt(goals: readonly Goal[], elapsedMs: number): NewLiveScore {
  const scoreAt = (ms: number): Score => {
    const scored = goals.filter(({ atMs }) => atMs <= ms);
    const away = scored.filter(({ side }) => side === 1).length;
    return [scored.length - away, away];
  };
  const score = scoreAt(elapsedMs);
  const minute = Math.floor(elapsedMs / MINUTE_MS);
  const board = (now: number, regular: number, end: number) => now >= regular - 1 && { added: end - regular };
  if (minute < FIRST_HALF.minutes)
    return { phase: "firstHalf", minute, score, ...board(minute, 45, FIRST_HALF.minutes) };
  const halfTime = scoreAt(SECOND_HALF_AT_MS);
  if (elapsedMs < SECOND_HALF_AT_MS) return { phase: "halfTime", minute: SECOND_HALF.from, score, halfTime };
  const end = SECOND_HALF.from + SECOND_HALF.minutes;
  if (elapsedMs >= MATCH_MS) return { phase: "ended", minute: end, score, halfTime };
  const now = SECOND_HALF.from + Math.floor((elapsedMs - SECOND_HALF_AT_MS) / MINUTE_MS);
  return { phase: "secondHalf", minute: now, score, halfTime, ...board(now, 90, end) };
}

/** One of the choices, each as likely as its weight says. */
export function drawOne<Choice>(
  choices: readonly Choice[],
  weightOf: (choice: Choice) => number,
  random: () => number,
): Choice {
  const weights = choices.map(weightOf);
  let left = random() * weights.reduce((sum, weight) => sum + weight, 0);
  const choice = choices.find((_, at) => (left -= weights[at] ?? 0) < 0) ?? choices.at(-1);
  if (choice === undefined) throw new Error("there is nothing to draw from");
  return choice;
}
