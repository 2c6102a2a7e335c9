// Words that people put next to the sides of a match, to say what became of it. They are never part of a name.
import { cleanText } from "@quorumbook/server-kit/text";
import type { Match } from "../match.ts";

const WORDS = {
  // Whether such a match counts, and with which score, is for a person to say.
  awarded:
    "(?:home |away )?walk-?over|w/o|awarded|forfeit(?:ed)?|conceded|abandoned|(?<!\\b(?:team|the|fc) )void(?! (?:fc|united|e-?sports|gaming)\\b)|kampflos|abgebrochen|nichtantritt",
  cancelled: "cancell?ed|called off|abgesagt|abgesetzt|annulée?|cancelad[oa]|annullata|afgelast",
  postponed: "postponed|ppd|p-p|verschoben|verlegt|reportée?|aplazad[oa]|adiad[oa]|rinviata|uitgesteld",
  extraTime:
    "a\\.?e\\.?t\\.?|(?:after )?extra[ -]time|(?:on |after )?penalties|on pens\\.?|shoot-?out|pso|n\\. ?V\\.|i\\. ?E\\.|(?<=\\()(?:p|pens?\\.?)(?=\\))",
  provisional: "(?:date|time|ko|kick-off) tb[acd]|(?<=[([])tb[acd](?=[)\\]])|provisional|tentative",
};

export type Mark = keyof typeof WORDS;

/** The weightiest comes first. Each takes its brackets and its colon with it. */
const PATTERNS = (Object.keys(WORDS) as Mark[]).map((mark) => {
  const word = `(?<![\\p{L}\\p{N}])(?:${WORDS[mark]})(?![\\p{L}\\p{N}])`;
  return { mark, pattern: new RegExp(`[([*]{0,3}${word}[)\\]*:!]{0,3}`, "giu") };
});
const ANY = new RegExp(Object.values(WORDS).join("|"), "iu");
const LOOSE_ENDS = /^[-–—:|,] ?| ?[-–—:|,]$/g;

/** `[Postponed] North` is `North`, and postponed. */
export function takeMark(text: string): { rest: string; mark?: Mark | undefined } {
  if (!ANY.test(text)) return { rest: text };
  const found = PATTERNS.filter(({ pattern }) => text.search(pattern) >= 0);
  if (found.length === 0) return { rest: text };
  const rest = found.reduce((left, { pattern }) => left.replaceAll(pattern, " "), text);
  return { rest: cleanText(rest).replaceAll(LOOSE_ENDS, ""), mark: found[0]?.mark };
}

/** The match as its mark leaves it. */
export function withMark<Read extends Omit<Match, "place">>(
  match: Read,
  mark: Mark | undefined,
  place: string,
): Read {
  if (mark === undefined) return match;
  if (mark === "provisional") return { ...match, isProvisional: true };
  if (mark === "extraTime") return { ...match, counts: "perhapsExtraTime" };
  if (mark !== "awarded" && match.result?.state !== "final")
    return { ...match, result: { state: mark === "postponed" ? "postponed" : "abandoned" } };
  const text = `it is marked as ${mark === "awarded" ? "awarded or abandoned" : mark}, so a person must enter its result`;
  const faults = [...(match.faults ?? []), { about: "result", place, text }];
  return { ...match, result: undefined, isUnplayed: true, faults };
}
