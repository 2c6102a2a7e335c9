// An answer key after the questions: "1. B", "1-B, 2-C", a table, or only the letters.
import { type Draft, type Line, type Reading, refusal, skipped } from "./draft.ts";
import { bare, numberOf, plain } from "./markup.ts";

interface Entry {
  readonly line: number;
  readonly number: number | undefined;
  readonly solution: string;
}

const HEADING =
  /^(?:(?:and|here|are|is|your|the|quiz|correct|teacher['’]?s?|(?:round|part|section) \w+:?) )*(?:answer ?(?:key|sheet|section)s?|answers|solutions|key|mark scheme|lösung(?:en|sschlüssel)|antworten|respuestas|soluciones|risposte|soluzioni|réponses|corrigé)(?: (?:correctas|corrette|(?:and|&|with|for) [^:]*|[-–—] \D*$))?(?: ?\([^)]*\))?(?: ?: ?(.*)|[^\p{L}\d]*)$/iu;
const TABLE_HEADER = /^\| ?(?:#|q|no\.?|question)[^|]*\| ?(?:correct|answer)/i;
const LETTERS = /^[a-h](?:[ ,;-]+[a-h])*\.?$/i;

/** Whether a key begins here. One without a heading must have nothing but numbers and letters. */
export function beginsKey([first, ...rest]: readonly Line[], hasLetters: boolean): boolean {
  if (first === undefined) return false;
  if (TABLE_HEADER.test(plain(first.text))) return true;
  const heading = HEADING.exec(bare(first.text));
  // "Answers: A, C" is the solution of one question.
  if (heading) return !heading[1] || /^(?:q ?)?1\W*\p{L}/iu.test(heading[1]) || /key/i.test(first.text);
  const entries = [first, ...rest].flatMap(entriesOf);
  const isLetter = ({ number, solution }: Entry): boolean =>
    number !== undefined && /^\(?[a-h](?:[).]|$)/i.test(solution);
  return hasLetters && entriesOf(first).length > 0 && entries.length > 1 && entries.every(isLetter);
}

/** Gives each question its solution, or refuses the key if it does not fit them. */
export function applyKey(lines: readonly Line[], questions: readonly Draft[], into: Reading): void {
  const found = lines.map((line) => {
    const heading = HEADING.exec(bare(line.text));
    const entries = entriesOf(heading ? { ...line, text: heading[1] ?? "" } : line);
    const isHeading = heading !== null || TABLE_HEADER.test(plain(line.text));
    if (!isHeading && entries.length === 0 && /[\p{L}\d]/u.test(line.text)) into.notes.push(skipped(line));
    return entries;
  });
  const entries = found.flat();
  const isInOrder =
    entries.length === questions.length &&
    entries.every(({ number }, at) => number === undefined || number === (questions[at]!.number ?? at + 1));
  const targets = entries.map((entry, at) =>
    isInOrder ? [questions[at]!] : questions.filter(({ number }) => number && number === entry.number),
  );
  const stray = entries.find((_, at) => targets[at]!.length !== 1);
  if (stray || entries.length === 0) {
    const fault = "The answer key does not fit the questions. Number both alike, and write it as “1. B”.";
    into.drafts.push(refusal(stray?.line ?? lines[0]!.number, fault));
  } else for (const [at, { solution }] of entries.entries()) targets[at]![0]!.solutions.push(solution);
}

function entriesOf({ number: line, text }: Line): Entry[] {
  const words = plain(text)
    .replace(/^[-•*|] /, "")
    .replace(/ ?\|$/, "");
  if (LETTERS.test(words))
    return words.match(/[a-h]/gi)!.map((solution) => ({ line, number: undefined, solution }));
  const pairs = [...words.matchAll(/(?:^|[ ,;|])q?(\d{1,3}) ?[-–—.):=|]? ?\(?([a-h]|true|false)\b\)?/gi)];
  if (pairs.length > 0 && /^[ ,;|.·•/]*$/.test(pairs.reduce((rest, [pair]) => rest.replace(pair, ""), words)))
    return pairs.map(([, number, solution = ""]) => ({ line, number: Number(number), solution }));
  const first = numberOf(words.replace(/^(\d+) ?(?:[|=→]|[-–—] )/, "$1."));
  if (first === undefined) return [];
  const next = new RegExp(`[,;]? (?=${first.number + 1}[.)] )`).exec(first.text);
  const solution = first.text
    .slice(0, next?.index)
    .replace(/^(?:[-–—|] |.*\? (?:[-–—→] )?)?(?:(?:correct )?ans(?:wer)?: )?/i, "")
    .replaceAll(" | ", " – ");
  const rest = next ? entriesOf({ number: line, text: first.text.slice(next.index + next[0].length) }) : [];
  return [{ line, number: first.number, solution }, ...rest];
}
