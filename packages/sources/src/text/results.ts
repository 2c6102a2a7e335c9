// Scores, orders of finish and states, as people type them. Each reader gives undefined for any other text.
import { cleanText } from "@quorumbook/server-kit/text";
import type { Result, Score } from "../match.ts";

const STATE_WORDS: Readonly<Record<Result["state"] | "open", string>> = {
  final: "final finished ft fulltime ended completed complete played matchfinished",
  halfTime: "halftime ht",
  abandoned: "abandoned abd cancelled canceled canc calledoff noresult matchabandoned",
  postponed: "postponed pst ppd pp",
  open: "scheduled timed confirmed notstarted incomplete ns upcoming pending live inplay inprogress 1h 2h",
};

export function readScore(text: string): Score | undefined {
  const goals = /^(\d{1,3}) ?[-–−:] ?(\d{1,3})$/.exec(cleanText(text));
  // A spreadsheet turns 2:1 into the time 02:01, and 2-1 into a date such as 01-02.
  return goals === null || /\b0\d/.test(text) ? undefined : [Number(goals[1]), Number(goals[2])];
}

/** Reads `3,1=5,2`, `3 1=5 2` or `Cedar, Amber = Dune`. */
export function readOrder(text: string): string[][] | undefined {
  const order = cleanText(text).replaceAll(/ ?= ?/g, "=");
  const places = order.split(/^[\d ,=-]+$/.test(order) ? /[ ,-]+/ : / ?[,|] ?/);
  const groups = places.map((place) => place.split("="));
  return groups.flat().includes("") ? undefined : groups;
}

/** `open` stands for a match that has no result yet, whatever its score is. */
export function readState(text: string): Result["state"] | "open" | undefined {
  const word = text.toLowerCase().replaceAll(/[ _.-]/g, "");
  const states = Object.keys(STATE_WORDS) as (keyof typeof STATE_WORDS)[];
  return states.find((state) => STATE_WORDS[state].split(" ").includes(word));
}

/** Without a state, a score or an order is final. Undefined if nothing was typed. */
export function resultOf(
  typed: Omit<Result, "state"> & { readonly state?: Result["state"] | undefined },
): Result | undefined {
  const { state, score, order, sets, winner, scoreAfterOvertime, halfTime } = typed;
  const facts = { score, order, sets, winner, scoreAfterOvertime, halfTime };
  if (state !== undefined) return { ...facts, state };
  if ((score ?? order ?? sets ?? winner ?? scoreAfterOvertime) !== undefined)
    return { ...facts, state: "final" };
  return halfTime && { state: "halfTime", halfTime };
}
