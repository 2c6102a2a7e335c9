// 200 bets with their facts, grade and payout, computed from the betting rules without the book's grader.

import { readFileSync } from "node:fs";

/** One row of the table. */
export interface GradedBet {
  readonly type:
    | "1x2"
    | "doubleChance"
    | "drawNoBet"
    | "total"
    | "handicap"
    | "europeanHandicap"
    | "bothScore"
    | "correctScore"
    | "halfFull"
    | "outright";
  /** A decimal, as in the REST interface. */
  readonly line?: number;
  readonly period?: "firstHalf";
  readonly facts: {
    readonly state: "halfTime" | "final" | "abandoned" | "postponed";
    readonly score?: [number, number];
    readonly halfTime?: [number, number];
    readonly order?: number[][];
  };
  readonly outcome: `opt${number}`;
  readonly stake: number;
  /** Before the deduction. */
  readonly payoutAgreed: number;
  readonly deduction?: number;
  /** Null, like `paid`, where the facts leave the market open. */
  readonly grade: string | null;
  readonly paid: number | null;
}

/** All rows of the table. */
export function gradedBets(): GradedBet[] {
  return readFileSync(new URL("graded-bets.csv", import.meta.url), "utf8")
    .trim()
    .split(/\r?\n/)
    .slice(1)
    .map(readRow);
}

function readRow(row: string): GradedBet {
  const cells = row.split(",").map((cell) => (cell === "" ? undefined : cell));
  const [type, line, period, state, score, halfTime, order, outcome, stake, agreed, deduction, grade, paid] =
    cells;
  return {
    type,
    ...(line !== undefined && { line: Number(line) }),
    ...(period !== undefined && { period }),
    facts: {
      state,
      ...(score !== undefined && { score: score.split("-").map(Number) }),
      ...(halfTime !== undefined && { halfTime: halfTime.split("-").map(Number) }),
      ...(order !== undefined && { order: order.split(" ").map((group) => group.split("=").map(Number)) }),
    },
    outcome,
    stake: Number(stake),
    payoutAgreed: Number(agreed),
    ...(deduction !== undefined && { deduction: Number(deduction) }),
    grade: grade ?? null,
    paid: paid === undefined ? null : Number(paid),
  } as GradedBet;
}
