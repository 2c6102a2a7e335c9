// The sport that a word or a title names.
import { SPORTS } from "@quorumbook/betting-core";
import { SPORT } from "@quorumbook/betting-core/internal";
import type { Sport } from "../match.ts";

const TITLE_LENGTH_MAX = 200;
/** The longest comes first, so that table tennis is not tennis. */
const WORDS = SPORTS.flatMap((sport) => {
  const { names, words } = SPORT[sport];
  // "Other" and "Racing" stand in the titles of any sport.
  const areNamesTelling = sport !== "other" && sport !== "racing";
  return [
    ...[sport, ...Object.values(names)].map((name) => ({
      sport,
      word: plain(name),
      isTelling: areNamesTelling,
    })),
    ...words.map((word) => ({ sport, word, isTelling: true })),
  ];
}).sort((one, other) => other.word.length - one.word.length);
const BY_WORD = new Map(WORDS.map(({ word, sport }) => [word.replaceAll(" ", ""), sport]));
/** Other sports borrow these names, but mostly add a word, as in `Indian Premier League`. */
const FOOTBALL_LEAGUE =
  /^(?:(?:english |scottish )?premier league|(?:efl )?championship|league (?:one|two)|fa cup|(?:uefa )?(?:champions|europa|conference) league|(?:[12] )?bundesliga|la ?liga|serie [ab]|ligue [12]|eredivisie|primeira liga|mls)(?: \d+)*$/;

/** Reads `iceHockey`, `Ice hockey`, `Eishockey` or `NHL`. */
export function readSport(text: string): Sport | undefined {
  return BY_WORD.get(plain(text).replaceAll(" ", ""));
}

/** The sport in a title such as `Handball-Oberliga`. */
export function sportInTitle(title: string): Sport | undefined {
  const text = title.slice(0, TITLE_LENGTH_MAX);
  const words = ` ${plain(text)} | ${plain(text.toLowerCase().replaceAll(/\d+/g, " "))} `;
  // German joins its words, as in Handballkreis.
  const has = (word: string): boolean => words.includes(word.endsWith("ball") ? word : ` ${word} `);
  return WORDS.find(({ word, isTelling }) => isTelling && has(word))?.sport;
}

/** The answer to suggest for a competition whose title names no sport. */
export function likelySport(title: string): Sport | undefined {
  return FOOTBALL_LEAGUE.test(plain(title.slice(0, TITLE_LENGTH_MAX))) ? "football" : undefined;
}

/** As it stands within a sentence: `ice hockey`. */
export function sportInWords(sport: Sport): string {
  return sport === "other"
    ? "another sport"
    : SPORT[sport].names.en.replace(/^(?!American)./, (first) => first.toLowerCase());
}

function plain(text: string): string {
  const parted = text
    .normalize("NFD")
    .replaceAll(/\p{M}/gu, "")
    .replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, " ");
  return parted
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, " ")
    .trim();
}
