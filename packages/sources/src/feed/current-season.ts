// Which season of a league a feed asks for. It stays with the old one until the source has moved on, because results come late.
import type { Listing } from "../match.ts";
import { SourceError } from "./connection.ts";

/** The source has moved on once the new season's first match is this near. */
const NEAR_MS = 30 * 86_400_000;
/** Seasons end from May on, and have all begun by October. From July on, the new one is asked for first. */
const [MAY, JULY, OCTOBER] = [4, 6, 9];

/**
 * @param read asks for the season that begins in this year
 * @param isFirstLook no result is awaited, so any season with matches to come is better than one without
 */
export async function currentSeason(
  read: (year: number) => Promise<Listing>,
  now: number,
  isFirstLook: boolean,
): Promise<Listing> {
  const [year, month] = [new Date(now).getUTCFullYear(), new Date(now).getUTCMonth()];
  if (month >= OCTOBER) return await read(year);
  const hasBegun = (listing: Listing | undefined): listing is Listing =>
    listing?.matches.some(({ start }) => start !== undefined && (isFirstLook || start.at < now + NEAR_MS)) ===
    true;
  const isRunning = ({ matches }: Listing) =>
    matches.some(({ start }) => start !== undefined && start.at > now);
  if (month < JULY) {
    const old = await read(year - 1);
    const isOver = month >= MAY && old.matches.length > 0 && !isRunning(old);
    const next = isOver ? await ifPublished(read(year)) : undefined;
    return hasBegun(next) ? next : old;
  }
  const next = await ifPublished(read(year));
  if (hasBegun(next)) return next;
  return next === undefined ? await read(year - 1) : ((await ifPublished(read(year - 1))) ?? next);
}

async function ifPublished(reading: Promise<Listing>): Promise<Listing | undefined> {
  try {
    const listing = await reading;
    return listing.matches.length > 0 ? listing : undefined;
  } catch (error) {
    if (error instanceof SourceError && error.status === 404) return undefined;
    throw error;
  }
}
