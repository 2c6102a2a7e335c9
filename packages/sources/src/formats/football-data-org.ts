// football-data.org v4. Its `fullTime` is the running score, and counts extra time and the shoot-out too.
import type { Listing, Live, Match, Score } from "../match.ts";
import { stageIn } from "../shape/labels.ts";
import { refOfId } from "../text/names.ts";
import { exactStart } from "../text/starts.ts";
import {
  contradiction,
  eachMatch,
  isSameScore,
  listAt,
  numberAt,
  sidesScoreAt,
  stampAt,
  sumOf,
  textAt,
  unknownStatus,
  unplayed,
  valueAt,
  winnerOf,
  withoutRegularTime,
} from "./json.ts";

const WINNERS: Readonly<Record<string, 1 | 2>> = { HOME_TEAM: 1, AWAY_TEAM: 2 };
const PLAYERS = 11;

export function isFootballDataOrg(json: unknown): boolean {
  return (
    (valueAt(json, "matches.0.utcDate") ?? valueAt(json, "utcDate") ?? valueAt(json, "resultSet")) !==
    undefined
  );
}

export function readFootballDataOrg(json: unknown): Listing {
  const items = valueAt(json, "utcDate") === undefined ? listAt(json, "matches") : [json];
  // Only some plans have cards, and an empty list does not say which. A yellow card anywhere in the answer does.
  const hasCards = items.some((match) => listAt(match, "bookings").length > 0);
  const matches = eachMatch(items, (match, place) => {
    const odds = ["homeWin", "draw", "awayWin"].flatMap(
      (outcome) => numberAt(match, `odds.${outcome}`) ?? [],
    );
    return {
      ref: refOfId(textAt(match, "id")),
      competition: textAt(match, "competition.name") || textAt(json, "competition.name"),
      season: seasonOf(match),
      ...placeOf(match),
      shootOutWinner: winnerOf(sidesScoreAt(match, "score.penalties")),
      shortNames: [textAt(match, "homeTeam.shortName"), textAt(match, "awayTeam.shortName")],
      participants: [textAt(match, "homeTeam.name"), textAt(match, "awayTeam.name")],
      start: exactStart(textAt(match, "utcDate")),
      updatedAt: stampAt(match, "lastUpdated"),
      markets: odds.length === 3 ? [{ type: "1x2", odds }] : [],
      ...stateOf(match, place, hasCards),
    };
  });
  return {
    format: "an answer of football-data.org",
    origin: "published",
    source: "football-data",
    sport: "football",
    matches,
    hasHalfTime: true,
    notes: [],
  };
}

/** A stage is written like `LAST_16`. In a knock-out stage, the match day only counts the legs. */
function placeOf(match: unknown): Pick<Match, "round" | "stageName" | "group"> {
  const stage = textAt(match, "stage").replaceAll("_", " ");
  const stageName = stage.charAt(0) + stage.slice(1).toLowerCase() || undefined;
  const day = stageIn(stageName) === "knockOut" ? "" : textAt(match, "matchday");
  return { round: day || stageName, stageName, group: textAt(match, "group") || undefined };
}

function seasonOf(match: unknown): string | undefined {
  const years = ["startDate", "endDate"].map((end) => textAt(match, `season.${end}`).slice(0, 4));
  return [...new Set(years)].join("/") || undefined;
}

function stateOf(match: unknown, place: string, hasCards: boolean): Partial<Match> {
  const status = textAt(match, "status");
  const halfTime = sidesScoreAt(match, "score.halfTime");
  const parts = partsOf(match);
  const { score, isRegular } = parts;
  switch (status) {
    // It becomes TIMED once the kick-off is fixed.
    case "SCHEDULED":
      return { isProvisional: true };
    case "POSTPONED":
      return { result: { state: "postponed" } };
    case "CANCELLED":
      return { result: { state: "abandoned" } };
    case "AWARDED":
    case "SUSPENDED":
      return unplayed(place, status.toLowerCase());
    case "IN_PLAY":
    case "PAUSED":
    case "EXTRA_TIME":
    case "PENALTY_SHOOTOUT":
      if (score === undefined) return {};
      if (!isRegular) return { live: { phase: "ended", score, halfTime } };
      return {
        live: {
          ...liveOf(status === "PAUSED", score, halfTime, numberAt(match, "minute")),
          ...(hasCards && { redCards: redCardsOf(match) }),
        },
      };
    case "FINISHED":
      return finalOf(parts, halfTime, textAt(match, "score.winner"), place);
    case "TIMED":
      return {};
    default:
      return parts.full === undefined ? {} : unknownStatus(place, status, parts.full);
  }
}

