// Reads the list that a room's host has pasted: paragraphs of typed text, or rows of a spreadsheet.
import { cleanText, findGrid, type GridRow, InputError } from "@quorumbook/server-kit/text";

export interface Question {
  readonly question: string;
  readonly answers: readonly string[];
  /** The positions of the marked answers. Several are a dead heat. */
  readonly correct: readonly number[];
  readonly seconds?: number;
}

/** A question or what is wrong with it, and the line where it begins. */
export type ListEntry = { readonly line: number } & (Question | { readonly fault: string });

/** A question's texts, before they are checked. */
interface Draft {
  readonly line: number;
  readonly question: string;
  readonly answers: readonly string[];
  readonly solution?: string | undefined;
  readonly time?: string | undefined;
  readonly fault?: string;
}

/** These keep the preview quick, and the list within the browser's storage. */
const LIST_LENGTH_MAX = 200_000;
const QUESTIONS_MAX = 200;
/** The book's limits. */
const TEXT_LENGTH_MAX = 200;
const ANSWERS_MAX = 32;
const SECONDS_MIN = 5;
const SECONDS_MAX = 3_600;

const QUESTION_TITLE = /^questions?(?: text)?(?: [-(].*)?$/i;
const ANSWER_TITLE = /^(?:answer|option|choice|wrong|incorrect|[a-z]$)/i;
const SOLUTION_TITLE = /^(?:correct|right|solution)/i;
const TIME_TITLE = /^(?:time|seconds|countdown)/i;
const SOLUTION_LINE = /^(?:answer|correct(?: answer)?|solution) ?: ?/i;
const BULLET = /^[-–•] /;
/** A star before an answer, or after its letter: `*Paris`, `B) *Paris`. */
const STAR_BEFORE = /^(\w[.)] )?\* ?(?=.)/;
const STAR_AFTER = /(.) ?\*$/;
const BOLD = /^(\w+[.)] )?\*\*([^*]+)\*\*/;
const CORRECT_NOTE = /(.) [([]correct(?: answer)?[)\]]$/i;
const TICK = /^[✓✔✅]\uFE0F? ?(?=[^\uFE0F])|(\S) ?[✓✔✅]\uFE0F?$/u;
const OTHER_SYMBOL = /(?![✔✅])[✗✘\p{Extended_Pictographic}]/u;

export function readQuestions(pasted: string): ListEntry[] {
  if (pasted.length > LIST_LENGTH_MAX)
    return [{ line: 1, fault: "The list has more than 200,000 characters." }];
  const text = pasted.replaceAll(/\r\n?/g, "\n");
  try {
    const drafts = fromRows(text) ?? fromParagraphs(text);
    return drafts.slice(0, QUESTIONS_MAX + 1).map((draft, at) => {
      const read = at < QUESTIONS_MAX ? check(draft) : `A list can have at most ${QUESTIONS_MAX} questions.`;
      return Object.assign({ line: draft.line }, typeof read === "string" ? { fault: read } : read);
    });
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return [{ line: error.row ?? 1, fault: `Could not read the table: ${error.reason}.` }];
  }
}

/** Sentences have commas and semicolons too, so those separate cells only under a header. */
function fromRows(text: string): Draft[] | undefined {
  const isHeader = (cells: readonly string[]): boolean =>
    [QUESTION_TITLE, ANSWER_TITLE].every((title) => cells.some((cell) => title.test(cell)));
  const [header, ...body] = [...(findGrid(text, isHeader).rows ?? [])].filter(isFilled);
  if (header)
    return body
      .map((row) => underHeader(row, header.cells))
      .filter(({ question, answers }) => question || answers.some(Boolean));
  const lines = text
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);
  const separator = ["\t", "|"].find(
    (each) => 2 * lines.filter((line) => line.split(each).length > 2).length >= lines.length,
  );
  if (separator === undefined) return undefined;
  const { above, rows = [] } = findGrid(text, (_, each) => each === separator);
  return [...above, ...rows]
    .filter(isFilled)
    .map(({ number, cells: [question = "", ...answers] }) => ({ line: number, question, answers }));
}

function isFilled({ cells }: GridRow): boolean {
  return cells.some(Boolean);
}

/** Columns with other titles, such as notes, are left out. */
function underHeader({ number, cells }: GridRow, titles: readonly string[]): Draft {
  const questionAt = titles.findIndex((title) => QUESTION_TITLE.test(title));
  // Next to columns such as "A" or "Option 1", a lone "Answer" is the solution.
  const isLone =
    titles.filter((title) => /^answer/i.test(title)).length === 1 &&
    titles.filter((title) => ANSWER_TITLE.test(title)).length > 2;
  const solutionAt = titles.findIndex(
    (title) => SOLUTION_TITLE.test(title) || (isLone && /^answer$/i.test(title)),
  );
  return {
    line: number,
    question: cells[questionAt] ?? "",
    answers: cells.filter(
      (_, at) => at > questionAt && at !== solutionAt && ANSWER_TITLE.test(titles[at] || "answer"),
    ),
    solution: cells[solutionAt],
    time: cells[titles.findIndex((title) => TIME_TITLE.test(title))],
  };
}

