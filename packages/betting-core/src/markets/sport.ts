// Every sport, declared once.

import type { SportDeclaration, SportLanguage } from "./sport-declaration.ts";

/** All sports. Commands store a sport by its position: append, never reorder. */
export const SPORTS = [
  "football",
  "basketball",
  "americanFootball",
  "iceHockey",
  "tennis",
  "racing",
  "other",
  "rugby",
  "cricket",
  "handball",
  "volleyball",
  "baseball",
  "esports",
] as const;

/** The sport of a fixture. This is an open list: a release may add to it. */
export type Sport = (typeof SPORTS)[number];

export const SPORT: Readonly<Record<Sport, SportDeclaration>> = {
  football: {
    since: 3,
    names: { en: "Football", de: "Fußball", es: "Fútbol", it: "Calcio" },
    words: ["soccer", "fussball", "futebol", "voetbal"],
    icon: "ball",
    draws: "usual",
    score: { counts: "goals", most: 999, decidedBy: "score", withOvertime: false, canBeNil: true },
    shortestMinutes: 100,
    markets: "goalModel",
    drawChance: 0.27,
    homeAdvantage: 70,
    winnerTitle: "To qualify",
    table: { win: 3, draw: 1 },
  },
  basketball: {
    since: 3,
    names: { en: "Basketball", de: "Basketball", es: "Baloncesto", it: "Basket" },
    words: ["nba", "wnba", "euroleague", "pallacanestro", "basquete", "basketbal"],
    icon: "basket",
    draws: "rare",
    score: { counts: "points", most: 999, decidedBy: "score", withOvertime: true, canBeNil: false },
    shortestMinutes: 60,
    markets: ["winner"],
    drawChance: 0,
    homeAdvantage: 70,
    winnerTitle: "Moneyline",
    table: "byWins",
  },
  americanFootball: {
    since: 3,
    names: {
      en: "American football",
      de: "American Football",
      es: "Fútbol americano",
      it: "Football americano",
    },
    words: ["nfl", "ncaaf", "super bowl", "college football"],
    icon: "oval",
    draws: "rare",
    score: { counts: "points", most: 999, decidedBy: "score", withOvertime: true, canBeNil: false },
    shortestMinutes: 90,
    markets: ["winner"],
    drawChance: 0,
    homeAdvantage: 50,
    winnerTitle: "Moneyline",
    table: "byWins",
  },
  iceHockey: {
    since: 3,
    names: { en: "Ice hockey", de: "Eishockey", es: "Hockey hielo", it: "Hockey" },
    words: ["nhl", "khl", "ahl", "shl", "pwhl", "iihf", "del2", "ishockey", "hokej"],
    icon: "stick",
    draws: "rare",
    score: { counts: "goals", most: 999, decidedBy: "score", withOvertime: true, canBeNil: true },
    shortestMinutes: 80,
    markets: ["winner"],
    drawChance: 0,
    homeAdvantage: 35,
    winnerTitle: "Moneyline",
    table: "byWins",
  },
  tennis: {
    since: 3,
    names: { en: "Tennis", de: "Tennis", es: "Tenis", it: "Tennis" },
    words: ["atp", "wta"],
    icon: "racket",
    draws: "never",
    score: { counts: "games", most: 999, decidedBy: "sets", withOvertime: false, canBeNil: false },
    shortestMinutes: 0,
    markets: ["winner"],
    drawChance: 0,
    homeAdvantage: 0,
    winnerTitle: "Winner",
    table: "byWins",
  },
  racing: {
    since: 3,
    names: { en: "Racing", de: "Rennen", es: "Carreras", it: "Corse" },
    words: [],
    icon: "horseshoe",
    draws: "rare",
    score: { counts: "points", most: 999, decidedBy: "score", withOvertime: false, canBeNil: true },
    shortestMinutes: 0,
    markets: ["winner"],
    drawChance: 0,
    homeAdvantage: 0,
    winnerTitle: "Winner",
    table: "byWins",
  },
  other: {
    since: 3,
    names: { en: "Other", de: "Sonstiges", es: "Otros", it: "Altro" },
    words: [
      "futsal",
      "darts",
      "snooker",
      "netball",
      "floorball",
      "lacrosse",
      "badminton",
      "field hockey",
      "table tennis",
      "tischtennis",
      "water polo",
      "afl",
    ],
    icon: "cup",
    draws: "rare",
    score: { counts: "points", most: 999, decidedBy: "score", withOvertime: false, canBeNil: true },
    shortestMinutes: 0,
    markets: ["winner"],
    drawChance: 0,
    homeAdvantage: 0,
    winnerTitle: "Winner",
    table: "byWins",
  },
  rugby: {
    since: 5,
    names: { en: "Rugby", de: "Rugby", es: "Rugby", it: "Rugby" },
    words: ["rugby union", "rugby league", "nrl", "six nations", "top 14"],
    icon: "oval",
    draws: "rare",
    score: { counts: "points", most: 999, decidedBy: "score", withOvertime: false, canBeNil: false },
    // A match of sevens.
    shortestMinutes: 15,
    markets: ["winner"],
    drawChance: 0,
    homeAdvantage: 60,
    winnerTitle: "Winner",
    table: { win: 4, draw: 2 },
  },
  cricket: {
    since: 5,
    names: { en: "Cricket", de: "Cricket", es: "Críquet", it: "Cricket" },
    words: ["ipl", "t20", "odi", "big bash", "wickets", "toss"],
    icon: "bat",
    draws: "rare",
    score: { counts: "runs", most: 999, decidedBy: "winner", withOvertime: false, canBeNil: false },
    shortestMinutes: 45,
    markets: ["winner"],
    drawChance: 0,
    homeAdvantage: 30,
    winnerTitle: "Winner",
    table: { win: 2, draw: 1 },
  },
  handball: {
    since: 5,
    names: { en: "Handball", de: "Handball", es: "Balonmano", it: "Pallamano" },
    words: ["ehf", "hbl", "asobal", "handbal", "handbold", "handboll", "andebol"],
    icon: "net",
    draws: "usual",
    score: { counts: "goals", most: 999, decidedBy: "score", withOvertime: false, canBeNil: false },
    shortestMinutes: 65,
    markets: ["1x2", "winner"],
    drawChance: 0.09,
    homeAdvantage: 60,
    winnerTitle: "Winner",
    table: { win: 2, draw: 1 },
  },
  volleyball: {
    since: 5,
    names: { en: "Volleyball", de: "Volleyball", es: "Voleibol", it: "Pallavolo" },
    words: ["volley", "volleybal", "volei", "fivb", "vnl", "plusliga"],
    icon: "net",
    draws: "never",
    score: { counts: "sets", most: 5, decidedBy: "score", withOvertime: false, canBeNil: false },
    shortestMinutes: 30,
    markets: ["winner"],
    drawChance: 0,
    homeAdvantage: 40,
    winnerTitle: "Winner",
    table: "byWins",
  },
  baseball: {
    since: 5,
    names: { en: "Baseball", de: "Baseball", es: "Béisbol", it: "Baseball" },
    words: ["mlb", "npb", "kbo", "pitcher"],
    icon: "bat",
    draws: "rare",
    score: { counts: "runs", most: 999, decidedBy: "score", withOvertime: true, canBeNil: false },
    shortestMinutes: 60,
    markets: ["winner"],
    drawChance: 0,
    homeAdvantage: 25,
    winnerTitle: "Moneyline",
    table: "byWins",
  },
  esports: {
    since: 5,
    names: { en: "Esports", de: "E-Sport", es: "Esports", it: "Esport" },
    words: ["lck", "lec", "league of legends", "dota", "valorant", "counter strike", "csgo", "cs2"],
    icon: "gamepad",
    draws: "rare",
    score: { counts: "maps", most: 999, decidedBy: "score", withOvertime: false, canBeNil: false },
    shortestMinutes: 10,
    markets: ["winner"],
    drawChance: 0,
    homeAdvantage: 0,
    winnerTitle: "Winner",
    table: "byWins",
  },
};

/** The name of each sport in one language. */
export function sportNames(language: SportLanguage): Record<Sport, string> {
  return ofEachSport(({ names }) => names[language]);
}

export function ofEachSport<Value>(pick: (sport: SportDeclaration) => Value): Record<Sport, Value> {
  return Object.fromEntries(SPORTS.map((sport) => [sport, pick(SPORT[sport])])) as Record<Sport, Value>;
}

/** The sport as a book of this version can store it. */
export function sportAtVersion(sport: Sport, version: number): Sport {
  return SPORT[sport].since > Math.max(version, SPORT.other.since) ? "other" : sport;
}

/** Without a named sport, a fixture of two sides is a football match. */
export function sportOf(fixture: {
  readonly sport?: Sport;
  readonly participants: readonly string[];
}): Sport {
  return fixture.sport ?? (fixture.participants.length === 2 ? "football" : "other");
}
