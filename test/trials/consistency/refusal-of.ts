import { factNumber, type Problem } from "@quorumbook/client";
import type { Refused } from "./history.ts";

/** @returns undefined unless it was the book that refused */
export function refusalOf(problem: Problem): Refused | undefined {
  const { code, commandIndex, isReplay = false } = problem;
  if (commandIndex === undefined) return undefined;
  const facts = {
    balance: factNumber(problem, "balance"),
    version: factNumber(problem, "version"),
    currentOdds: factNumber(problem, "currentOdds"),
  };
  const { gameStatus } = problem.facts;
  const isAfterResult = code === "betting_closed" && (gameStatus === "settled" || gameStatus === "voided");
  return { type: "refused", code, commandIndex, isReplay, isAfterResult, facts };
}
