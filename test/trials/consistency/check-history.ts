// Checks a history against the interface's guarantees. Returns one sentence for each fault.
import { checkLedgers } from "./check-ledgers.ts";
import { checkOrder } from "./check-order.ts";
import { checkReads } from "./check-reads.ts";
import { checkRefusals } from "./check-refusals.ts";
import { checkQuotes, checkStreams } from "./check-streams.ts";
import type { History } from "./history.ts";

export function checkHistory(history: History): string[] {
  return [
    ...checkOrder(history.operations),
    ...checkLedgers(history),
    ...checkReads(history),
    ...checkRefusals(history),
    ...checkStreams(history.segments),
    ...checkQuotes(history.quotes),
  ];
}
