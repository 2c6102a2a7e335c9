// API-Football v3: a saved answer of /fixtures.
import { InputError } from "@quorumbook/server-kit/text";
import type { Listing, Match } from "../match.ts";
import { refOfId } from "../text/names.ts";
import { exactStart } from "../text/starts.ts";
import {
  contradiction,
  eachMatch,
  isSameScore,
  listAt,
  sidesScoreAt,
  sumOf,
  textAt,
  unknownStatus,
  unplayed,
  valueAt,
  winnerOf,
  withoutRegularTime,
} from "./json.ts";

/** The match has not begun, or is being played. */
const UNFINISHED = new Set(["NS", "1H", "HT", "2H", "ET", "BT", "P", "SUSP", "INT", "LIVE"]);

export function isApiFootball(json: unknown): boolean {
  return textAt(json, "get") === "fixtures" || valueAt(json, "response.0.teams") !== undefined;
}

export function readApiFootball(json: unknown): Listing {
  const errors = Object.values(valueAt(json, "errors") ?? {});
  if (errors.length > 0) throw new InputError(`this answer of API-Football is an error: ${errors.join(" ")}`);
  const matches = eachMatch(listAt(json, "response"), (match, place) => ({
    ref: refOfId(textAt(match, "fixture.id")),
    // Several countries have a "Premier League".
    competition: `${textAt(match, "league.name")} (${textAt(match, "league.country")})`.replace(
      / \((World)?\)$/,
      "",
    ),
    round: textAt(match, "league.round") || undefined,
    shootOutWinner: winnerOf(sidesScoreAt(match, "score.penalty")),
    participants: [textAt(match, "teams.home.name"), textAt(match, "teams.away.name")],
    start: exactStart(textAt(match, "fixture.date")),
    ...stateOf(match, place),
  }));
  return {
    format: "an answer of API-Football",
    origin: "published",
    source: "api-football",
    sport: "football",
    matches,
    hasHalfTime: true,
    notes: [],
  };
}

function stateOf(match: unknown, place: string): Partial<Match> {
  const status = textAt(match, "fixture.status.short");
  if (status === "TBD") return { isProvisional: true };
  if (status === "PST") return { result: { state: "postponed" } };
  if (status === "CANC") return { result: { state: "abandoned" } };
  if (["ABD", "AWD", "WO"].includes(status)) return unplayed(place, "abandoned or awarded");
  const goals = sidesScoreAt(match, "goals");
  if (!["FT", "AET", "PEN"].includes(status))
    return goals === undefined || UNFINISHED.has(status) ? {} : unknownStatus(place, status, goals);
  const score = sidesScoreAt(match, "score.fulltime");
  if (score === undefined) return withoutRegularTime(place);
  const extra = sidesScoreAt(match, "score.extratime");
  // Some competitions give the running score as that of extra time.
  const isRunning =
    status !== "FT" && goals !== undefined && isSameScore(goals, extra) && winnerOf(score) === undefined;
  const isComplete = status === "FT" || extra !== undefined;
  if (goals !== undefined && isComplete && !isRunning && !isSameScore(goals, sumOf(score, extra)))
    return contradiction(place, `the parts of its score do not add up to ${goals.join("-")}`);
  const loser = ["", "away", "home"][winnerOf(score) ?? 0];
  if (status === "FT" && valueAt(match, `teams.${loser}.winner`) === true)
    return contradiction(place, `its winner has lost ${score.join("-")}`);
  const scoreAfterOvertime = status === "FT" && isSameScore(score, goals) ? undefined : goals;
  const isLevel = winnerOf(scoreAfterOvertime ?? score) === undefined;
  const winner = isLevel ? winnerOf(sidesScoreAt(match, "score.penalty")) : undefined;
  const halfTime = sidesScoreAt(match, "score.halftime");
  return { result: { state: "final", score, halfTime, scoreAfterOvertime, winner } };
}
