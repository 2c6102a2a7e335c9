// Checks a history against the interface's guarantees. Returns one sentence for each fault.
import { noteViolation } from "@quorumbook/test-support";
import { checkLedgers } from "./check-ledgers.ts";
import { checkOrder } from "./check-order.ts";
import { checkReads } from "./check-reads.ts";
import { checkRefusals } from "./check-refusals.ts";
import { checkQuotes, checkStreams } from "./check-streams.ts";
import type { History } from "./history.ts";

export function checkHistory(history: History): string[] {
  const wrongAnswers = [...checkReads(history), ...checkRefusals(history)];
  return [
    ...checkLedgers(history),
    ...wrongAnswers.map((fault) => noteViolation("lost or doubled write", fault)),
    ...checkAnswers(history),
  ];
}

/** Compares the answers and messages with each other, for which no node has to run. */
export function checkAnswers({ operations, segments, quotes }: Omit<History, "ledgers">): string[] {
  return [
    ...checkOrder(operations).map((fault) => noteViolation("lost or doubled write", fault)),
    ...checkStreams(segments),
    ...checkQuotes(quotes).map((fault) => noteViolation("differing digests", fault)),
  ];
}
