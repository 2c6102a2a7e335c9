// openfootball's JSON. It has no ids, and the times of leagues have no zone.
import type { Listing, Match } from "../match.ts";
import { StartReader, type TimeOptions } from "../text/starts.ts";
import {
  contradiction,
  eachMatch,
  listAt,
  scoreAt,
  textAt,
  unknownStatus,
  unplayed,
  valueAt,
  winnerOf,
  withoutRegularTime,
} from "./json.ts";

/** Television spreads a planned round, so that no start has more than this share of it. A few matches prove nothing. */
const USUAL = { share: 0.7, matchesMin: 4 };
/** An earlier minute may be one of added time. */
const EXTRA_TIME_MINUTE = 105;

export function isOpenfootball(json: unknown): boolean {
  return itemsOf(json).some((match) => valueAt(match, "team1") !== undefined);
}

export function readOpenfootball(json: unknown, options: TimeOptions): Listing {
  const starts = new StartReader(options);
  const matches = eachMatch(itemsOf(json), (match, place) => ({
    competition: textAt(json, "name") || undefined,
    round: textAt(match, "round") || undefined,
    stageName: textAt(match, "stage") || undefined,
    group: textAt(match, "group") || undefined,
    shootOutWinner: winnerOf(scoreAt(match, "score.p.0", "score.p.1")),
    participants: ["team1", "team2"].map((side) => textAt(match, side) || textAt(match, `${side}.name`)),
    start: starts.read(`${textAt(match, "date")} ${textAt(match, "time")}`.trim()),
    ...stateOf(match, place),
  }));
  return {
    format: "a file of openfootball",
    origin: "published",
    sport: "football",
    matches: withUsualDays(matches),
    hasHalfTime: true,
    ...starts.findings,
  };
}

/** Until a round is planned, the source lists nearly all of it at the league's usual day and time. */
function withUsualDays(matches: readonly Match[]): Match[] {
  const rounds = Map.groupBy(matches, ({ round }) => round);
  const atOnce = Map.groupBy(matches, ({ round, start }) => `${round} ${start?.at}`);
  return matches.map((match) => {
    const { round, start, result } = match;
    const sharing = atOnce.get(`${round} ${start?.at}`)?.length ?? 0;
    const isUsual = sharing >= USUAL.matchesMin && sharing > USUAL.share * (rounds.get(round)?.length ?? 0);
    return isUsual && round !== undefined && result === undefined ? { ...match, isProvisional: true } : match;
  });
}

/** Older seasons group their matches in rounds. */
function itemsOf(json: unknown): readonly unknown[] {
  const inRounds = listAt(json, "rounds").flatMap((round) =>
    listAt(round, "matches").map((match) => Object.assign({ round: textAt(round, "name") }, match)),
  );
  return [...listAt(json, "matches"), ...inRounds];
}

function stateOf(match: unknown, place: string): Pick<Match, "result" | "faults" | "isUnplayed"> {
  const status = textAt(match, "status");
  // The source has called matches cancelled that were played or awarded later.
  if (["cancelled", "canceled", "awarded", "abandoned"].includes(status)) return unplayed(place, status);
  const [ft, ht, et, p] = ["ft", "ht", "et", "p"].map((part) =>
    scoreAt(match, `score.${part}.0`, `score.${part}.1`),
  );
  const score = ft ?? scoreAt(match, "score.0", "score.1");
  if (score === undefined) {
    if (et ?? p) return withoutRegularTime(place);
    return status === "postponed" ? { result: { state: "postponed" } } : {};
  }
  if (status !== "" && status !== "postponed") return unknownStatus(place, status, score);
  const goals = [...listAt(match, "goals1"), ...listAt(match, "goals2")];
  const hasLateGoal = goals.some((goal) => Number.parseInt(textAt(goal, "minute"), 10) >= EXTRA_TIME_MINUTE);
  if (hasLateGoal && goals.length === score[0] + score[1] && String(et ?? score) === String(score))
    return contradiction(place, `${score.join("-")} after 90 minutes counts a goal of extra time`);
  // The source leaves out the half-time score of a match without goals.
  const halfTime = ht ?? (score[0] + score[1] === 0 ? score : undefined);
  const winner = winnerOf(et ?? score) === undefined ? winnerOf(p) : undefined;
  return { result: { state: "final", score, halfTime, scoreAfterOvertime: et, winner } };
}
