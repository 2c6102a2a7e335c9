// Finds the answers that a solution names: by their text, by letters or numbers such as "B" or "1, 3", or by both.
import { type Draft, quoted } from "./draft.ts";
import { isSame, labelOf, placeOf, plain } from "./markup.ts";

interface Answer {
  readonly whole: string;
  /** Without its label. */
  readonly text: string;
  /** Its own letter, or else its position. */
  readonly place: number;
}

/** Several readings, if the words are ambiguous. Each is a list of positions. */
type Readings = (readonly number[])[];

const AND = / ?[,;&/] ?(?:and )?| (?:and|und|y) /i;
const CODE = /^(?:(?:option|answer|choice) ?)?[([]?([a-z]|\d{1,2})(?:\.0)?[)\].]?$/i;
const LETTER_AND_TEXT = /^(?:option )?[([]?([a-z])(?:[)\].:,]| [-–—]|(?= ))\.? ?(.+)$/i;
const TEXT_AND_LETTER = /^(.+) \((?:option )?([a-z])\)$/i;
const BEFORE_EXPLANATION = / [-–—(→✓✔✅]|[.,;:!] | because | [A-Z]{3}: /gu;
/** After the answer's own text, a whole sentence may be about another answer, unless it accepts that one too. */
const NEW_SENTENCE = /^[.!] (?!.*\b(?:too|also|or|as well|accept\w*|correct|right|counts)\b)(?:\S+ ){3}/i;
/** No answer has so many clauses. */
const CUTS_MAX = 8;

/** @returns their positions, or what is wrong. It never guesses */
export function namedBy(
  solution: string,
  cells: readonly string[],
  solvedBy: Draft["solvedBy"],
): readonly number[] | string {
  const answers = answersOf(cells);
  const words = plain(solution);
  const cuts = [...words.matchAll(BEFORE_EXPLANATION)].slice(0, CUTS_MAX).map(({ index }) => index);
  for (const end of [words.length, ...cuts.toReversed()]) {
    const [first, second] = readingsOf(words.slice(0, end), answers, solvedBy);
    if (first === undefined) continue;
    if (second && second.join() !== first.join())
      return `${quoted(solution)} could be an answer or its position. Remove it, and put * before the correct answer.`;
    const rest = words.slice(end);
    const isExplained = !CODE.test(words.slice(0, end)) && NEW_SENTENCE.test(rest);
    if (!isExplained && isContradicted(rest, first, answers)) break;
    return first;
  }
  return `The correct answer ${quoted(solution)} is not among the answers. Give its letter, or its exact text.`;
}

function answersOf(cells: readonly string[]): Answer[] {
  const labels = cells.map(labelOf);
  const isLettered = labels.every((label, at) => label ?? cells[at] === "") && labels[0]?.place === 0;
  // "A Rhine" and "2. Danube" are labels only if all answers count in that way.
  const counted = cells.map((cell, at) => {
    const [, letter, digits, text] = /^(?:([A-Z])|\(?(\d+)[.)]) (.+)$/.exec(cell) ?? [];
    return (letter ? placeOf(letter) : Number(digits) - 1) === at ? text : undefined;
  });
  return cells.map((whole, at) => ({
    whole,
    text: (isLettered ? labels[at]?.text : counted.every(Boolean) && counted[at]) || whole,
    place: (isLettered ? labels[at]?.place : at) ?? at,
  }));
}

function readingsOf(words: string, answers: readonly Answer[], solvedBy: Draft["solvedBy"]): Readings {
  const where = (test: (answer: Answer) => boolean): number[] =>
    answers.flatMap((answer, at) => (answer.whole !== "" && test(answer) ? at : []));
  const one = (part: string): Readings => {
    const [, code = ""] = CODE.exec(part) ?? [];
    const isLetter = /[a-z]/i.test(code);
    const byCode = where((answer) => answer.place === (isLetter ? placeOf(code) : Number(code) - 1));
    const byNumber = isLetter ? byCode : where((answer) => answer === answers[Number(code) - 1]);
    const byText = where((answer) => isText(part, answer));
    const [, letter = "", text = ""] = LETTER_AND_TEXT.exec(part) ?? [];
    const [, before = "", after = ""] = TEXT_AND_LETTER.exec(part) ?? [];
    const byBoth = where(
      (answer) =>
        (answer.place === placeOf(letter) && isText(text, answer)) ||
        (answer.place === placeOf(after) && isText(before, answer)),
    );
    // Where the answers have letters, a letter means one of those.
    const hasLetter = isLetter && byCode.some((at) => answers[at]!.text !== answers[at]!.whole);
    const all = [byText, byNumber, byBoth].filter(({ length }) => length === 1);
    if (hasLetter || solvedBy === "position") return byNumber.length === 1 ? [byNumber] : all;
    return solvedBy === "text" ? all.slice(0, 1) : all;
  };
  const parts = words.split(/^\w(?: \w)+$/.test(words) ? " " : AND).map(one);
  const isList = parts.length > 1 && parts.every(({ length }) => length > 0);
  const lists = [0, -1].map((which) =>
    [...new Set(parts.flatMap((readings) => readings.at(which) ?? []))].toSorted((a, b) => a - b),
  );
  const whole = one(words);
  if (!isList) return whole;
  // "Trinidad and Tobago" is one answer, but "1, 2" may be two.
  const isCodes = words.split(/[ ,;]+/).every((word) => CODE.test(word));
  return whole.length > 0 && (!isCodes || solvedBy === "text") ? whole : [...whole, ...lists];
}

function isText(words: string, { whole, text }: Answer): boolean {
  const core = (each: string): string => each.replace(/(.)[.!]$/, "$1").replace(/^["“`](.+)["”`]$/, "$1");
  return words !== "" && [whole, text].some((each) => isSame(core(each), core(words)));
}

/** In "B) Elbe", the letter alone would pay the Danube. In "B, or C", it is only half of the solution. */
function isContradicted(rest: string, named: readonly number[], answers: readonly Answer[]): boolean {
  const next = rest.replace(/^[^\p{L}\d]+(?:(?:or|and|also) )*/u, "").toLowerCase();
  const begins = ({ text }: Answer): boolean =>
    next.startsWith(text.toLowerCase()) && !/^[\p{L}\d]/u.test(next.slice(text.length));
  if (named.some((at) => begins(answers[at]!))) return false;
  return /^[a-h](?:[).,]|$)/.test(next) || answers.some((answer) => answer.text !== "" && begins(answer));
}
