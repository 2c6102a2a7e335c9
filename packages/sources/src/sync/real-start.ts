// What a source's row says about the time at which its match was played.
import { SPORT } from "@quorumbook/betting-core/internal";
import type { Commands } from "@quorumbook/client";
import type { Match } from "../match.ts";
import { ask, type Fixture, wireTime } from "./book.ts";

const DAY_MS = 86_400_000;

/** Whether the row has a final result, although its match cannot have ended yet by the row's own start. */
export function isTooEarly({ result, start, sport }: Match, fixture: Fixture, now: number): boolean {
  const shortestMs = SPORT[sport ?? fixture.sport ?? "other"].shortestMinutes * 60_000;
  return result?.state === "final" && start !== undefined && now < start.at + shortestMs;
}

/** The row's start, if it can tell which bets were late: it has a time of day, and the match was not offered in play. */
export function realStartOf({ start, isProvisional }: Match, { inPlay }: Fixture) {
  const isTelling = start?.isExact === true && isProvisional !== true && !inPlay;
  return isTelling ? start.at : undefined;
}

/** The end of the day of a row without a time of day, once it has passed. The match had begun by then. */
export function latestStartOf({ start }: Match, fixture: Fixture, now: number) {
  const isTelling = start?.isWholeDay === true && !fixture.inPlay && fixture.realStart === undefined;
  return isTelling && start.at + DAY_MS <= now ? start.at + DAY_MS : undefined;
}

export interface StartRequest {
  readonly at: number;
  readonly feed?: string;
  readonly previewHash?: string;
}

/** Records a real start, or says in a dry run what that would void and restore. @throws BookError */
export function sendStart(
  commands: Commands,
  { id }: Fixture,
  { at, ...more }: StartRequest,
  isDryRun = false,
) {
  const request = {
    params: { id },
    query: isDryRun ? { dryRun: "true" as const } : {},
    body: { startsAt: wireTime(at), ...more },
  };
  return ask((key) => commands.call("POST /api/fixtures/:id/start", request, key));
}

/** `voids 2 late bets, and restores 1`, or undefined if it changes no bet and no pick. */
export function effectInWords(effect: {
  readonly voided: number;
  readonly restored: number;
  readonly picks?: number;
}) {
  const { voided, restored, picks = 0 } = effect;
  const bets = (count: number): string => (count === 1 ? "bet" : "bets");
  const parts = [
    voided > 0 && `voids ${voided} late ${bets(voided)}`,
    restored > 0 && `restores ${restored} ${bets(restored)}`,
    picks > 0 && `decides which pick counts for ${picks} ${picks === 1 ? "member" : "members"}`,
  ];
  return parts.filter(Boolean).join(", and ") || undefined;
}
