// Reads a list that the page of 0.8.0 or earlier has saved. That page saved only what it could read, so nothing is checked
// here. Today's reader may refuse or skip one of these questions, but the evening must not lose it.
import { cleanText, findGrid, type GridRow, InputError } from "@quorumbook/server-kit/text";
import type { Draft } from "./draft.ts";
import { isSame, placeOf } from "./markup.ts";
import { type Question, readQuestions } from "./read-questions.ts";

const QUESTION_TITLE = /^questions?(?: text)?(?: [-(].*)?$/i;
const ANSWER_TITLE = /^(?:answer|option|choice|wrong|incorrect|[a-z]$)/i;
const SOLUTION_LINE = /^(?:answer|correct(?: answer)?|solution) ?: ?/i;
const STARS = [/^(\w[.)] )?\* ?(?=.)/, /(.) ?\*$/];
const BOLD = /^(\w+[.)] )?\*\*([^*]+)\*\*/;
const CORRECT_NOTE = /(.) [([]correct(?: answer)?[)\]]$/i;
const TICK = /^[✓✔✅]\uFE0F? ?(?=[^\uFE0F])|(\S) ?[✓✔✅]\uFE0F?$/u;
const OTHER_SYMBOL = /(?![✔✅])[✗✘\p{Extended_Pictographic}]/u;

/** The questions that the host saw when they saved. Where today's reader finds the same one, its reading counts. */
export function readEarlierList(saved: string): Question[] {
  const text = saved.replaceAll(/\r\n?/g, "\n");
  const today = readQuestions(text).filter((entry) => "question" in entry);
  try {
    return (fromRows(text) ?? fromParagraphs(text))
      .map((draft) => today.find(({ line }) => line === draft.line) ?? questionOf(draft))
      .filter(({ answers }) => answers.length > 1);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return today;
  }
}

function fromRows(text: string): Draft[] | undefined {
  const isFilled = ({ cells }: GridRow): boolean => cells.some(Boolean);
  const isHeader = (cells: readonly string[]): boolean =>
    [QUESTION_TITLE, ANSWER_TITLE].every((title) => cells.some((cell) => title.test(cell)));
  const [header, ...body] = [...(findGrid(text, isHeader).rows ?? [])].filter(isFilled);
  if (header)
    return body
      .map((row) => underHeader(row, header.cells))
      .filter(({ question, answers }) => question || answers.some(Boolean));
  const lines = text.split("\n").flatMap((line) => line.trim() || []);
  const separator = ["\t", "|"].find(
    (each) => 2 * lines.filter((line) => line.split(each).length > 2).length >= lines.length,
  );
  if (separator === undefined) return undefined;
  const { above, rows = [] } = findGrid(text, (_, each) => each === separator);
  return [...above, ...rows].filter(isFilled).map(({ number: line, cells: [question = "", ...answers] }) => ({
    line,
    question,
    answers,
    solutions: [],
  }));
}

function underHeader({ number, cells }: GridRow, titles: readonly string[]): Draft {
  const find = (pattern: RegExp): number => titles.findIndex((title) => pattern.test(title));
  const count = (pattern: RegExp): number => titles.filter((title) => pattern.test(title)).length;
  const questionAt = find(QUESTION_TITLE);
  const isLone = count(/^answer/i) === 1 && count(ANSWER_TITLE) > 2;
  const solutionAt = find(isLone ? /^(?:correct|right|solution|answer$)/i : /^(?:correct|right|solution)/i);
  return {
    line: number,
    question: cells[questionAt] ?? "",
    answers: cells.filter(
      (_, at) => at > questionAt && at !== solutionAt && ANSWER_TITLE.test(titles[at] || "answer"),
    ),
    solutions: [cells[solutionAt] ?? ""],
    time: cells[find(/^(?:time|seconds|countdown)/i)],
  };
}

function fromParagraphs(text: string): Draft[] {
  const lines = [...text.split("\n").map(cleanText), ""];
  return lines.flatMap((question, at) => {
    if (question === "" || lines[at - 1]) return [];
    const rest = lines.slice(at + 1, lines.indexOf("", at));
    return {
      line: at + 1,
      question,
      answers: rest.flatMap((line) => (SOLUTION_LINE.test(line) ? [] : line.replace(/^[-–•] /, ""))),
      solutions: rest.flatMap((line) => (SOLUTION_LINE.test(line) ? line.replace(SOLUTION_LINE, "") : [])),
    };
  });
}

function questionOf(draft: Draft): Question {
  const heading = draft.question.replace(BOLD, "$1$2");
  const [, question = heading, time = draft.time] = /^(.*?) ?\[(\d+) ?s\]$/i.exec(heading) ?? [];
  const [solution] = draft.solutions;
  const cells = solution ? draft.answers : withoutMarks(draft.answers);
  const marked = solution ? namedBy(solution, cells) : cells.filter((cell, at) => cell !== draft.answers[at]);
  const answers = cells.filter(Boolean);
  const correct = answers.flatMap((answer, at) => (marked.includes(answer) ? at : []));
  return { question, answers, correct, ...(time && { seconds: Number.parseInt(time, 10) }) };
}

function withoutMarks(answers: readonly string[]): string[] {
  const star = STARS.find((each) => answers.some((cell) => !BOLD.test(cell) && each.test(cell)));
  if (star) return answers.map((cell) => (BOLD.test(cell) ? cell : cell.replace(star, "$1")));
  const isDecorated = answers.some((cell) => OTHER_SYMBOL.test(cell));
  return answers.map((cell) =>
    (isDecorated ? cell : cell.replace(TICK, "$1")).replace(BOLD, "$1$2").replace(CORRECT_NOTE, "$1"),
  );
}

function namedBy(solution: string, cells: readonly string[]): string[] {
  const byText = cells.filter((cell) => isSame(cell, solution));
  const words = solution.split(/[ ,;]+/);
  return byText.length > 0
    ? byText
    : words.flatMap((word) => cells[/^[a-z]$/i.test(word) ? placeOf(word) : Number(word) - 1] ?? []);
}
