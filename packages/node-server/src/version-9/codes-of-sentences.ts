// A book of version 9 has only words for why a market is suspended, or a match waits. Clients get the codes all the same.
import type { FeedMarksView, StopCause, WaitingMatch } from "@quorumbook/betting-core";

const FEED_STOPS = new Map<string | undefined, FeedMarksView["stopCode"]>([
  ["The data feed is silent", "silent"],
  ["The data feed has lost this match", "lost"],
  ["The data feed has no prices", "unpriced"],
  ["The data feed is being checked", "unsure"],
]);

const CAUSES = new Map<string | undefined, StopCause>([
  ["Prices are out of date", "oldPrices"],
  ["This match has no prices yet", "noPrices"],
  ["The score has decided this market", "decided"],
  ["Waiting for the result to be confirmed", "request"],
  ["Waiting for a result to be confirmed", "request"],
  ["Paused after an outage", "restore"],
  ["The data feed is silent", "silentFeed"],
]);

export function causeOfReason(reason: string | undefined): StopCause {
  return CAUSES.get(reason) ?? (FEED_STOPS.has(reason) ? "feed" : "staff");
}

export function codeOfFeedStop(reason: string | undefined): FeedMarksView["stopCode"] {
  return FEED_STOPS.get(reason);
}

export function withWaitingCode(match: WaitingMatch): WaitingMatch {
  const { reason, code } = match;
  if (code !== undefined) return match;
  if (reason.startsWith("the source has lost it")) return { ...match, code: "lost" };
  if (reason === "the source has no result yet") return { ...match, code: "noResult" };
  const isOtherName = /^the book does not know |^the source has .+ – .+, and the book /.test(reason);
  return isOtherName ? { ...match, code: "otherName" } : match;
}
