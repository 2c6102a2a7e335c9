// Looks into the JSON of others, where any field may be missing or of another type.
import { checkMatches, cleanText, InputError } from "@quorumbook/server-kit/text";
import type { Match, Score } from "../match.ts";
import { withUntimedProvisional } from "../text/untimed.ts";

/** The value at a path such as `score.fullTime.home`. */
export function valueAt(json: unknown, path: string): unknown {
  let value = json;
  for (const field of path === "" ? [] : path.split(".")) {
    value = value instanceof Object ? (value as Record<string, unknown>)[field] : undefined;
  }
  return value ?? undefined;
}

/** Empty if there is no text or number. */
export function textAt(json: unknown, path: string): string {
  const value = valueAt(json, path);
  return typeof value === "string" || typeof value === "number" ? cleanText(String(value)) : "";
}

/** Numbers that are sent as text count too. */
export function numberAt(json: unknown, path: string): number | undefined {
  const text = textAt(json, path);
  return text !== "" && Number.isFinite(Number(text)) ? Number(text) : undefined;
}

export function listAt(json: unknown, path: string): readonly unknown[] {
  const value = valueAt(json, path);
  return Array.isArray(value) ? value : [];
}

/** Undefined unless both sides have a whole number. */
export function scoreAt(json: unknown, homePath: string, awayPath: string): Score | undefined {
  const [home = -1, away = -1] = [numberAt(json, homePath), numberAt(json, awayPath)];
  return [home, away].every((goals) => Number.isInteger(goals) && goals >= 0) ? [home, away] : undefined;
}

/** Reads `{home, away}`. */
export function sidesScoreAt(json: unknown, path: string): Score | undefined {
  return scoreAt(json, `${path}.home`, `${path}.away`);
}

/** Milliseconds. A time without a zone is taken as UTC, which is good enough to tell older from newer. */
export function stampAt(json: unknown, path: string): number | undefined {
  const text = textAt(json, path);
  const at = /^\d+$/.test(text)
    ? Number(text) * 1000
    : Date.parse(/(Z|[+-]\d\d:\d\d)$/.test(text) ? text : `${text}Z`);
  return Number.isNaN(at) ? undefined : at;
}

/** Who won a shoot-out, or any other score. */
export function winnerOf(score: Score | undefined): 1 | 2 | undefined {
  if (score === undefined || score[0] === score[1]) return undefined;
  return score[0] > score[1] ? 1 : 2;
}

/** The fields of a match whose result a person must enter. */
export function unusableResult(place: string, text: string): Pick<Match, "faults"> {
  return { faults: [{ about: "result", place, text }] };
}

/** A score under a status that we do not know may be final, running or void. */
export function unknownStatus(place: string, status: string, score: Score): Pick<Match, "faults"> {
  return unusableResult(
    place,
    `the source has ${score.join("-")} under the unknown status "${status.slice(0, 60)}"`,
  );
}

/** The fields of a match whose result is not believed, because its parts disagree. */
export function contradiction(place: string, how: string): Pick<Match, "faults"> {
  return {
    faults: [
      { about: "result", place, text: `the source contradicts itself: ${how}`, code: "contradiction" },
    ],
  };
}

/** Parts that are missing count as 0-0. */
export function sumOf(...parts: readonly (Score | undefined)[]): Score {
  return parts.reduce<Score>((sum, [home, away] = [0, 0]) => [sum[0] + home, sum[1] + away], [0, 0]);
}

export function isSameScore(one: Score, other: Score | undefined): boolean {
  return one[0] === other?.[0] && one[1] === other[1];
}

/** The fields of a match that was awarded or broken off. */
export function unplayed(place: string, how: string): Pick<Match, "faults" | "isUnplayed"> {
  return { ...unusableResult(place, `the match was ${how}`), isUnplayed: true };
}

/** The fields of a match that has a result, but not the one that markets count. */
export function withoutRegularTime(place: string): Pick<Match, "faults"> {
  const text = "the source does not give the score of regular time";
  return { faults: [{ about: "result", place, text, code: "extra_time" }] };
}

/** Reads the matches of a publisher, which gives a time of day once it knows one. */
export function eachMatch<Item>(
  items: readonly Item[],
  read: (item: Item, place: string) => Omit<Match, "place">,
): Match[] {
  return withUntimedProvisional(eachAsWritten(items, read), true);
}

/** Reads each item by itself, so that a bad one stops no other. */
export function eachAsWritten<Item>(
  items: readonly Item[],
  read: (item: Item, place: string) => Omit<Match, "place">,
): Match[] {
  checkMatches(items.length);
  return items.map((item, at) => {
    const place = `match ${at + 1}`;
    try {
      return { place, ...read(item, place) };
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return { place, participants: [], faults: [{ about: "match", place, text: error.message }] };
    }
  });
}
