// The live services. Each says how it is asked; its answers are read like saved ones.
import { InputError } from "@quorumbook/server-kit/text";
import { isFootballDataOrg, readFootballDataOrg } from "../formats/football-data-org.ts";
import { listAt, numberAt, stampAt, textAt, valueAt } from "../formats/json.ts";
import { isOddsApi, readOddsApi } from "../formats/odds-api.ts";
import { isOpenfootball, readOpenfootball } from "../formats/openfootball.ts";
import { isOpenLigaDb, readOpenLigaDb } from "../formats/openligadb.ts";
import { SourceError } from "./connection.ts";
import { currentSeason } from "./current-season.ts";
import type { Get, Service } from "./service.ts";

const MINUTE_MS = 60_000;
const NEAR_MS = 6 * 60 * MINUTE_MS;
/** With more match days in play, one request for the season is the smaller load. */
const MATCH_DAYS_MAX = 3;
/** openfootball gives the times of a league in the zone of its country. */
const ZONES: Readonly<Record<string, string>> = {
  en: "Europe/London",
  sco: "Europe/London",
  pt: "Europe/Lisbon",
  de: "Europe/Berlin",
  at: "Europe/Vienna",
  es: "Europe/Madrid",
  it: "Europe/Rome",
  fr: "Europe/Paris",
  nl: "Europe/Amsterdam",
  be: "Europe/Brussels",
};

const oddsApi: Service = {
  name: "odds-api",
  title: "The Odds API",
  settings: "QUORUMBOOK_ODDS_API",
  url: "https://api.the-odds-api.com",
  needsKey: true,
  competition: "soccer_epl",
  goodFor: "real odds and final scores. It needs a key, and the free one lasts for two leagues",
  hasOdds: true,
  pauseMs: { playing: MINUTE_MS, near: 2 * MINUTE_MS, idle: 10 * MINUTE_MS },
  async ask(get, { competition, key, now, wantsScores, wantsOdds = true, oddsHoldMs = 0, kept }) {
    // Each market costs a credit. In football, two are enough for the model.
    const markets = competition.startsWith("soccer_")
      ? "regions=eu&markets=h2h,totals"
      : "regions=us&markets=h2h,totals,spreads";
    const list = async (route: string, query: string) =>
      checkedList(
        await get(`v4/sports/${competition}/${route}?apiKey=${encodeURIComponent(key)}&${query}`),
        isOddsApi,
      );
    const last = kept?.get("odds");
    const isHeld = last !== undefined && now - last.at < oddsHoldMs;
    // The list of events is free. It keeps the matches in sight, and says what is left of the quota.
    const odds = isHeld
      ? last.json
      : await (wantsOdds ? list("odds", markets) : list("events", "dateFormat=iso"));
    if (!isHeld) kept?.set("odds", { json: odds, at: now });
    const scores = wantsScores ? await list("scores", "daysFrom=3") : [];
    const events = new Map<string, object>();
    for (const event of [...odds, ...scores]) {
      events.set(textAt(event, "id"), { ...events.get(textAt(event, "id")), ...(event as object) });
    }
    return readOddsApi([...events.values()], now);
  },
};

const footballData: Service = {
  name: "football-data",
  title: "football-data.org",
  settings: "QUORUMBOOK_FOOTBALL_DATA",
  url: "https://api.football-data.org",
  needsKey: true,
  competition: "PL",
  goodFor: "confirmed starts and results of twelve competitions, but no odds. It needs a free key",
  credit: {
    text: "Football data provided by the Football-Data.org API",
    url: "https://www.football-data.org/",
  },
  hasOdds: false,
  inPlayMs: 10_000,
  // Its free key allows ten requests a minute.
  spacingMs: 6_500,
  pauseMs: { playing: MINUTE_MS, near: 5 * MINUTE_MS, idle: 30 * MINUTE_MS },
  async ask(get, { competition, key }) {
    const json = await get(`v4/competitions/${competition}/matches`, {
      "x-auth-token": key,
      "x-unfold-bookings": "true",
    });
    if (!Array.isArray(valueAt(json, "matches"))) throw unexpected(json);
    checkedList(listAt(json, "matches"), () => isFootballDataOrg(json));
    return readFootballDataOrg(json);
  },
};

