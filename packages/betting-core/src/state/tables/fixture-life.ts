// What follows from a fixture's start, live score and facts for its markets.

import { SINCE } from "../../base/versions.ts";
import type { ScoreSoFar } from "../../markets/decided-outcomes.ts";
import type { Score } from "../../markets/facts.ts";
import type { MarketKind } from "../../markets/market-kind.ts";
import { type FixtureRecord, isOver } from "./fixtures-table.ts";
import { type GameText, NONE } from "./game-record.ts";

/** No match lasts longer, even with extra time and an interruption. */
const PLAY_MS = 4 * 3_600_000;
/** Leagues move matches within their round, as from Sunday to Friday. So betting on a provisional start ends this early. */
const PROVISIONAL_LEAD_MS = 48 * 3_600_000;

/** Whether a live score or facts say that play has begun, whatever its start says. */
export function isReported({ live, facts }: FixtureRecord): boolean {
  return live !== undefined || (facts !== null && facts.state !== "postponed");
}

/** Whether play has begun. In a book of version 2, only the fixture's start time counts. */
export function hasBegun(fixture: FixtureRecord, at: number, version: number): boolean {
  return at >= fixture.startsAt || (version >= SINCE.reportBeginsPlay && isReported(fixture));
}

/** Whether the live score has run out. */
export function isSilent({ live }: FixtureRecord, at: number): boolean {
  return live?.validUntil !== undefined && at >= live.validUntil;
}

/** Whether prices have gone out of date, and the tick that says so is still on its way. */
export function isStaleDue(fixture: FixtureRecord | undefined, at: number): boolean {
  return fixture?.staleAt !== undefined && at >= fixture.staleAt;
}

/** Returns the half-time score of the facts, or else that of the live score. */
export function halfTimeOf({ facts, live }: FixtureRecord): Score | undefined {
  return facts?.halfTime ?? live?.halfTime;
}

/** The goals that the book knows of; undefined without a live score or a half-time score. */
export function standingOf(fixture: FixtureRecord): ScoreSoFar | undefined {
  const halfTime = halfTimeOf(fixture);
  const live = fixture.live?.score;
  if (halfTime === undefined) return live && { score: live };
  const [home, away] = live ?? halfTime;
  return { score: [Math.max(home, halfTime[0]), Math.max(away, halfTime[1])], halfTime };
}

/** Whether what was reported of the match ends betting on this market. */
export function hasEndedFor(fixture: FixtureRecord, { period }: MarketKind): boolean {
  if (!isReported(fixture)) return false;
  if (!fixture.inPlay || isOver(fixture) || fixture.live?.phase === "ended") return true;
  return period === "firstHalf" && halfTimeOf(fixture) !== undefined;
}

/** The earliest time at which the match may begin. */
export function earliestStartOf({ startsAt, provisional }: FixtureRecord): number {
  return provisional === true ? Math.max(0, startsAt - PROVISIONAL_LEAD_MS) : startsAt;
}

/** The times that a fixture gives to its markets. */
export function timesOf(fixture: FixtureRecord, version: number): Pick<GameText, "startsAt" | "closesAt"> {
  const { startsAt, inPlay, participants } = fixture;
  if (fixture.provisional === true || !inPlay) return { startsAt, closesAt: earliestStartOf(fixture) };
  const hasEnd = version >= SINCE.playHasEnd && participants.length === 2;
  return { startsAt, closesAt: fixture.closesAt ?? (hasEnd ? startsAt + PLAY_MS : NONE) };
}