function fromParagraphs(text: string): Draft[] {
  const lines = [...text.split("\n").map(cleanText), ""];
  return lines.flatMap((question, at) => {
    if (question === "" || lines[at - 1]) return [];
    const rest = lines.slice(at + 1, lines.indexOf("", at));
    // As an answer, the next question would be shown to the room too early.
    const strayAt = rest.slice(0, -2).findIndex((line) => /^[^-–•*].*\?(?: \[.*\])?$/.test(line));
    return {
      line: at + 1 + (strayAt + 1),
      question,
      answers: rest.filter((line) => !SOLUTION_LINE.test(line)).map((line) => line.replace(BULLET, "")),
      solution: rest.find((line) => SOLUTION_LINE.test(line))?.replace(SOLUTION_LINE, ""),
      ...(strayAt >= 0 && {
        fault: "Put an empty line before a new question. If this is an answer, begin it with “- ”.",
      }),
    };
  });
}

function check(draft: Draft): Question | string {
  if (draft.fault !== undefined) return draft.fault;
  const heading = draft.question.replace(BOLD, "$1$2");
  const [, question = heading, time = draft.time] = /^(.*?) ?\[(\d+) ?s\]$/i.exec(heading) ?? [];
  const cells = draft.solution ? draft.answers : withoutMarks(draft.answers);
  const answers = cells.filter(Boolean);
  const fault = faultOfTexts(question, answers);
  if (fault !== undefined) return fault;
  const marked = draft.solution
    ? namedBy(draft.solution, cells)
    : cells.filter((cell, at) => cell !== draft.answers[at]);
  if (typeof marked === "string") return marked;
  const correct = answers.flatMap((answer, at) => (marked.includes(answer) ? at : []));
  if (correct.length === answers.length) return "Every answer is marked. Put * only before the correct one.";
  if (!time) return { question, answers, correct };
  const seconds = Number(/^(\d+) ?(?:s|secs?|seconds)?$/i.exec(time)?.[1]);
  return seconds >= SECONDS_MIN && seconds <= SECONDS_MAX
    ? { question, answers, correct, seconds }
    : `The countdown is “${time}”, but must be ${SECONDS_MIN} to ${SECONDS_MAX} seconds.`;
}

/** A mark that stayed in its answer would give it away to the room. */
function withoutMarks(answers: readonly string[]): string[] {
  const unbold = answers.filter((cell) => !BOLD.test(cell));
  const star = [STAR_BEFORE, STAR_AFTER].find((each) => unbold.some((cell) => each.test(cell)));
  if (star) return answers.map((cell) => (BOLD.test(cell) ? cell : cell.replace(star, "$1")));
  // In "Yes ✅" next to "No ❌", the tick is decoration.
  const isDecorated = answers.some((cell) => OTHER_SYMBOL.test(cell));
  return answers.map((cell) =>
    (isDecorated ? cell : cell.replace(TICK, "$1")).replace(BOLD, "$1$2").replace(CORRECT_NOTE, "$1"),
  );
}

function faultOfTexts(question: string, answers: readonly string[]): string | undefined {
  if (question === "") return "The question is missing.";
  for (const text of [question, ...answers]) {
    if (text.length > TEXT_LENGTH_MAX) return `${quoted(text)} has more than ${TEXT_LENGTH_MAX} characters.`;
    if (/\p{Cc}/u.test(text)) return `${quoted(text)} has an invisible control character. Type it again.`;
  }
  if (answers.length < 2)
    return `${quoted(question)} needs at least two answers, each in its own line or cell.`;
  if (answers.length > ANSWERS_MAX) return `${quoted(question)} has more than ${ANSWERS_MAX} answers.`;
  const twice = answers.find((answer, at) => answers.slice(0, at).some((other) => isSame(answer, other)));
  return twice && `The answer ${quoted(twice)} appears twice. To mark it as correct, put * before it.`;
}

/** The answers that a solution names by their text, or by numbers or letters such as "1, 3" or "B". It never guesses. */
function namedBy(solution: string, cells: readonly string[]): string[] | string {
  const byText = cells.find((cell) => isSame(cell, solution));
  const byPlace = solution
    .toLowerCase()
    .split(/[ ,;]+/)
    .map(
      (word) => cells[/^[a-z]$/.test(word) ? word.charCodeAt(0) - "a".charCodeAt(0) : Number(word) - 1] ?? "",
    );
  if (byPlace.includes(""))
    return byText ? [byText] : `The correct answer ${quoted(solution)} is not among the answers.`;
  if (byText === undefined || byText === byPlace.join()) return byPlace;
  return `${quoted(solution)} could be an answer or its position. Remove it, and put * before the correct answer.`;
}

function isSame(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase();
}

function quoted(text: string): string {
  return `“${text.replace(/^(.{40}).+/u, "$1…")}”`;
}
