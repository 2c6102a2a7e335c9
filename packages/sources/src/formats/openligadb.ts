// OpenLigaDB. Volunteers enter the results, and what the final one counts differs between cups.
import type { Listing, Match, Score } from "../match.ts";
import { sportInTitle } from "../sports/sport-words.ts";
import { refOfId } from "../text/names.ts";
import { exactStart } from "../text/starts.ts";
import {
  contradiction,
  eachMatch,
  isSameScore,
  listAt,
  numberAt,
  scoreAt,
  stampAt,
  textAt,
  unusableResult,
  valueAt,
  withoutRegularTime,
} from "./json.ts";
import { contradictsHalfTime, isWithin, pointsOf, provenResult } from "./openligadb-goals.ts";

const HALF_TIME = 1;
const FINAL = 2;
const EXTRA_TIME = /verlängerung|elfmeter|overtime|penalty/i;
/** In football, these rounds have no extra time. */
const LEAGUE_ROUND = /spieltag|gruppe|vorrunde|ligaphase|matchday/i;

export function isOpenLigaDb(json: unknown): boolean {
  return (valueAt(json, "0.matchID") ?? valueAt(json, "matchID")) !== undefined;
}

export function readOpenLigaDb(json: unknown): Listing {
  const matches = eachMatch(Array.isArray(json) ? json : [json], (match, place) => ({
    ref: refOfId(textAt(match, "matchID")),
    sport: sportOf(match),
    competition: textAt(match, "leagueName") || undefined,
    round: textAt(match, "group.groupName") || undefined,
    shortNames: [textAt(match, "team1.shortName"), textAt(match, "team2.shortName")],
    participants: [textAt(match, "team1.teamName"), textAt(match, "team2.teamName")],
    start: exactStart(textAt(match, "matchDateTimeUTC")),
    updatedAt: stampAt(match, "lastUpdateDateTime"),
    ...stateOf(match, place),
  }));
  return {
    format: "an answer of OpenLigaDB",
    origin: "published",
    source: "openligadb",
    matches,
    hasHalfTime: true,
    notes: [],
  };
}

/** No field names the sport, and a feed has nobody to ask. */
function sportOf(match: unknown): Match["sport"] {
  const shortcut = textAt(match, "leagueShortcut");
  return /^bl[123]$/i.test(shortcut)
    ? "football"
    : sportInTitle(`${textAt(match, "leagueName")} ${shortcut}`);
}

/** The results of old seasons have the type 0, and only a name. */
function typeOf(result: unknown): number {
  const name = textAt(result, "resultName");
  const named = /^halbzeit/i.test(name) ? HALF_TIME : /^endergebnis$/i.test(name) ? FINAL : FINAL + 1;
  return numberAt(result, "resultTypeID") || named;
}

function stateOf(match: unknown, place: string): Pick<Match, "live" | "result" | "counts" | "faults"> {
  const results = listAt(match, "matchResults");
  const scoreOf = (type: number) => pointsOf(results.find((one) => typeOf(one) === type));
  const score = scoreOf(FINAL);
  const round = textAt(match, "group.groupName");
  const isLeague = round === "" || LEAGUE_ROUND.test(round);
  // In a cup, the running score may count a shoot-out.
  if (valueAt(match, "matchIsFinished") !== true)
    return score && isLeague ? { live: { phase: "playing", score } } : {};
  if (score === undefined) return unusableResult(place, "the match is finished, but has no final score");
  const isFootball = (sportOf(match) ?? "football") === "football";
  const written = scoreOf(HALF_TIME);
  const halfTime = written && isFootball && contradictsHalfTime(match, written) ? undefined : written;
  const later = results.filter((one) => typeOf(one) > FINAL);
  const wentOn = later.some((one) => !isLeague || !isFootball || showsExtraTime(one, score));
  const proven = isFootball && (!isLeague || wentOn) ? provenResult(match, score, later) : undefined;
  if (proven !== undefined) return { result: { ...proven, halfTime } };
  // Outside football, a score with overtime still decides the market on the winner.
  const isLast = score[0] !== score[1] && later.every((one) => isWithin(pointsOf(one) ?? score, score));
  if (wentOn && (isFootball || !isLeague || !isLast)) return withoutRegularTime(place);
  // The list of goals may be incomplete, but cannot go beyond the end.
  const beyond = listAt(match, "goals")
    .map((goal) => scoreAt(goal, "scoreTeam1", "scoreTeam2") ?? score)
    .findLast(([home, away]) => home > score[0] || away > score[1]);
  if (beyond !== undefined)
    return contradiction(place, `it ended ${score.join("-")}, but has a goal to ${beyond.join("-")}`);
  const result = { state: "final", score, halfTime } as const;
  if (!isLeague) return { result, counts: "perhapsExtraTime" };
  // Overtime ends with its first goal, and not everybody enters it as a result of its own.
  const isClose = sportOf(match) === "iceHockey" && Math.abs(score[0] - score[1]) === 1;
  return { result, counts: wentOn || isClose ? "overtime" : undefined };
}

/** Some leagues repeat the final score as a further result, or leave that at 0-0. */
function showsExtraTime(later: unknown, final: Score): boolean {
  const score = pointsOf(later) ?? final;
  return score.some(Boolean) && (!isSameScore(score, final) || EXTRA_TIME.test(textAt(later, "resultName")));
}
