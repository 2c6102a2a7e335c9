// Recognises tables that the reader cannot read, before their cells are taken for questions and answers.
import { type Draft, quoted, refusal } from "./draft.ts";
import { plain } from "./markup.ts";
import { NEEDS_HEADER, rolesOf } from "./sheet-columns.ts";
import { LINE_LENGTH_MAX } from "./typed-lines.ts";

/** In a sentence, a blank follows each comma and semicolon. */
const SEPARATORS = [/\t/, /\|/, /;(?! )/, /,(?! |\d{3}\b)/];
const QUESTION_TITLE = /^(?:q|mcq|prompt|stem|query|questions?)$/i;
/** A question with more text behind it, as in "Which river runs through Vienna? – Danube". */
const WITH_SOLUTION = /\p{L} \S+ [^?]*\?["*]*(?:[\t|,;:]| [^[]).*[\p{L}\d]/u;
/** A question whose text goes on in the next cell of a CSV file. */
const WITH_CELLS = /\?"?[,;][^\s,;]/;
const ROWS_MIN = 3;

interface Row {
  readonly number: number;
  readonly text: string;
}

/** @returns the refusal of the text, if it is such a table. Its known headers have been looked for already */
export function unknownTableIn(table: string): Draft | undefined {
  const lines = table
    .split("\n")
    .map((text, at) => ({ number: at + 1, text: text.trim().slice(0, LINE_LENGTH_MAX) }));
  const filled = lines.filter(({ text }) => text !== "");
  const header = filled.slice(0, ROWS_MIN).find((line, at) => isHeader(line.text, filled.slice(at + 1)));
  if (header) return refusal(header.number, NEEDS_HEADER);
  const row = filled.find(({ text }) => text.split("|").length > 2 && WITH_CELLS.test(text.split("|")[0]!));
  if (row) return refusal(row.number, NEEDS_HEADER);
  const starts = lines.flatMap(({ text }, at) => (text !== "" && !lines[at - 1]?.text ? at : []));
  const pair = starts.map((start, at) => firstPairIn(lines.slice(start, starts[at + 1]))).find(Boolean);
  return (
    pair &&
    refusal(
      pair.number,
      `${quoted(pair.text)} looks like a question with its solution. Write the question alone in its line, with at least two answers below it, and put * before the correct one.`,
    )
  );
}

/** Whether the line has titles of columns: one word for the question's, and another that tells its role. */
function isHeader(line: string, below: readonly Row[]): boolean {
  return SEPARATORS.some((separator) => {
    const titles = line
      .split(separator)
      .map((cell) => plain(cell.replaceAll('"', "").trim()))
      .filter(Boolean);
    if (titles.length < 2 || /[?*]/.test(titles.join()) || !separator.test(below[0]?.text ?? ""))
      return false;
    const roles = rolesOf(titles);
    if (titles.some((title, at) => at < 2 && (QUESTION_TITLE.test(title) || roles[at] === "question")))
      return true;
    // "Plan, Option A, Option B" may be a poll, unless it is the only row that asks nothing.
    const asks = ({ text }: Row): boolean => text.includes("?");
    return (
      !titles[0]!.includes(" ") &&
      titles.some((title, at) => roles[at] === "answer" && title.length > 2) &&
      below.every(asks)
    );
  });
}

/** The first line of a paragraph that has a question and its solution in each line, and so no question with answers. */
function firstPairIn(paragraph: readonly Row[]): Row | undefined {
  const rows = paragraph.filter(({ text }) => text !== "");
  if (rows.length < ROWS_MIN || /[?:]\W*(?:\[\d+ ?s\])?$/.test(rows[0]!.text)) return undefined;
  const pairsBy = (separator: RegExp) =>
    rows.filter(({ text }) => {
      const cells = text.split(separator).filter((cell) => cell.trim() !== "");
      return cells.length === 2 && /\p{L}{2}/u.test(cells[0]!) && !/^\W*\w[.)] /.test(text);
    });
  const inCells = SEPARATORS.map(pairsBy).find(({ length }) => length === rows.length);
  // A line with more cells, or with letters, is a whole question.
  const isWhole = (text: string): boolean => /[\t|].*[\t|]| \(?a[.)] .* \(?b[.)] /i.test(text);
  const inWords = rows.filter(({ text }) => WITH_SOLUTION.test(text) && !isWhole(text));
  return inCells?.[0] ?? (inWords.length >= Math.max(ROWS_MIN - 1, rows.length - 1) ? inWords[0] : undefined);
}
