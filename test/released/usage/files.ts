// Files of matches and of results. Each has its own competition, by which its fixtures are found.

import type { FixtureDetail } from "@quorumbook/client";
import type { Site } from "./site.ts";
import { DAY, fieldsOf, HOUR, json, timeIn, type Uses } from "./use.ts";

const SOON = timeIn(9 * DAY).slice(0, 10);
const [YEAR, MONTH, DATE] = SOON.split("-");
const PLAYED = timeIn(-4 * HOUR);

const lines = (...rows: string[]): string => `${rows.join("\r\n")}\r\n`;

function calendar(name: string, start: string, ...titles: string[]): string {
  const events = titles.flatMap((title, at) => [
    "BEGIN:VEVENT",
    `UID:${name}-${at}`,
    `DTSTART:${start.replaceAll(/[-:]|\.\d+/g, "")}`,
    `SUMMARY:${title}`,
    "END:VEVENT",
  ]);
  return lines("BEGIN:VCALENDAR", "VERSION:2.0", `X-WR-CALNAME:${name}`, ...events, "END:VCALENDAR");
}

async function fixturesOf(site: Site, competition: string): Promise<FixtureDetail[]> {
  const path = `GET /api/fixtures?competition=${encodeURIComponent(competition)}`;
  const { items } = await site.call<{ items: FixtureDetail[] }>(path, site.admin);
  if (items.length === 0) throw new Error(`The book has no match of ${competition}.`);
  const ids = items.map(({ id }) => id).toSorted((one, other) => one - other);
  return Promise.all(ids.map((id) => site.call<FixtureDetail>(`GET /api/fixtures/${id}`, site.admin)));
}

/** Imports a file. A model's prices and markets may change with the book's version, so only the file's own count. */
function offers(competition: string, name: string, content: string | Uint8Array, ...options: string[]) {
  return async (site: Site) => {
    await site.run(["import", site.write(name, content), "--no-model", "--sport", "football", ...options]);
    return (await fixturesOf(site, competition)).map(({ participants, startsAt, games }) => ({
      participants,
      start: startsAt.replace(SOON, "DAY"),
      markets: games.map(
        ({ type, status, outcomes }) => `${type} ${status} ${outcomes.map(({ odds }) => odds).join(" ")}`,
      ),
    }));
  };
}

/** Settles matches that began four hours ago, and are named `Mill COMPETITION` and so on. */
function settles(competition: string, name: string, content: string, ...options: string[]) {
  return async (site: Site) => {
    const fixture = {
      ref: `${competition}-0`,
      competition,
      participants: [`Mill ${competition}`, `Ford ${competition}`],
      startsAt: PLAYED,
      inPlay: true,
      markets: [
        { type: "1x2", pricing: { odds: [2, 3.4, 3.6] } },
        { type: "total", line: 2.5, pricing: { odds: [1.9, 1.9] } },
      ],
    };
    await site.call("POST /api/fixtures", site.admin, { fixtures: [fixture] });
    const text = content.replaceAll(/Mill|Ford/g, (side) => `${side} ${competition}`);
    await site.run(["scores", site.write(name, text), ...options]);
    const [found] = await fixturesOf(site, competition);
    return found?.games.map(({ status, winner }) => `${status} ${winner ?? "without a winner"}`);
  };
}

