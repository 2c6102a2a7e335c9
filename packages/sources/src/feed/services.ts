// The live services. Each says how it is asked; its answers are read like saved ones.
import { InputError } from "@quorumbook/server-kit/text";
import { isFootballDataOrg, readFootballDataOrg } from "../formats/football-data-org.ts";
import { listAt, textAt, valueAt } from "../formats/json.ts";
import { isOddsApi, readOddsApi } from "../formats/odds-api.ts";
import { isOpenfootball, readOpenfootball } from "../formats/openfootball.ts";
import { isOpenLigaDb, readOpenLigaDb } from "../formats/openligadb.ts";
import type { Service } from "./service.ts";

const MINUTE_MS = 60_000;
const USUAL_PAUSES = { playing: MINUTE_MS, near: 5 * MINUTE_MS, idle: 30 * MINUTE_MS };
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
  hasOdds: true,
  pauseMs: { playing: MINUTE_MS, near: 2 * MINUTE_MS, idle: 10 * MINUTE_MS },
  async ask(get, { competition, key, wantsScores }) {
    // Each market costs a credit. In football, two are enough for the model.
    const markets = competition.startsWith("soccer_")
      ? "regions=eu&markets=h2h,totals"
      : "regions=us&markets=h2h,totals,spreads";
    const list = async (route: string, query: string) =>
      checkedList(
        await get(`v4/sports/${competition}/${route}?apiKey=${encodeURIComponent(key)}&${query}`),
        isOddsApi,
      );
    const odds = await list("odds", markets);
    const scores = wantsScores ? await list("scores", "daysFrom=3") : [];
    const events = new Map<string, object>();
    for (const event of [...odds, ...scores]) {
      events.set(textAt(event, "id"), { ...events.get(textAt(event, "id")), ...(event as object) });
    }
    return readOddsApi([...events.values()]);
  },
};

const footballData: Service = {
  name: "football-data",
  title: "football-data.org",
  settings: "QUORUMBOOK_FOOTBALL_DATA",
  url: "https://api.football-data.org",
  needsKey: true,
  competition: "PL",
  credit: {
    text: "Football data provided by the Football-Data.org API",
    url: "https://www.football-data.org/",
  },
  hasOdds: false,
  inPlayMs: 10_000,
  pauseMs: USUAL_PAUSES,
  async ask(get, { competition, key }) {
    const json = await get(`v4/competitions/${competition}/matches`, { "x-auth-token": key });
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
  credit: {
    text: "Match data from OpenLigaDB, under the Open Database License",
    url: "https://www.openligadb.de/",
  },
  hasOdds: false,
  pauseMs: USUAL_PAUSES,
  async ask(get, { competition, now }) {
    const path = competition.includes("/") ? competition : `${competition}/${seasonOf(now)}`;
    return readOpenLigaDb(checkedList(await get(`getmatchdata/${path}`), isOpenLigaDb));
  },
};

const openfootball: Service = {
  name: "openfootball",
  title: "openfootball",
  settings: "QUORUMBOOK_OPENFOOTBALL",
  url: "https://raw.githubusercontent.com/openfootball/football.json/master",
  needsKey: false,
  competition: "en.1",
  hasOdds: false,
  pauseMs: { playing: 15 * MINUTE_MS, near: 15 * MINUTE_MS, idle: 60 * MINUTE_MS },
  async ask(get, { competition, zone, now }) {
    const season = `${seasonOf(now)}-${String(seasonOf(now) + 1).slice(2)}`;
    const path = competition.includes("/") ? competition : `${season}/${competition}`;
    const json = await get(`${path.replace(/\.json$/, "")}.json`);
    if (!isOpenfootball(json)) throw unexpected(json);
    const country = /([a-z]+)\.[^/]*$/.exec(path)?.[1] ?? "";
    const listing = readOpenfootball(json, { zone: zone ?? ZONES[country] });
    if (listing.question !== undefined) throw listing.question;
    return listing;
  },
};

export const SERVICES: readonly Service[] = [oddsApi, footballData, openLigaDb, openfootball];

/** The year in which the present season of a European league began. */
function seasonOf(now: number): number {
  const date = new Date(now);
  return date.getUTCFullYear() - (date.getUTCMonth() < 6 ? 1 : 0);
}

function checkedList(json: unknown, isFormat: (json: unknown) => boolean): readonly unknown[] {
  if (Array.isArray(json) && (json.length === 0 || isFormat(json))) return json;
  throw unexpected(json);
}

/** Some errors come with status 200. */
function unexpected(json: unknown): InputError {
  return new InputError(textAt(json, "message") || "its answer is not a list of matches");
}
