// The state of a continuous backup that an operator asks for.
import { InvalidArgumentError } from "commander";
import type { Position } from "@quorumbook/node-server/operations";

export interface Target {
  /** The last entry to include, by its index or its time. Without both, the newest. */
  readonly index?: number;
  readonly time?: number;
  /** The accounts are those that the backup had at this time. */
  readonly accountsTime?: number;
  /** Whether to go on although the backup has gaps. */
  readonly acceptGaps?: true;
  /** The book regains only the later protections that customers have set themselves. */
  readonly withoutStaffProtections?: true;
}

export function isPast({ index, at }: Position, target: Target): boolean {
  return index > (target.index ?? index) || at > (target.time ?? at);
}

export function entryWords({ index, at }: Position): string {
  return `entry ${index} of ${new Date(at).toISOString()}`;
}

const INSTANT =
  /^(\d{4}-\d\d-\d\d)(?:T| +)(\d\d:\d\d(?::\d\d(?:[.,]\d+)?)?) *(?:Z|UTC|GMT|([+-]\d\d):?(\d\d)?)$/i;

/** A time without a zone is refused, because the operator's and the servers' zones often differ. */
export function readInstant(text: string): number {
  const [, day = "", clock = "", hours = "+00", minutes = "00"] = INSTANT.exec(text.trim()) ?? [];
  const time = Date.parse(`${day}T${clock.replace(",", ".")}${hours}:${minutes}`);
  // `Date.parse` takes 30 February as a day in March.
  if (Number.isNaN(time) || !new Date(day).toISOString().startsWith(day))
    throw new InvalidArgumentError(
      "Must be a time with its zone, such as 2027-08-14T15:30:00Z or 2027-08-14T17:30+02:00.",
    );
  return time;
}
