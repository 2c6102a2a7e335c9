// Time zones, by the tables of the engine.
const MINUTE_MS = 60_000;
export const DAY_MS = 86_400_000;
/** Minutes ahead of UTC. The engine reads some of these as other places: `BST` as Bangladesh. */
const SHORT_NAMES: Readonly<Record<string, number>> = { Z: 0, UTC: 0, GMT: 0, BST: 60, CEST: 120, EDT: -240 };

/** Gives how far the zone's clocks are ahead of UTC at a moment, in milliseconds. */
export type Zone = (at: number) => number;

const zones = new Map<string, Zone>();

/** The engine takes these abbreviations, but each for one place of several: BST for Bangladesh, EST for Panama. */
export function isAmbiguousZone(name: string): boolean {
  return /^(?!GMT|UCT|[CEMW]ET)[a-z]{2}t$/i.test(name);
}

/** The engine's own name of a zone, by which a book's calendar is formatted. Undefined if the engine does not know it. */
export function zoneNamed(name: string): string | undefined {
  return formatIn(name)?.resolvedOptions().timeZone;
}

/**
 * Reads `Europe/London`, `Singapore`, `UTC`, `CEST`, `UTC-6`, `+01:00` or `+0100`. A place always means what it does in
 * `zoneNamed`. Undefined for any other text, and for most ambiguous abbreviations.
 *
 * @param isAmongWords the name is any word of a sentence, in which "Bank of Singapore" names no zone
 */
export function readZone(name: string, { isAmongWords = false } = {}): Zone | undefined {
  const short = SHORT_NAMES[name.toUpperCase()];
  if (short !== undefined) return () => short * MINUTE_MS;
  const offset = /^(?:UTC|GMT)? ?([+-])(1[0-4]|0?\d)(?::?([0-5]\d))?$/i.exec(name);
  if (offset !== null) {
    const minutes = (Number(offset[2]) * 60 + Number(offset[3] ?? 0)) * (offset[1] === "-" ? -1 : 1);
    return () => minutes * MINUTE_MS;
  }
  if (isAmbiguousZone(name) || (isAmongWords && !/\/|^[CEW]ET$/i.test(name))) return undefined;
  const zone = zones.get(name.toLowerCase()) ?? namedZone(name);
  if (zone !== undefined) zones.set(name.toLowerCase(), zone);
  return zone;
}

function formatIn(timeZone: string): Intl.DateTimeFormat | undefined {
  try {
    return new Intl.DateTimeFormat("en-US", { timeZone, timeZoneName: "longOffset" });
  } catch {
    return undefined;
  }
}

function namedZone(timeZone: string): Zone | undefined {
  const format = formatIn(timeZone);
  if (format === undefined) return undefined;
  return (at) => {
    const [, sign, hours = 0, minutes = 0] = /GMT([+−-])(\d\d):(\d\d)/.exec(format.format(at)) ?? [];
    return (Number(hours) * 60 + Number(minutes)) * (sign === "+" ? MINUTE_MS : -MINUTE_MS);
  };
}

/**
 * The moment at which the zone's clocks show this time. If they show it twice, it is the first.
 *
 * @param wall the time on the clock, counted as if it were UTC
 * @returns undefined if the clocks skip that time
 */
export function momentOf(wall: number, zone: Zone): number | undefined {
  const [before, after] = [zone(wall - DAY_MS), zone(wall + DAY_MS)];
  if (before === after) return wall - before;
  return [wall - before, wall - after].find((at) => at + zone(at) === wall);
}

/**
 * The first moment of a day. Where the clocks skip midnight, that is the moment at which they jump.
 *
 * @param midnight the day's 00:00, counted as if it were UTC
 */
export function startOfDay(midnight: number, zone: Zone): number {
  return momentOf(midnight, zone) ?? midnight - zone(midnight - DAY_MS);
}
