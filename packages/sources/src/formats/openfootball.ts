// openfootball's JSON. It has no ids, and the times of leagues have no zone.
import type { Listing, Match } from "../match.ts";
import { StartReader, type TimeOptions } from "../text/starts.ts";
import {
  eachMatch,
  listAt,
  scoreAt,
  textAt,
  unusableResult,
  valueAt,
  winnerOf,
  withoutRegularTime,
} from "./json.ts";

export function isOpenfootball(json: unknown): boolean {
  return itemsOf(json).some((match) => valueAt(match, "team1") !== undefined);
}

export function readOpenfootball(json: unknown, options: TimeOptions): Listing {
  const starts = new StartReader(options);
  const matches = eachMatch(itemsOf(json), (match, place) => ({
    competition: textAt(json, "name") || undefined,
    round: textAt(match, "round") || undefined,
    participants: ["team1", "team2"].map((side) => textAt(match, side) || textAt(match, `${side}.name`)),
    start: starts.read(`${textAt(match, "date")} ${textAt(match, "time")}`.trim()),
    ...stateOf(match, place),
  }));
  return {
    format: "a file of openfootball",
    origin: "published",
    sport: "football",
    matches,
    hasHalfTime: true,
    ...starts.findings,
  };
}

/** Older seasons group their matches in rounds. */
function itemsOf(json: unknown): readonly unknown[] {
  const inRounds = listAt(json, "rounds").flatMap((round) =>
    listAt(round, "matches").map((match) => Object.assign({ round: textAt(round, "name") }, match)),
  );
  return [...listAt(json, "matches"), ...inRounds];
}

function stateOf(match: unknown, place: string): Pick<Match, "result" | "faults"> {
  const status = textAt(match, "status");
  if (status === "cancelled") return { result: { state: "abandoned" } };
  if (status === "awarded" || status === "abandoned") return unusableResult(place, `the match was ${status}`);
  const [ft, ht, et, p] = ["ft", "ht", "et", "p"].map((part) =>
    scoreAt(match, `score.${part}.0`, `score.${part}.1`),
  );
  const score = ft ?? scoreAt(match, "score.0", "score.1");
  if (score === undefined) {
    if (et ?? p) return withoutRegularTime(place);
    return status === "postponed" ? { result: { state: "postponed" } } : {};
  }
  // The source leaves out the half-time score of a match without goals.
  const halfTime = ht ?? (score[0] + score[1] === 0 ? score : undefined);
  const winner = winnerOf(et ?? score) === undefined ? winnerOf(p) : undefined;
  return { result: { state: "final", score, halfTime, scoreAfterOvertime: et, winner } };
}
