// Says what still stops markets after a resume, and what ends it.
import type { Game } from "@quorumbook/client";
import { printable } from "./format-report.ts";

type Stop = NonNullable<Game["stops"]>[number];

const WORDS: Readonly<Record<Stop["cause"], (stop: Stop) => string>> = {
  staff: () => "staff have suspended it. Resume each of these markets by itself",
  nonRunner: () => "a runner was withdrawn. Set new prices, and resume each of these markets",
  freeze: () => "it was frozen after a fault. Check its prices, and resume each of these markets",
  restore: () => "the book was restored. Resume it once you have entered what the copy lacks",
  silentFeed: ({ owner }) => `the feed ${owner} is silent. Resume again to overrule that`,
  feed: ({ owner }) => `the feed ${owner} has stopped it. Resume again to overrule the feed`,
  emergency: () => "the emergency stop stands",
  disputedStart: () => "a source names an earlier start. Correct the start, or resume again to keep yours",
  decided: () => "the score has decided it",
  request: ({ requestId, owner }) =>
    `${requestId === undefined ? `a proposal of the feed ${owner}` : `request ${requestId}`} waits in the inbox. Approve or decline it`,
  sureWin: () => "its odds are a sure win for bettors. Set new prices",
  noPrices: () => "it has no prices yet",
  oldPrices: () => "it waits for new prices",
};

/** @returns an indented line for each stop, or nothing. Markets that only wait for prices are counted by the caller. */
export function remainingLines(stops: readonly Stop[] = [], without?: Stop["cause"]): string {
  const lines = stops
    .filter(({ cause }) => cause !== without)
    .map((stop) => {
      const { cause, reason, gameIds } = stop;
      const markets =
        gameIds.length === 0 ? "" : ` (${gameIds.length === 1 ? "market" : "markets"} ${gameIds.join(", ")})`;
      const said =
        reason !== undefined && (cause === "staff" || cause === "feed") ? ` Reason: ${reason}` : "";
      return `  Still stopped${markets}: ${WORDS[cause]?.(stop) ?? reason ?? cause}.${said}`;
    });
  return lines.length === 0 ? "" : `\n${printable(lines)}`;
}
