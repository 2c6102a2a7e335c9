// The Odds API v4: the answers of /odds, /scores and /events. Outcomes and scores are found by name, never by position.
import { consensusOf, type Quote } from "../consensus.ts";
import type { Listing, Market, Match } from "../match.ts";
import { readSport } from "../sports/sport-words.ts";
import { refOfId } from "../text/names.ts";
import { fromAmerican } from "../text/odds.ts";
import { exactStart } from "../text/starts.ts";
import { eachMatch, listAt, numberAt, scoreAt, stampAt, textAt, unusableResult, valueAt } from "./json.ts";

/** No field says that a match had extra time, so a cup is told by its key. */
const CUP = /cup|uefa|fifa|conmebol|concacaf|copa|coppa|coupe|pokal|nations|playoff/;
/** In other sports the score may count a shoot-out, or sets. It then tells only who won. */
const COUNTS_POINTS = /^(basketball|americanfootball|baseball)_/;

export function isOddsApi(json: unknown): boolean {
  return valueAt(json, "0.sport_key") !== undefined && valueAt(json, "0.commence_time") !== undefined;
}

/** @param now when a feed has got the answer. Quotes that are much older count for nothing */
export function readOddsApi(json: unknown, now?: number): Listing {
  const matches = eachMatch(listAt(json, ""), (event, place) => readEvent(event, place, now));
  return {
    format: "an answer of The Odds API",
    origin: "published",
    source: "odds-api",
    matches,
    hasHalfTime: false,
    notes: [],
  };
}

function readEvent(event: unknown, place: string, now: number | undefined): Omit<Match, "place"> {
  const key = textAt(event, "sport_key");
  const sport = readSport(key.split("_")[0] ?? "") ?? "other";
  const sides = [textAt(event, "home_team"), textAt(event, "away_team")] as const;
  const time = textAt(event, "commence_time");
  const offers = listAt(event, "bookmakers").flatMap((bookmaker) => listAt(bookmaker, "markets"));
  const scores = sides.map((side) => listAt(event, "scores").find((one) => textAt(one, "name") === side));
  const score = scoreAt(scores, "0.score", "1.score");
  // Odds in play can be newer than the final score, so they do not date a match that has a score.
  const dated = score === undefined ? [event, ...listAt(event, "bookmakers"), ...offers] : [event];
  const stamps = dated.flatMap((one) => stampAt(one, "last_update") ?? []);
  const isOver = valueAt(event, "completed") === true;
  return {
    ref: refOfId(textAt(event, "id")),
    sport,
    competition: textAt(event, "sport_title") || key,
    participants: sides,
    start: exactStart(/^\d{9,11}$/.test(time) ? new Date(Number(time) * 1000).toISOString() : time),
    ...pricesOf(listAt(event, "bookmakers"), sides, key, now),
    updatedAt: stamps.length > 0 ? Math.max(...stamps) : undefined,
    counts: sport === "football" ? (CUP.test(key) ? "perhapsExtraTime" : undefined) : "overtime",
    ...(score && (isOver ? { result: { state: "final", score } } : { live: { phase: "playing", score } })),
    ...(isOver &&
      !score &&
      unusableResult(place, "the match is completed, but has no score for these sides")),
  };
}

/** If the bookmakers disagree on who wins, their other prices are not trusted either. */
function pricesOf(
  bookmakers: readonly unknown[],
  [home, away]: readonly [string, string],
  sportKey: string,
  now: number | undefined,
): Pick<Match, "markets" | "unpriced"> {
  const isFootball = sportKey.startsWith("soccer_");
  const period = isFootball ? undefined : "withOvertime";
  const priced = (key: string, names: readonly string[], kind: Pick<Market, "type" | "period">) => {
    const consensus = consensusOf(
      bookmakers.flatMap((one) => quoteOf(one, key, names) ?? []),
      now,
    );
    return consensus === undefined || "code" in consensus ? consensus : { ...kind, ...consensus };
  };
  const main = isFootball
    ? priced("h2h", [home, "Draw", away], { type: "1x2" })
    : priced("h2h", [home, away], { type: "winner" });
  const unpriced = main !== undefined && "code" in main ? main : undefined;
  if (unpriced?.code === "quotes_disagree") return { markets: [], unpriced };
  const lines =
    isFootball || COUNTS_POINTS.test(sportKey)
      ? [
          priced("totals", ["Over", "Under"], { type: "total", period }),
          priced("spreads", [home, away], { type: "handicap", period }),
        ]
      : [];
  const markets = [main, ...lines].flatMap((one) => (one === undefined || "code" in one ? [] : [one]));
  return { markets, unpriced };
}

function quoteOf(bookmaker: unknown, key: string, names: readonly string[]): Quote | undefined {
  const offer = listAt(bookmaker, "markets").find((one) => textAt(one, "key") === key);
  const all = listAt(offer, "outcomes");
  const outcomes = names.map((name) => all.find((outcome) => textAt(outcome, "name") === name));
  const prices = outcomes.flatMap((outcome) => numberAt(outcome, "price") ?? []);
  if (all.length !== names.length || prices.length !== names.length) return undefined;
  // Decimal odds of 100 or more on every outcome would be no offer at all.
  const isAmerican = prices.every((price) => Math.abs(price) >= 100);
  return {
    odds: prices.map((price) => (isAmerican ? (fromAmerican(price) ?? 0) : price)),
    line: numberAt(outcomes[0], "point"),
    at: stampAt(offer, "last_update") ?? stampAt(bookmaker, "last_update"),
  };
}
