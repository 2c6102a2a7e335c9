// Several feeds can follow one competition. One of them leads each fixture, and gives it its start, prices and live score.
import type { Match } from "../match.ts";
import type { Fixture } from "../sync/book.ts";
import type { Report } from "./report.ts";
import { SERVICES } from "./services.ts";

export interface Follower {
  readonly name: string;
  readonly hasOdds: boolean;
  readonly now: number;
  /** The last reports of all feeds. */
  readonly reports: readonly Report[];
}

/** A feed with odds leads. Among equals the first does, until it falls silent, loses the match, or has the worse start. */
export function leads(
  { name, hasOdds, now, reports }: Follower,
  match: Match,
  fixture: Fixture | undefined,
): boolean {
  const marks = fixture?.feed;
  const leader = reports.find((report) => report.name === marks?.name);
  if (marks === undefined || leader === undefined || leader.name === name) return true;
  const isSilent = Date.parse(leader.validUntil ?? leader.nextAt ?? leader.reportedAt) <= now;
  // A feed that was only tried once is never suspended, and must not keep its matches.
  if (isSilent && leader.validUntil === null) return true;
  // Without odds of its own, a feed would keep the old ones open.
  const leaderHasOdds = SERVICES.some((one) => one.hasOdds && leader.name.startsWith(`${one.name}:`));
  if (hasOdds !== leaderHasOdds) return hasOdds && (match.markets?.length ?? 0) > 0;
  const hasBetterStart =
    fixture?.provisional === true && match.isProvisional !== true && !marks.byHand.includes("start");
  return isSilent || marks.stopCode === "lost" || hasBetterStart;
}
