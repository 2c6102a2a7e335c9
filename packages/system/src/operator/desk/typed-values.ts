// Scores, odds, amounts and times as traders type them.
import { InvalidArgumentError } from "commander";
import { cleanText, readDecimal } from "@quorumbook/server-kit";
import * as results from "@quorumbook/sources";
import { CommandError } from "../../lib/command-error.ts";
import { readCount } from "../lib/readers.ts";

export function readScore(text: string): results.Score {
  return results.readScore(text) ?? refuse("Must be a score such as 2-1.");
}

export function readOrder(text: string): string[][] {
  return (
    results.readOrder(text) ??
    refuse("Must be participants' numbers or names, with = for a tie, such as 3,1=5,2.")
  );
}

export function readState(text: string): results.Result["state"] {
  const state = results.readState(text) ?? "open";
  return state === "open" ? refuse("Must be one of final, halfTime, abandoned, postponed.") : state;
}

export function readWinner(text: string): 1 | 2 {
  if (text === "1" || text === "home") return 1;
  return text === "2" || text === "away" ? 2 : refuse("Must be home or away.");
}

function refuse(expected: string): never {
  throw new InvalidArgumentError(expected);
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

export function readDeduction(text: string): number | "rule4" {
  return text === "rule4" ? text : readCount(text.replace(/ ?%$/, ""));
}