/** `duration` has said REGULAR of a match with extra time, so the parts of the score are asked too. */
function partsOf(match: unknown) {
  const [full, regular, extra, penalties] = ["fullTime", "regularTime", "extraTime", "penalties"].map(
    (part) => sidesScoreAt(match, `score.${part}`),
  );
  const later = sumOf(extra, penalties);
  const hasLaterGoals = later[0] + later[1] > 0;
  const isRegular = ["REGULAR", ""].includes(textAt(match, "score.duration")) && !hasLaterGoals;
  const rest = full && sumOf(full, [-later[0], -later[1]]);
  // What is left must be the draw that led to extra time.
  const isProven =
    hasLaterGoals && extra !== undefined && rest !== undefined && rest[0] === rest[1] && rest[0] >= 0;
  return { score: regular ?? (isRegular || isProven ? rest : undefined), full, extra, penalties, isRegular };
}

function finalOf(
  { score, full, extra, penalties, isRegular }: ReturnType<typeof partsOf>,
  halfTime: Score | undefined,
  named: string,
  place: string,
): Partial<Match> {
  if (score === undefined) return withoutRegularTime(place);
  const played = sumOf(score, extra);
  // A shoot-out whose kicks are not given explains any rest.
  const hasAllParts = isRegular || penalties !== undefined || winnerOf(played) !== undefined;
  if (
    hasAllParts &&
    full !== undefined &&
    !isSameScore(full, played) &&
    !isSameScore(full, sumOf(played, penalties))
  )
    return contradiction(place, `the parts of its score do not add up to ${full.join("-")}`);
  if (isRegular) {
    return named === "" || WINNERS[named] === winnerOf(score)
      ? { result: { state: "final", score, halfTime } }
      : contradiction(place, `its winner is ${named}, and its score ${score.join("-")}`);
  }
  // In a second leg, the side that goes through may have lost the match.
  const winner = winnerOf(played) === undefined ? (WINNERS[named] ?? winnerOf(penalties)) : undefined;
  if (winner !== undefined && (winnerOf(penalties) ?? winner) !== winner)
    return contradiction(place, `its winner is ${named}, and its shoot-out ${penalties?.join("-")}`);
  return { result: { state: "final", score, halfTime, scoreAfterOvertime: extra && played, winner } };
}

/** Undefined if the match has no list of cards, or if a red one belongs to neither side. */
function redCardsOf(match: unknown): Score | undefined {
  if (!Array.isArray(valueAt(match, "bookings"))) return undefined;
  const reds = listAt(match, "bookings").filter((booking) => textAt(booking, "card").includes("RED"));
  const countOf = (side: string): number =>
    reds.filter((booking) => textAt(booking, "team.id") === textAt(match, `${side}.id`)).length;
  const [home, away] = [countOf("homeTeam"), countOf("awayTeam")];
  return home + away === reds.length ? [Math.min(PLAYERS, home), Math.min(PLAYERS, away)] : undefined;
}

function liveOf(
  isPaused: boolean,
  score: Score,
  halfTime: Score | undefined,
  minute: number | undefined,
): Live {
  if (isPaused) return { phase: "halfTime", minute: 45, score, halfTime: halfTime ?? score };
  // Without the minute, no model may price the match.
  if (minute === undefined) return { phase: "playing", score };
  if (minute <= 45) return { phase: "firstHalf", minute, score };
  return halfTime === undefined
    ? { phase: "playing", minute, score }
    : { phase: "secondHalf", minute, score, halfTime };
}
