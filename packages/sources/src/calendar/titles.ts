// The sides and the score in the title of an event. A title that leaves a doubt is not read.
import { cleanText, InputError } from "@quorumbook/server-kit/text";
import type { Score } from "../match.ts";
import { type Mark, takeMark } from "../text/marks.ts";
import { nameKey } from "../text/names.ts";
import { readScore } from "../text/results.ts";

export interface Title {
  /** Home, away. */
  readonly participants: readonly string[];
  readonly competition?: string | undefined;
  readonly score?: Score | undefined;
  readonly mark?: Mark | undefined;
  /** Tags and other words that were not understood. */
  readonly unread: readonly string[];
  /** A dash or "at" stands between its sides, as it does in the titles of many other events. */
  readonly isWeak?: boolean;
  readonly isAwayFirst?: boolean;
}

const TITLE_LENGTH_MAX = 500;
const PICTURE = /[\p{Extended_Pictographic}\p{Regional_Indicator}\u{E0020}-\u{E007F}]|\uFE0F/gu;
const TAG = /\[[^\]]*\]|\((?:H|A|Home|Away|Heim|Auswärts)\)/gi;
const AWAY_TAG = /^.(a|away|auswärts).$/i;
const SCORE_BETWEEN = / (\d{1,3} ?[-–:] ?\d{1,3}) /;
const SCORE_BEHIND = / \((\d{1,3} ?[-–:] ?\d{1,3})\)$| (\d{1,3}[-–]\d{1,3})$/;
const VERSUS = / (?:vs?\.?|versus|v\/s) /i;
const VISITS = / @ | at /;
const DASH = / [-–—] /;
const BETWEEN_PARTS = / [|•·] |: /;
const COMPETITION =
  /leagu|liga|ligue|cup|copa|coppa|coupe|pokal|divisi|serie|champion|friendl|amistoso|troph/i;
const ROUND =
  /^(match|game|fixture|spiel|home|away|(match ?day|match|game|round|week|spieltag|jornada) ?\d+|\d+\. spieltag)$/i;
const ACTIVITY = /\b(training|practice|meeting|agm|dinner|party|presentation|tournament|turnier|tickets?)\b/i;
const FIELD = /\{(home|away|competition|\*)(?:=([^{}]+))?\}/g;

/** Undefined for each title that names no two sides. With patterns, only titles that fit one are matches. */
export function readTitles(titles: readonly string[], patterns: readonly string[]): (Title | undefined)[] {
  const fits = patterns.map(fitterOf);
  const read = titles.map((title) => readTitle(title, fits));
  const sure = new Set(
    read.flatMap((title) => (!title || title.isWeak ? [] : title.participants.map(nameKey))),
  );
  // Among titles such as "North v South", "Quiz at the Crown" is a match only if one of the two plays elsewhere.
  const isMatch = (title: Title) =>
    sure.size === 0 || title.participants.some((side) => sure.has(nameKey(side)));
  return read.map((title) => (title && isMatch(title) ? title : undefined));
}

type Sides = Omit<Title, "mark">;

function readTitle(title: string, fits: readonly ((text: string) => Sides | undefined)[]): Title | undefined {
  const { rest, mark } = takeMark(cleanText(title.slice(0, TITLE_LENGTH_MAX).replaceAll(PICTURE, " ")));
  const tags = rest.match(TAG) ?? [];
  const bare = cleanText(rest.replaceAll(TAG, " "));
  const [, inBrackets, behind] = SCORE_BEHIND.exec(bare) ?? [];
  const last = readScore(inBrackets ?? behind ?? "");
  const names = last ? bare.replace(SCORE_BEHIND, "") : bare;
  // In "Schalke 04 - 1860", the dash stands between the sides.
  const between = VERSUS.test(names) ? undefined : readScore(SCORE_BETWEEN.exec(names)?.[1] ?? "");
  const forms = between ? [" v ", " vs ", " - "].map((word) => names.replace(SCORE_BETWEEN, word)) : [names];
  const sides =
    fits.length === 0
      ? usualSides(forms[0] ?? "", tags)
      : [...forms, rest.replace(SCORE_BEHIND, "")].flatMap((form) =>
          fits.flatMap((fit) => fit(form) ?? []),
        )[0];
  if (sides === undefined) return undefined;
  // "South @ North" names the visitors first, and does not say in which order its score is.
  const [home = "", away = ""] = sides.participants;
  const isInOrder = names.includes(home) && names.indexOf(home) < names.lastIndexOf(away);
  return {
    ...sides,
    mark,
    score: isInOrder ? (between ?? last) : undefined,
    unread: [...tags, ...sides.unread],
  };
}

