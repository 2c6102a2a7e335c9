// A saved scoreboard of ESPN. Only football is read: the scores of its other sports hide overtime and shoot-outs.
import { InputError } from "@quorumbook/server-kit/text";
import type { Listing, Market, Match } from "../match.ts";
import { refOfId } from "../text/names.ts";
import { fromAmerican } from "../text/odds.ts";
import { exactStart } from "../text/starts.ts";
import {
  contradiction,
  eachMatch,
  listAt,
  numberAt,
  scoreAt,
  textAt,
  unknownStatus,
  valueAt,
  winnerOf,
  withoutRegularTime,
} from "./json.ts";

/** The `uid` of a league begins with its sport. */
const FOOTBALL = "s:600~";
const HALVES = 2;

export function isEspn(json: unknown): boolean {
  return (
    (valueAt(json, "leagues.0.uid") ?? valueAt(json, "events.0.competitions")) !== undefined &&
    valueAt(json, "events") !== undefined
  );
}

export function readEspn(json: unknown): Listing {
  const competition = textAt(json, "leagues.0.name");
  if (valueAt(json, "leagues.0.uid") === undefined)
    throw new InputError(
      "this is ESPN's scoreboard of all leagues, which does not name them. Save that of one league",
    );
  if (!textAt(json, "leagues.0.uid").startsWith(FOOTBALL)) {
    throw new InputError(
      `this is ESPN's scoreboard of ${competition}. Of ESPN, Quorumbook reads only football (soccer)`,
    );
  }
  const matches = eachMatch(listAt(json, "events"), (event, place) => {
    const competitors = listAt(event, "competitions.0.competitors");
    const sides = ["home", "away"].map((side) => competitors.find((one) => textAt(one, "homeAway") === side));
    return {
      ref: refOfId(textAt(event, "id")),
      competition,
      isNeutral: valueAt(event, "competitions.0.neutralSite") === true || undefined,
      participants: sides.map((side) => textAt(side, "team.displayName")),
      shortNames: sides.map((side) => textAt(side, "team.shortDisplayName")),
      start: exactStart(textAt(event, "date")),
      markets: listAt(event, "competitions.0.odds").flatMap(marketOf).slice(0, 1),
      ...stateOf(event, sides, place),
    };
  });
  return {
    format: "a scoreboard of ESPN",
    origin: "published",
    source: "espn",
    sport: "football",
    matches,
    hasHalfTime: false,
    notes: [],
  };
}

function marketOf(offer: unknown): Market[] {
  const outcomes = ["homeTeamOdds", "drawOdds", "awayTeamOdds"];
  const odds = outcomes.flatMap(
    (outcome) => fromAmerican(numberAt(offer, `${outcome}.moneyLine`) ?? 0) ?? [],
  );
  return odds.length === outcomes.length ? [{ type: "1x2", odds }] : [];
}

function stateOf(event: unknown, sides: readonly unknown[], place: string): Partial<Match> {
  const status = textAt(event, "status.type.name");
  if (status === "STATUS_POSTPONED") return { result: { state: "postponed" } };
  if (status === "STATUS_CANCELED") return { result: { state: "abandoned" } };
  const score = scoreAt(sides, "0.score", "1.score");
  const isCompleted = valueAt(event, "status.type.completed") === true;
  const isOver = isCompleted || textAt(event, "status.type.state") === "post";
  if (isOver && score !== undefined && !(isCompleted && /^STATUS_(FULL_TIME|FINAL)/.test(status)))
    return unknownStatus(place, status, score);
  if (!isCompleted)
    return valueAt(event, "competitions.0.timeValid") === false ? { isProvisional: true } : {};
  const hadExtraTime = (numberAt(event, "status.period") ?? HALVES) > HALVES;
  if (status !== "STATUS_FULL_TIME" || score === undefined || hadExtraTime) return withoutRegularTime(place);
  const loser = sides[2 - (winnerOf(score) ?? 0)];
  return valueAt(loser, "winner") === true
    ? contradiction(place, `its winner has lost ${score.join("-")}`)
    : { result: { state: "final", score } };
}
