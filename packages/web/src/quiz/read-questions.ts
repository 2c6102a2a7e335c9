// Reads the list that a room's host has pasted: typed text, or rows of a spreadsheet. It never guesses silently. A line
// or a column is understood, or skipped with a note, or refused with the form that would work.
import { InputError } from "@quorumbook/server-kit/text";
import { type Draft, type Note, quoted, type Reading, refusal } from "./draft.ts";
import { withoutMarks } from "./marks.ts";
import { isSame, labelOf, plain } from "./markup.ts";
import { mixAnswers } from "./mix-answers.ts";
import { isCrossedOut, type OddMark, oddMarkIn, ornamentOf } from "./odd-marks.ts";
import { readSheet } from "./read-sheet.ts";
import { readTyped } from "./read-typed.ts";
import { namedBy } from "./solution.ts";

export interface Question {
  readonly question: string;
  readonly answers: readonly string[];
  /** The positions of the marked answers. Several are a dead heat. */
  readonly correct: readonly number[];
  readonly seconds?: number;
}

/** A question or what is wrong with it, and the line where it begins. */
export type ListEntry = { readonly line: number } & (Question | { readonly fault: string });

export interface ReadList {
  readonly entries: readonly ListEntry[];
  readonly notes: readonly Note[];
}

type Solved = Pick<Question, "answers" | "correct">;

/** These keep the preview quick, and the list within the browser's storage. */
const LIST_LENGTH_MAX = 200_000;
const LINES_MAX = 10_000;
const QUESTIONS_MAX = 200;
/** The book's limits. */
const TEXT_LENGTH_MAX = 200;
const ANSWERS_MAX = 32;
const SECONDS_MIN = 5;
const SECONDS_MAX = 3_600;
/** With fewer questions, the correct answer may always be the first by chance. */
const PATTERN_MIN = 3;
/** Two questions without a line between them read as one with at least so many answers. */
const MERGED_MIN = 5;

