// What a file of results does with a result that differs from the book's.
import type { Facts } from "@quorumbook/client";
import type { Match, Result } from "../match.ts";
import { isSameDay } from "../pairing/evidence.ts";
import type { Fixture } from "./book.ts";
import { isSameResult, lastListedBy, type Verdict, weighResult, weighStart } from "./last-listed.ts";
import { resultInWords } from "./preview.ts";

/** @param isCorrection whether the facts would change a result, as the book's preview says */
export function verdictOn(
  source: string,
  match: Match,
  fixture: Fixture,
  facts: Facts,
  isCorrection: boolean,
): Verdict {
  const { state, startsAt } = fixture;
  if (facts.state !== "postponed") {
    const isOver = state === "final" || state === "abandoned";
    const replaces = isCorrection || (isOver && !isSameResult(facts, fixture.facts ?? facts));
    return replaces ? weighResult(source, fixture, facts) : "news";
  }
  if (state === "final" || state === "abandoned")
    return weighResult(source, fixture, facts) === "old" ? "old" : "news";
  // The book passes over the postponement of another day.
  if (state === "postponed" || (facts.startsAt ?? startsAt) !== startsAt) return "news";
  const last = lastListedBy(source, fixture)?.facts;
  const isOfDay =
    match.start === undefined || isSameDay(match.start, { startsAt: last?.startsAt ?? startsAt });
  if (last?.state === "postponed" && isOfDay) return "old";
  // A person may have ended this postponement with another time on the same day, or with any date if the row has none.
  const isMoved =
    match.start === undefined
      ? fixture.listed?.taken.includes("start") === false
      : match.start.isExact && match.start.at !== Date.parse(startsAt);
  return isMoved && last === undefined && lastListedBy(source, fixture) === undefined ? "unknown" : "news";
}

/** Judges the start of a row of results, if it is not the book's. */
export function verdictOnStart(source: string, { start }: Match, fixture: Fixture): Verdict {
  const isSame = (startsAt: string): boolean =>
    start === undefined ||
    (start.isExact ? start.at === Date.parse(startsAt) : isSameDay(start, { startsAt }));
  return isSame(fixture.startsAt) ? "news" : weighStart(source, fixture, isSame);
}

/** What the book has in place of a file's result. */
export function knownInWords({ facts, participants }: Fixture): string {
  if (facts === undefined) return "its new start";
  const order = (facts.order ?? facts.longOrder)?.map((tied) => tied.map((at) => participants[at - 1] ?? ""));
  const { state, score, halfTime, scoreAfterOvertime, sets, winner } = facts;
  return resultInWords(
    { state, score, halfTime, scoreAfterOvertime, sets, winner, order } as Result,
    participants,
  );
}
