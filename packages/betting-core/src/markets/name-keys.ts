// What the name of a team or competition says. `apply` finds teams by these keys, so a released key never changes.
// Even a new word for a women's side needs a new version of the book.

import type { Sport } from "./sport.ts";
import { foldAlike } from "./word-search.ts";

/** A name without what differs between spellings. */
export interface NameKey {
  readonly key: string;
  /** `women`, `u19`, `youth` or `women u19`. It is empty for a first team of men. */
  readonly group: string;
}

/** What one name says by itself. */
interface Words {
  readonly key: string;
  readonly isWomen: boolean;
  readonly age: string;
}

/** Sources add and drop these words from one week to the next. */
const CLUB_WORDS = /\b(?:fc|afc|cf|sc|and)\b/g;
const WOMEN =
  /\b(?:womens?|ladies|girls|wfc|frauen|damen|dames|vrouwen|femeni(?:no|na)?|feminin[aeo]?s?|femminile)\b| w$/g;
const WOMEN_LEAGUES = /\b(?:n?wsl|wnba|wta|uwcl|damallsvenskan|toppserien|juniorinnen|liga f)\b/;
const AGE = /\b(?:u|under|sub) ?([6-9]|1\d|2[0-3])s?\b/g;
const YOUTH = /\b(?:youth|jugend|junioren|primavera)\b/g;
const SEASON = /\b((?:19|20)\d\d)(?: ?[/–-] ?(?:19|20)?(\d\d))?\b/;
const DAY_MS = 86_400_000;
/** Until 1970. Of the four seasons from then on, the last has a leap day, and that repeats until 2100. */
const DAYS_FROM_JULY_1968 = 549;
const DAYS_IN_FOUR_YEARS = 1461;
const REMEMBERED_MAX = 20_000;

/** `Aston Villa FC` and `aston villa` have one key. A side is in the group that its name or its competition names. */
export function teamKeyOf(name: string, competition = ""): NameKey {
  const [side, league] = [sideOf(name), leagueOf(competition)];
  return { key: side.key, group: groupOf(side.isWomen || league.isWomen, side.age || league.age) };
}

/** `Premier League 2027/28` and `premier league` have one key. */
export function competitionKeyOf(name: string): NameKey {
  const { key, isWomen, age } = leagueOf(name);
  return { key, group: groupOf(isWomen, age) };
}

/** The season that a fixture was given, or that its competition's name has. Otherwise it runs from July to June. */
export function seasonOf(fixture: {
  readonly season?: string | undefined;
  readonly competition: string;
  readonly startsAt: number;
}): string {
  const named = namedSeasonOf(fixture);
  if (named !== undefined) return named;
  const days = Math.floor(fixture.startsAt / DAY_MS) + DAYS_FROM_JULY_1968;
  const year = 1968 + Math.floor((4 * days + 3) / DAYS_IN_FOUR_YEARS);
  return `${year}/${String(year + 1).slice(-2)}`;
}

/** The season that a fixture was given, or that its competition's name has. */
export function namedSeasonOf(fixture: {
  readonly season?: string | undefined;
  readonly competition: string;
}): string | undefined {
  const { season, competition } = fixture;
  return season === undefined ? leagueOf(competition).season : (seasonIn(season) ?? season);
}

/** `2027-2028` is written `2027/28`. */
function seasonIn(text: string): string | undefined {
  const [, first, second] = SEASON.exec(text) ?? [];
  return second === undefined ? first : `${first}/${second}`;
}

const sideOf = remembered(readSide);
const leagueOf = remembered(readLeague);

export function readSide(name: string): Words {
  const words = wordsOf(name);
  const telling = [WOMEN, AGE, YOUTH, CLUB_WORDS].reduce((rest, some) => rest.replace(some, ""), words);
  return { key: wordsOf(telling) || words || name, isWomen: words.search(WOMEN) >= 0, age: ageIn(words) };
}

export function readLeague(name: string): Words & { readonly season: string | undefined } {
  const words = wordsOf(name.replace(SEASON, " "));
  const isWomen = words.search(WOMEN) >= 0 || WOMEN_LEAGUES.test(words);
  return { key: words || name, isWomen, age: ageIn(words), season: seasonIn(name) };
}

/** Every character beyond ASCII counts as a letter, because Unicode's list of letters grows. */
function wordsOf(name: string): string {
  const plain = foldAlike(name).replaceAll(/[.']/g, "");
  return plain.match(/[^\0-/:-`{-\x7f]+/g)?.join(" ") ?? "";
}

function ageIn(words: string): string {
  const [[, years] = []] = words.matchAll(AGE);
  if (years !== undefined) return `u${years}`;
  return words.search(YOUTH) >= 0 ? "youth" : "";
}

function groupOf(isWomen: boolean, age: string): string {
  return isWomen ? `women ${age}`.trim() : age;
}

/** The same few names are read again and again. */
function remembered<Value>(read: (name: string) => Value): (name: string) => Value {
  const values = new Map<string, Value>();
  return (name) => {
    if (values.size === REMEMBERED_MAX) values.clear();
    const value = values.get(name) ?? read(name);
    values.set(name, value);
    return value;
  };
}

export function fullKey(sport: Sport, { group, key }: NameKey): string {
  return `${sport}/${group}/${key}`;
}
