// Recognises columns that are no answers by what they hold, where no title says so.
import type { Draft } from "./draft.ts";
import { plain } from "./markup.ts";

/** Whether rows without a known header hold more than a question and its answers. */
export function hasOtherColumns(drafts: readonly Draft[]): boolean {
  const isNumbered =
    drafts.every(({ question }) => /^\d+\.?$/.test(question)) &&
    drafts.some(({ answers: [first = ""] }) => /\?|\S+ \S+ \S/.test(first));
  const isQuestionLater = drafts.every(
    ({ question, answers: [first = "", second = ""] }) =>
      !question.includes("?") && first.endsWith("?") && !second.endsWith("?"),
  );
  const {
    question,
    answers: [one = "", two = ""],
  } = drafts[0]!;
  const isUnknownHeader =
    drafts.length > 1 &&
    /^\p{L}+$/u.test(question) &&
    /\p{L} ?1$/u.test(one) &&
    two === one.replace(/1$/, "2");
  const isMarked = drafts.some(({ answers }) => answers.some((answer) => /^\*|\*$/.test(answer)));
  const rows = drafts.map(({ answers }) => answers);
  // A header in any language has a title where the other rows have their solution.
  const mayBeHeader =
    rows.length > 2 &&
    !/[?\s]/.test(question) &&
    /\p{L}/u.test(one) &&
    rows.every(({ length }) => length === rows[0]!.length);
  const hasSolutions = hasSolutionColumn(rows) || (mayBeHeader && hasSolutionColumn(rows.slice(1)));
  return isNumbered || isQuestionLater || isUnknownHeader || (!isMarked && hasSolutions);
}

/** Whether one column always holds a position, such as "B" or "2", and so differs from the answers next to it. */
export function hasSolutionColumn(rows: readonly (readonly string[])[]): boolean {
  const filled = rows.map((cells) => cells.filter(Boolean));
  return [0, -1, -2].some((column) => {
    const standsOut = (cells: readonly string[]): boolean => {
      const others = cells.toSpliced(column, 1);
      const kind = /\d/.test(cells.at(column) ?? "") ? /^[0-4]$/ : /^[a-z]$/i;
      return (
        !others.some((cell) => kind.test(cell)) &&
        (!kind.test("1") || others.filter((cell) => !/\d/.test(cell)).length > 1)
      );
    };
    return (
      filled.every((cells) => cells.length > 2 && isCode(cells.at(column)!, cells.length - 1)) &&
      filled.some(standsOut)
    );
  });
}

export function isCode(cell: string, answers: number): boolean {
  const places = plain(cell)
    .toLowerCase()
    .split(/[ ,;]+/);
  return places.every(
    (word) =>
      /^(?:[a-z]|0?\d|[1-9]\d)$/.test(word) &&
      (/\d/.test(word) ? Number(word) : parseInt(word, 36) - 9) <= answers,
  );
}