function usualSides(text: string, tags: readonly string[]): Sides | undefined {
  const separator = [VERSUS, VISITS, DASH].find((one) => one.test(text));
  if (separator === undefined) return undefined;
  const parts = partsOf(text, separator);
  const at = parts.findIndex((part) => separator.test(part));
  const sides = parts[at]?.split(separator) ?? [];
  if (sides.length !== 2 || ACTIVITY.test(sides.join(" "))) return undefined;
  // In "North v South (A)", either may be the one that plays away.
  if (separator !== VISITS && tags.some((tag) => AWAY_TAG.test(tag))) return undefined;
  const others = parts.toSpliced(at, 1);
  if (
    others.some((part) => separator.test(part) || (ACTIVITY.test(part) && !/tournament|turnier/i.test(part)))
  )
    return undefined;
  const competition =
    others.find((part) => COMPETITION.test(part)) ?? parts.slice(0, at).find((part) => !ROUND.test(part));
  return {
    participants: separator === VISITS ? sides.toReversed() : sides,
    competition,
    unread: others.filter((part) => part !== competition),
    isAwayFirst: separator === VISITS,
    isWeak: separator !== VERSUS && !text.includes(" @ "),
  };
}

/** The match, and what stands before and behind it. Of three parts with dashes, one must look like a competition. */
function partsOf(text: string, separator: RegExp): string[] {
  return text.split(BETWEEN_PARTS).flatMap((part) => {
    const pieces = part.split(DASH);
    if (separator !== DASH) return pieces;
    const [first = "", second = "", third = ""] = pieces;
    if (pieces.length !== 3 || COMPETITION.test(first) === COMPETITION.test(third)) return [part];
    return COMPETITION.test(first) ? [first, `${second} - ${third}`] : [`${first} - ${second}`, third];
  });
}

/** A field reaches to the first place at which the next words of the pattern stand. `{home=North}` takes no text. */
function fitterOf(pattern: string): (text: string) => Sides | undefined {
  const all = [...pattern.matchAll(FIELD)].map(([, name = "", fixed]) => ({ name, fixed }));
  const fields = all.filter(({ fixed }) => fixed === undefined);
  const plain = cleanText(pattern.replaceAll(FIELD, (field) => (field.includes("=") ? "" : "\0")));
  const [first = "", ...words] = plain.split("\0");
  const hasOnce = (side: string) => all.filter(({ name }) => name === side).length === 1;
  if (!hasOnce("home") || !hasOnce("away") || /[{}]/.test(plain) || words.slice(0, -1).includes("")) {
    const rule =
      "needs {home} and {away} once each, with words between them. It may have {competition} and {*}";
    throw new InputError(`the pattern "${pattern}" ${rule}`);
  }
  return (text) => {
    if (!text.startsWith(first) || !text.endsWith(words.at(-1) ?? "")) return undefined;
    const values = new Map(all.map(({ name, fixed }) => [name, fixed]));
    let from = first.length;
    for (const [at, word] of words.entries()) {
      const to = at === words.length - 1 ? text.length - word.length : text.indexOf(word, from);
      if (to <= from) return undefined;
      values.set(fields[at]?.name ?? "", text.slice(from, to).trim());
      from = to + word.length;
    }
    const participants = [values.get("home") ?? "", values.get("away") ?? ""];
    return { participants, competition: values.get("competition"), unread: [] };
  };
}