const openLigaDb: Service = {
  name: "openligadb",
  title: "OpenLigaDB",
  settings: "QUORUMBOOK_OPENLIGADB",
  url: "https://api.openligadb.de",
  needsKey: false,
  competition: "bl1",
  goodFor: "German leagues without a key, but no odds. Any of its users can change a result",
  credit: {
    text: "Match data from OpenLigaDB, under the Open Database License",
    url: "https://www.openligadb.de/",
  },
  hasOdds: false,
  // Its terms ask for few requests outside matches.
  pauseMs: { playing: MINUTE_MS, near: 15 * MINUTE_MS, idle: 60 * MINUTE_MS },
  async ask(get, { competition, now, kept }) {
    const read = async (path: string) => {
      const last = kept?.get(path);
      const stamp = last && (await lastChangesOf(get, path, last.json, now));
      // The stamps cover only the match days in play, so the whole season is still read once an hour.
      if (stamp !== undefined && stamp === last?.stamp && now - last.at < 60 * MINUTE_MS)
        return readOpenLigaDb(last.json);
      const json = checkedList(await get(`getmatchdata/${path}`), isOpenLigaDb);
      kept?.clear();
      kept?.set(path, { json, at: now, stamp });
      return readOpenLigaDb(json);
    };
    return await (competition.includes("/")
      ? read(competition)
      : currentSeason((year) => read(`${competition}/${year}`), now, kept === undefined));
  },
};

const openfootball: Service = {
  name: "openfootball",
  title: "openfootball",
  settings: "QUORUMBOOK_OPENFOOTBALL",
  url: "https://raw.githubusercontent.com/openfootball/football.json/master",
  needsKey: false,
  competition: "en.1",
  goodFor: "many leagues without a key, but no odds. Results can be months late, and some are wrong",
  hasOdds: false,
  pauseMs: { playing: 15 * MINUTE_MS, near: 15 * MINUTE_MS, idle: 60 * MINUTE_MS },
  async ask(get, { competition, zone, now, kept }) {
    const read = async (path: string) => {
      // Each tournament is a project of its own, next to that of the leagues.
      const [, tournament] = /^\d{4}\/(worldcup|euro)$/.exec(path) ?? [];
      const project = tournament === undefined ? "" : `../../${tournament}.json/master/`;
      const json = await get(`${project}${path.replace(/\.json$/, "")}.json`);
      if (!isOpenfootball(json)) throw unexpected(json);
      const country = /([a-z]+)\.[^/]*$/.exec(path)?.[1] ?? "";
      const listing = readOpenfootball(json, { zone: zone ?? ZONES[country] });
      if (listing.question !== undefined) throw listing.question;
      return listing;
    };
    const pathOf = (year: number): string => `${year}-${String(year + 1).slice(2)}/${competition}`;
    return await (competition.includes("/")
      ? read(competition)
      : currentSeason((year) => read(pathOf(year)), now, kept === undefined));
  },
};

export const SERVICES: readonly Service[] = [oddsApi, footballData, openLigaDb, openfootball];

/** OpenLigaDB wants to be asked when a match day last changed, before it is asked for data. Undefined if it cannot say. */
async function lastChangesOf(get: Get, path: string, matches: readonly unknown[], now: number) {
  const near = matches.filter((match) => Math.abs((stampAt(match, "matchDateTimeUTC") ?? 0) - now) < NEAR_MS);
  const days = [...new Set(near.flatMap((match) => numberAt(match, "group.groupOrderID") ?? []))];
  if (days.length === 0 || days.length > MATCH_DAYS_MAX) return undefined;
  const stamps: unknown[] = [];
  try {
    for (const day of days) stamps.push(day, await get(`getlastchangedate/${path}/${day}`));
  } catch (error) {
    if (error instanceof SourceError && error.waitMs === 0) return undefined;
    throw error;
  }
  return JSON.stringify(stamps);
}

function checkedList(json: unknown, isFormat: (json: unknown) => boolean): readonly unknown[] {
  if (Array.isArray(json) && (json.length === 0 || isFormat(json))) return json;
  throw unexpected(json);
}

/** Some errors come with status 200. */
function unexpected(json: unknown): InputError {
  return new InputError(textAt(json, "message") || "its answer is not a list of matches");
}
