import { isAmbiguousZone, zoneNamed } from "./zones.ts";

/** Says which zone an ambiguous name is read as. Undefined for a clear name, and for one that is no zone. */
export function zoneWarning(timeZone: string | undefined): string | undefined {
  const used = timeZone !== undefined && isAmbiguousZone(timeZone) ? zoneNamed(timeZone) : undefined;
  return (
    used &&
    `The time zone ${timeZone} is ambiguous, and is read as ${used}. Name a place instead, such as Europe/London.`
  );
}
