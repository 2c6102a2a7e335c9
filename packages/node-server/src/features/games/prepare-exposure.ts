import type { Book, GameId } from "@quorumbook/betting-core";
import { ProblemError } from "../../contract/problem-codes.ts";
import { inSteps, patience, unlessLate } from "../../http/in-steps.ts";

/** Sums the legs on these games. If that takes too long, it refuses, and the next request goes on from there. */
export async function prepareExposure(
  book: Book,
  games: readonly GameId[],
  isLate = patience(),
): Promise<void> {
  if ((await inSteps(unlessLate(book.steps.prepareExposure(games), isLate))) !== "late") return;
  const detail = "This node is still adding up the accumulators on these markets. Try again.";
  throw new ProblemError({ code: "overloaded", detail, retryAfter: 1 });
}
