// Scores, odds, amounts and times as traders type them.
import { InvalidArgumentError } from "commander";
import type { Facts } from "@quorumbook/client";
import { cleanText, readDecimal } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";

const STATES = ["final", "halfTime", "abandoned", "postponed"] as const;

export function readScore(text: string): number[] {
  const goals = /^(\d{1,3}) ?[-–−:] ?(\d{1,3})$/.exec(cleanText(text));
  // A spreadsheet turns 2:1 into the time 02:01, and 2-1 into a date such as 01-02.
  if (goals === null || /\b0\d/.test(text)) throw new InvalidArgumentError("Must be a score such as 2-1.");
  return goals.slice(1).map(Number);
}

export function readOrder(text: string): number[][] {
  const groups = cleanText(text).replaceAll(/ ?= ?/g, "=").split(/[ ,]+/);
  if (groups.every((group) => /^\d{1,2}(=\d{1,2})*$/.test(group))) {
    return groups.map((group) => group.split("=").map(Number));
  }
  throw new InvalidArgumentError("Must be participants' numbers, with = for a tie, such as 3,1=5,2.");
}

export function readState(text: string): Facts["state"] {
  const state = STATES.find((one) => one.toLowerCase() === text.toLowerCase().replaceAll(/[ -]/g, ""));
  if (state === undefined) throw new InvalidArgumentError(`Must be one of ${STATES.join(", ")}.`);
  return state;
}

export function readOdds(text: string): number {
  const odds = readDecimal(text);
  if (odds === undefined) throw new InvalidArgumentError("Must be decimal odds such as 1.95.");
  return odds;
}

/** The server checks the calendar. A date alone is its midnight in UTC. */
export function readTime(text: string): string {
  if (/^\d{4}-\d\d-\d\d$/.test(text)) return `${text}T00:00:00Z`;
  const parts = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(:[\d.]+)? ?(Z|[+-]\d\d:\d\d)$/.exec(text);
  if (parts === null)
    throw new InvalidArgumentError("Must be a time with its zone, such as 2027-08-14T14:00Z.");
  return `${parts[1]}T${parts[2]}${parts[3] ?? ":00"}${parts[4]}`;
}

/** An amount such as 12.50 in minor units. */
export function readAmount(text: string, decimals: number): number {
  const [, whole, fraction = ""] = /^(\d{1,11})(?:[.,](\d+))?$/.exec(cleanText(text)) ?? [];
  if (whole !== undefined && fraction.length <= decimals)
    return Number(whole + fraction.padEnd(decimals, "0"));
  throw new CommandError(
    `"${text}" must be an amount with at most ${decimals} decimals and no thousands separator`,
  );
}