export const MATCH_FILES: Uses = {
  "a sheet with a title, usual headers and three kinds of odds": offers(
    "Alpha",
    "alpha.csv",
    lines(
      "Our round,,,,,,,,",
      "League,Match date,Kick-off,Home Team,Away Team,1,X,2,Pitch",
      `Alpha,${SOON},15:00,Hill,Vale,1.95,3.6,4.1,East`,
      `ALPHA,${SOON},17:30,Port,Quay,5/2,12/5,11/10,West`,
      `Alpha,${SOON},19:45,Bay,Cliff,+150,+240,+180,East`,
    ),
    "--zone",
    "Asia/Tokyo",
  ),
  "Excel's CSV with semicolons, decimal commas and Windows-1252": offers(
    "Beta",
    "beta.csv",
    Buffer.from(
      lines(
        "date;time;home;away;1;X;2;over 2.5;under 2.5",
        `${DATE}.${MONTH}.${YEAR};18:00;Köln;Málaga;2,1;3,3;3,4;1,85;1,95`,
      ),
      "latin1",
    ),
    "--encoding",
    "windows-1252",
    "--zone",
    "UTC",
    "--dates",
    "dmy",
    "--competition",
    "Beta",
  ),
  "Excel's Unicode text": offers(
    "Gamma",
    "gamma.txt",
    Buffer.from(
      `\ufeff${lines("Tournament\tstartsAt\tTeam 1\tTeam 2\tHome odds\tDraw odds\tAway odds", `Gamma\t${SOON} 12:00+02:00\tŁódź\tPlzeň\t2\t3.4\t3.6`)}`,
      "utf16le",
    ),
  ),
  "a sheet with one market a row": offers(
    "Delta",
    "delta.csv",
    lines(
      "ref,competition,home,away,startsAt,type,line,odds,margin",
      `delta-1,Delta,Oak,Elm,${SOON} 15:00+01:00,1x2,,1.95 3.6 4.1,50000`,
      "delta-1,,,,,total,2.5,1.9 1.95,",
    ),
  ),
  "a race card": offers(
    "Downs",
    "downs.csv",
    lines(
      "ref,competition,name,participants,startsAt,type,odds",
      `downs-1,Downs,First race,Ash|Birch|Cedar,${SOON}T14:10:00Z,outright,2 3.5 4`,
    ),
  ),
  "a sheet without times of day": async (site) => {
    const sheet = lines(
      "league,date,home,away,1,X,2",
      `Zeta,${timeIn(2 * DAY).slice(0, 10)},Moor,Fen,2,3.4,3.6`,
    );
    const [match] = await offers("Zeta", "zeta.csv", sheet, "--zone", "UTC")(site);
    if (match?.markets[0]?.includes("open") !== true) throw new Error("The match takes no bets.");
    return match.markets;
  },
  "a calendar of matches": offers(
    "Eta",
    "eta.ics",
    calendar("Eta", `${SOON}T10:30:00Z`, "North v South", "East vs West"),
  ),
  "the JSON of the route": offers(
    "Theta",
    "theta.json",
    JSON.stringify({
      fixtures: [
        {
          ref: "theta-1",
          competition: "Theta",
          participants: ["Ice", "Fire"],
          startsAt: `${SOON}T20:00:00Z`,
          markets: [{ type: "1x2", pricing: { odds: [2.5, 3.2, 2.8] } }],
        },
      ],
    }),
  ),
  "a sheet whose columns are named by --column": offers(
    "Iota",
    "iota.csv",
    lines("league,When,Hosts,Guests,1,X,2", `Iota,${SOON} 16:00Z,Lake,Pond,2,3.4,3.6`),
    "--column",
    "Hosts=home",
    "--column",
    "Guests=away",
    "--column",
    "#2=startsAt",
  ),
  "a second import with new prices, as JSON": async (site) => {
    const sheet = lines(
      "ref,competition,home,away,startsAt,type,odds",
      `delta-1,Delta,Oak,Elm,${SOON} 15:00+01:00,1x2,2.05 3.5 3.9`,
    );
    const fields = fieldsOf(
      await json(site, "import", site.write("delta.csv", sheet), "--update-prices", "--sport", "football"),
    );
    return { fields, odds: (await fixturesOf(site, "Delta"))[0]?.games[0]?.outcomes.map(({ odds }) => odds) };
  },
};

export const RESULT_FILES: Uses = {
  "results with goals in two columns": settles(
    "Kappa",
    "kappa.csv",
    lines("league,date,home,away,homeGoals,awayGoals", `Kappa,${PLAYED},Mill,Ford,0,3`),
  ),
  "results by ref, with half-time and status": settles(
    "Lambda",
    "lambda.csv",
    lines("Match ID;Home Team;Away Team;FT;HT;Status", "Lambda-0;Mill;Ford;1:1;0:1;finished"),
  ),
  "results with only the day": settles(
    "Mu",
    "mu.csv",
    lines("date,home,away,Result", `${PLAYED.slice(0, 10)},Mill,Ford,2-0`),
    "--zone",
    "UTC",
  ),
  "results that spell the league otherwise": settles(
    "Premier",
    "epl.csv",
    lines("league,date,home,away,score", `EPL,${PLAYED},Mill,Ford,2-1`),
  ),
  "results in a league's calendar": settles(
    "Sunday",
    "sunday.ics",
    calendar("Sunday", PLAYED, "Mill 2-1 Ford"),
  ),
  "an abandoned match": settles(
    "Nu",
    "nu.csv",
    lines("league,date,home,away,state", `Nu,${PLAYED},Mill,Ford,abandoned`),
  ),
};
