// The usual titles of a sheet's columns.
import { titleKey } from "@quorumbook/server-kit/text";

/** Each list begins with the title that the manual uses. Where a sheet has several of a list, the first counts. */
const TITLES = {
  ref: "ref matchid fixtureid eventid id uid",
  competition:
    "competition competitionname league tournament tournamentname div division liga wettbewerb competición compétition campionato",
  sport: "sport sportart deporte",
  home: "home hometeam hometeamname homeside team1 country1 teama heim heimmannschaft local mandante teamhome homeneutral player1 mannschaft1 heimteam equipolocal casa squadracasa domicile thuis thuisteam hemmalag",
  away: "away awayteam awayteamname awayside team2 country2 teamb visitor visitors gast gastmannschaft visitante teamaway visitorteam visitingteam visitorneutral player2 mannschaft2 gastteam auswärts equipovisitante ospite squadraospite trasferta extérieur visiteur uit uitteam bortalag",
  sides:
    "sides match fixture matchup teams game event subject begegnung partie paarung spiel partido encuentro partita rencontre wedstrijd jogo",
  opponent: "opponent opponents opposition opp gegner rival avversario adversaire tegenstander",
  team: "team tm mannschaft equipo squadra équipe",
  homeOrAway: "homeoraway",
  scored: "scored for gf pf goalsfor pointsfor teamscore",
  conceded: "conceded against ga pa goalsagainst pointsagainst opponentscore oppscore",
  wonOrLost: "wonorlost wl",
  participants: "participants runners",
  numbers: "numbers",
  name: "name",
  startsAt:
    "startsat start kickoff kickoffdate datetime dateutc utcdate dategmt commencetime starttime kickofftime",
  date: "date matchdate datum fecha gamedate gameday scheduledate startdate data",
  time: "time matchtime ko kickoff kickofftime starttime start timeutc uhrzeit zeit hora gametime startet timeet ora heure tijd tid",
  provisional: "provisional",
  inPlay: "inplay",
  delayMs: "delayms",
  closesAt: "closesat",
  tie: "tie",
  leg: "leg",
  bestOf: "bestof",
  type: "type market",
  line: "line",
  period: "period",
  odds: "odds",
  margin: "margin",
  score: "score result ft fulltime finalscore ergebnis resultado risultato résultat resultat uitslag",
  homeGoals:
    "homegoals homescore hometeamscore hometeamgoalcount fthg hg scorehome homepoints homepts score1 team1score t1score toreheim hometeamgoals goleslocal golsmandante mandanteplacar",
  awayGoals:
    "awaygoals awayscore awayteamscore awayteamgoalcount ftag ag scoreaway awaypoints awaypts visitorscore visitorpts visitorgoals score2 team2score t2score toregast awayteamgoals golesvisitante golsvisitante visitanteplacar",
  halfTime: "halftime ht halftimescore halbzeit halbzeitergebnis",
  homeHalf: "hthg",
  awayHalf: "htag",
  overtime: "scoreafterovertime overtime",
  sets: "sets sätze",
  winner: "winner winningteam matchwinner sieger ganador vincitore vainqueur",
  order: "order",
  state: "state status",
  season: "season saison temporada",
  round:
    "round roundnumber matchday gameweek spieltag jornada week wk matchweek scheduleweek runde giornata journée rodada",
  group: "group gruppe grupo girone pool",
  stage: "stage phase fase",
  neutral: "neutral neutralground neutralsite neutralvenue",
} as const;

export type Column = keyof typeof TITLES;

/** These mean something only in a list of one team's opponents. */
const OF_ONE_TEAM: readonly Column[] = ["opponent", "team", "homeOrAway", "scored", "conceded", "wonOrLost"];

/** Markets with a column for each outcome. The first bookmaker that has all prices of a row gives them. */
export const PRICE_COLUMNS: readonly {
  type: string;
  line?: number | string;
  choices: readonly string[][];
}[] = [
  {
    type: "1x2",
    choices: [
      ["1", "x", "2"],
      ["odds1", "oddsx", "odds2"],
      ["homeodds", "drawodds", "awayodds"],
      ["oddshome", "oddsdraw", "oddsaway"],
      ["homewin", "draw", "awaywin"],
      // football-data.co.uk's highest prices, Max…, are left out: together they can be a sure win.
      ...["b365", "avg", "ps", "bw", "wh", "bbav", "b365c", "avgc", "psc"].map((by) => [
        `${by}h`,
        `${by}d`,
        `${by}a`,
      ]),
    ],
  },
  // These count only in a sheet that has no column for the draw.
  {
    type: "winner",
    choices: [
      ["1", "2"],
      ["odds1", "odds2"],
      ["homeodds", "awayodds"],
      ["oddshome", "oddsaway"],
      ["homemoneyline", "awaymoneyline"],
      ["homeml", "awayml"],
    ],
  },
  {
    type: "total",
    line: 2.5,
    choices: [["over25", "under25"], ...["b365", "avg", "p", "bbav"].map((by) => [`${by}>25`, `${by}<25`])],
  },
  { type: "handicap", line: "ahh", choices: ["b365", "avg", "p"].map((by) => [`${by}ahh`, `${by}aha`]) },
  // In older seasons, each bookmaker has its own line.
  { type: "handicap", line: "b365ah", choices: [["b365ahh", "b365aha"]] },
  { type: "handicap", line: "bbahh", choices: [["bbavahh", "bbavaha"]] },
];

/** What a person can say that a column holds. */
export const COLUMN_MEANINGS: readonly string[] = [
  ...Object.keys(TITLES),
  "1",
  "X",
  "2",
  "over 2.5",
  "under 2.5",
  "ignore",
];

/** The title that comes before all others with this meaning. An ignored column has none. */
export function keyOfMeaning(meaning: string): string {
  if (meaning in TITLES) return TITLES[meaning as Column].split(" ")[0] ?? "";
  return meaning === "ignore" ? "" : titleKey(meaning);
}

export function isTitleOf(column: Column, key: string): boolean {
  return TITLES[column].split(" ").includes(key);
}

/** The place of each column that the header has. */
export function placeColumns(keys: readonly string[]): Map<Column, number> {
  const places = new Map<Column, number>();
  const has = (column: Column) => TITLES[column].split(" ").some((title) => keys.includes(title));
  // Next to a date, "Kick-off" is the time of day. A start that has its own date is told by its cells.
  const isDated = has("date") && !keys.includes("startsat");
  for (const column of Object.keys(TITLES) as Column[]) {
    if (column === "startsAt" && isDated && has("time")) continue;
    const free = TITLES[column].split(" ").map((title) => keys.indexOf(title));
    const place = free.find((one) => one >= 0 && ![...places.values()].includes(one));
    if (place !== undefined) places.set(column, place);
  }
  const hasBoth = places.has("participants") || (places.has("home") && places.has("away"));
  if (hasBoth) places.delete("sides");
  if (hasBoth || !places.has("opponent")) for (const column of OF_ONE_TEAM) places.delete(column);
  return places;
}

/** Whether columns with these titles tell one match from another. */
export function namesMatches(keys: readonly string[]): boolean {
  const places = placeColumns(keys);
  if (places.has("participants") || (places.has("home") && places.has("away"))) return true;
  if ((places.has("sides") || places.has("opponent")) && (places.has("date") || places.has("startsAt")))
    return true;
  const results = ["score", "homeGoals", "halfTime", "order", "state"] as const;
  return (
    (keys.includes("ref") && places.size > 1) || (places.has("ref") && results.some((one) => places.has(one)))
  );
}