const GIFT = /\{\s*[=~][^{}=~]*[=~][^{}]*\}|^::[^:\n]+::[^\n{]*\{|[.?] ?\{(?:T|F|TRUE|FALSE)\}$/m;
const JSON_FIELD = /"(?:question|correct_answer)" ?:/i;
const FORM = "Write each question with its answers below it, and put * before the correct one.";

export function readQuestions(pasted: string): readonly ListEntry[] {
  return readList(pasted).entries;
}

export function readList(pasted: string): ReadList {
  const { drafts, notes, isSheet } = draftsOf(pasted);
  const checked = drafts.slice(0, QUESTIONS_MAX + 1).map((draft, at): ListEntry => {
    const read =
      at < QUESTIONS_MAX
        ? check(withCountdown(draft), notes)
        : `A list can have at most ${QUESTIONS_MAX} questions.`;
    return Object.assign({ line: draft.line }, typeof read === "string" ? { fault: read } : read);
  });
  const entries = withoutOddMarks(checked, notes);
  if (entries.length === 0 && notes[0])
    return {
      entries: [{ line: notes[0].line, fault: `No question with two answers was found. ${FORM}` }],
      notes: [],
    };
  const solved = entries.flatMap((entry) => ("correct" in entry && entry.correct.length > 0 ? entry : []));
  const isAlwaysFirst =
    drafts.some(({ solvedBy }) => solvedBy === "first") ||
    (solved.length >= PATTERN_MIN && solved.every(({ correct }) => correct.join() === "0"));
  const isMixed = isSheet && isAlwaysFirst && solved[0] !== undefined;
  if (isMixed)
    notes.push({
      line: solved[0]!.line,
      note: "The correct answer always came first, so the answers were mixed.",
    });
  return {
    entries: entries.map((entry) => (isMixed && "correct" in entry ? mixAnswers(entry) : entry)),
    notes: notes.toSorted((a, b) => a.line - b.line),
  };
}

/** Takes a rare mark for the solution, removes it, or refuses its question. One on a wrong answer gives nothing away. */
function withoutOddMarks(entries: readonly ListEntry[], notes: Note[]): ListEntry[] {
  const odds = entries.map((entry) => {
    if ("fault" in entry) return undefined;
    const odd = oddMarkIn(entry.answers);
    if (odd === undefined || entry.correct.length === 0) return odd;
    if (odd.places.every((at) => entry.correct.includes(at))) return odd;
    return entry.answers.length === 2 && isCrossedOut(odd) ? { ...odd, places: entry.correct } : undefined;
  });
  const unmarked = entries.flatMap((entry, at) => odds[at]?.texts ?? ("fault" in entry ? [] : entry.answers));
  return entries.map((entry, at) => {
    const odd = odds[at];
    if (odd === undefined || "fault" in entry) return entry;
    const { line, question, answers, correct } = entry;
    const shown = quoted(answers[odd.places[0]!]!);
    if (!isMark(odd, correct.length > 0, odds, unmarked)) {
      notes.push({ line, note: `${shown} stands out, and is shown to the room like this.` });
      return entry;
    }
    const isUnderstood = odd.certainty === "sure" || (odd.certainty === "likely" && correct.length > 0);
    if (!isUnderstood || faultOfTexts(question, odd.texts) !== undefined)
      return {
        line,
        fault: `${shown} stands out, and would give the solution away. Write all answers alike, and put * before the correct one.`,
      };
    notes.push({ line, note: `${shown} is the correct answer. The room will not see its mark.` });
    return { ...entry, answers: odd.texts, correct: correct.length > 0 ? correct : odd.places };
  });
}

/**
 * A doubtful mark counts if most questions have one.
 * @param all has a place for each question
 * @param unmarked the answers of the whole list, without those marks
 */
function isMark(
  odd: OddMark,
  isSolved: boolean,
  all: readonly (OddMark | undefined)[],
  unmarked: readonly string[],
): boolean {
  const isInMost = ({ length }: readonly unknown[]): boolean => length > all.length / 2;
  if (odd.certainty === "sure") return true;
  const ornament = ornamentOf(odd);
  if (odd.certainty === "likely" && ornament) {
    // Code or an emoji may be on a correct answer by chance, above all where wrong answers have it too.
    const alike = all.filter((other) => other && ornament.test(other.mark));
    const isOften = alike.length >= PATTERN_MIN;
    return unmarked.some((text) => ornament.test(text))
      ? isOften && isInMost(alike)
      : (isOften && isSolved) || isInMost(alike);
  }
  if (odd.certainty === "likely")
    return isSolved || isInMost(all.filter((other) => other && other.certainty !== "possible"));
  // "Yes 🎉" in each question is decoration.
  const marked = all.flatMap((other) => (other?.mark === odd.mark ? other.texts[other.places[0]!]! : []));
  return isInMost(marked) && new Set(marked.map((text) => labelOf(text)?.text ?? text)).size > 1;
}

function draftsOf(pasted: string): Reading & { readonly isSheet: boolean } {
  const refused = (line: number, fault: string) => ({
    drafts: [refusal(line, fault)],
    notes: [],
    isSheet: false,
  });
  if (pasted.length > LIST_LENGTH_MAX) return refused(1, "The list has more than 200,000 characters.");
  const text = pasted.replaceAll(/\r\n?/g, "\n");
  if (text.split(/\n\s*/, LINES_MAX + 1).length > LINES_MAX)
    return refused(1, "The list has more than 10,000 lines.");
  const gift = GIFT.exec(text);
  if (gift)
    return refused(
      text.slice(0, gift.index).split("\n").length,
      `Moodle's GIFT format is not supported. ${FORM}`,
    );
  if (/^\s*(?:```\w*\s*)?[[{]/.test(text) && JSON_FIELD.test(text))
    return refused(1, `JSON is not supported. ${FORM}`);
  try {
    const sheet = readSheet(text);
    return { ...(sheet ?? readTyped(text)), isSheet: sheet !== undefined };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return refused(error.row ?? 1, `Could not read the table: ${error.reason}.`);
  }
}

/** A countdown in a line of its own is no answer. */
function withCountdown(draft: Draft): Draft {
  const times = draft.answers.map((answer) => /^\[(\d+) ?s\]$/i.exec(answer)?.[1]);
  const time = times.find(Boolean);
  return time ? { ...draft, time, answers: draft.answers.filter((_, at) => !times[at]) } : draft;
}

function check(draft: Draft, notes: Note[]): Question | string {
  if (draft.fault !== undefined) return draft.fault;
  const heading = plain(draft.question);
  const [, question = heading, time = draft.time] = /^(.*?) ?\[(\d+) ?s\]$/i.exec(heading) ?? [];
  if (draft.answers.filter(Boolean).length > ANSWERS_MAX)
    return `${quoted(question)} has more than ${ANSWERS_MAX} answers.`;
  const solved = solve(draft, notes);
  const cells = typeof solved === "string" ? draft.answers : solved.answers;
  const answers = cells.filter(Boolean);
  const fault = faultOfTexts(question, answers);
  if (fault !== undefined) return fault;
  if (typeof solved === "string") return solved;
  const correct = solved.correct.map((at) => answers.indexOf(cells[at]!));
  if (correct.length === answers.length) return "Every answer is marked. Put * only before the correct one.";
  const [, hint = ""] = /[.?!] ?[([]([^()[\]]+)[)\]]$/.exec(question) ?? [];
  if (answers.some((answer) => isSame(labelOf(answer)?.text ?? answer, hint)))
    return `“(${hint})” would give the solution away. Remove it, and put * before the correct answer.`;
  if (correct.length > 1 && answers.length >= MERGED_MIN && draft.answerLines)
    notes.push({
      line: draft.line,
      note: `${quoted(question)} has ${correct.length} correct answers. If these are several questions, put an empty line before each.`,
    });
  if (looksLikeExplanation(answers, correct))
    notes.push({
      line: draft.answerLines?.at(-1) ?? draft.line,
      note: `${quoted(answers.at(-1)!)} is shown to the room as an answer. If it explains the solution, begin it with “Explanation:”.`,
    });
  if (!time) return { question, answers, correct };
  const seconds = Number(/^(\d+)(?:[.,]0+)? ?(?:s|secs?|seconds)?$/i.exec(time)?.[1]);
  return seconds >= SECONDS_MIN && seconds <= SECONDS_MAX
    ? { question, answers, correct, seconds }
    : `The countdown is “${time}”, but must be ${SECONDS_MIN} to ${SECONDS_MAX} seconds.`;
}

/** Whether a sentence follows answers that are much shorter. */
function looksLikeExplanation(answers: readonly string[], correct: readonly number[]): boolean {
  const wordsIn = (text: string): number => text.split(" ").length;
  const [others, last = ""] = [answers.slice(0, -1), answers.at(-1)];
  if (others.length < 2 || correct.includes(others.length) || others.some((text) => /[.!]$/.test(text)))
    return false;
  const isSentence = /[.!]$/.test(last) || correct.some((at) => last.includes(answers[at]!));
  return isSentence && wordsIn(last) >= Math.max(4, 2 * Math.max(...others.map(wordsIn)));
}

/** Finds the correct answers, and takes their marks away. Marks and solutions must agree. */
function solve(draft: Draft, notes: Note[]): Solved | string {
  if (draft.solvedBy === "first") return { answers: draft.answers.map(plain), correct: [0] };
  // A worksheet leaves a blank for the pupil's answer.
  const solutions = draft.solutions.filter((solution) => !/^(?:_{2,}|\.{4,})?$/.test(solution));
  const isStatement = draft.answers.length === 0 && /^\W*(?:true|false)\b/i.test(solutions[0] ?? "");
  const written = isStatement ? ["True", "False"] : draft.answers;
  const { texts, marked, kind } = withoutMarks(written, solutions.length > 0);
  const note = (text: string): void => void notes.push({ line: draft.line, note: text });
  if (solutions.length === 0) return { answers: texts, correct: marked };
  const found = oddMarkIn(texts);
  // "C" does not name the answer "C++".
  const odd = found?.certainty === "possible" && !found.mark.includes(" ") ? undefined : found;
  const namedIn = (cells: readonly string[], solvedBy = draft.solvedBy): readonly number[] | string => {
    const [first = [], ...others] = solutions.map((solution) => {
      // A solution may repeat its answer with or without a rare mark.
      const isAsWritten =
        !odd || cells !== texts || odd.mark.split("…").every((part) => solution.includes(part));
      return namedBy(solution, isAsWritten ? cells : odd.texts, solvedBy);
    });
    const other = others.find((each) => each.toString() !== first.toString());
    if (other === undefined || typeof first === "string") return first;
    return typeof other === "string"
      ? other
      : `${quoted(draft.question)} has two different solutions. Remove one.`;
  };
  // A mark settles whether "2" is an answer or its position.
  const isAgreed = (["text", "position"] as const).some(
    (by) => namedIn(texts, by).toString() === marked.join(),
  );
  if (isAgreed && new Set(texts).size === new Set(written).size) return { answers: texts, correct: marked };
  const named = namedIn(texts);
  const starred = written[marked[0]!] ?? "";
  const asWritten = kind === "star" && !/ \*$|^\* /.test(starred) && namedIn(written);
  if (typeof asWritten === "object" && (typeof named === "object" || asWritten.includes(marked[0]!))) {
    // As in "A*" or "*args", the star is part of the answer.
    note(`The * in ${quoted(starred)} is shown to the room, because the solution decides.`);
    return { answers: written, correct: asWritten };
  }
  if (typeof named === "string") return named;
  if (kind === "none") return { answers: texts, correct: named };
  const mark = quoted(texts[marked[0]!]!);
  if (kind !== "emphasis")
    return `${mark} is marked, but the solution names another answer. Remove one of the two.`;
  note(`${mark} is emphasised, but the solution names another answer, and decides.`);
  return { answers: texts, correct: named };
}

function faultOfTexts(question: string, answers: readonly string[]): string | undefined {
  if (question === "") return "The question is missing.";
  for (const text of [question, ...answers]) {
    if (text.length > TEXT_LENGTH_MAX) return `${quoted(text)} has more than ${TEXT_LENGTH_MAX} characters.`;
    if (/\p{Cc}/u.test(text)) return `${quoted(text)} has an invisible control character. Type it again.`;
  }
  if (answers.length < 2)
    return `${quoted(question)} needs at least two answers, each in its own line or cell.`;
  const twice = answers.find((answer, at) => answers.slice(0, at).some((other) => isSame(answer, other)));
  return twice && `The answer ${quoted(twice)} appears twice. To mark it as correct, put * before it.`;
}
