// Reads the rows of a spreadsheet, a CSV file or a Markdown table.
import { findGrid, type GridRow } from "@quorumbook/server-kit/text";
import { applyKey, beginsKey } from "./answer-key.ts";
import { type Draft, type Line, type Note, quoted, type Reading, refusal, skipped } from "./draft.ts";
import { decoded } from "./html-entities.ts";
import { letteredRuns } from "./lettered.ts";
import { FENCE, isSame, labelOf, RULE, splitAtLetters } from "./markup.ts";
import {
  answerPlacesOf,
  holdsPositions,
  isHeader,
  NEEDS_HEADER,
  type Role,
  rolesOf,
} from "./sheet-columns.ts";
import { LINE_LENGTH_MAX, OFFER, typedLines } from "./typed-lines.ts";
import { unknownTableIn } from "./unknown-table.ts";
import { hasOtherColumns, hasSolutionColumn, isCode } from "./untitled-columns.ts";

const TABLE_RULE = /^\|? ?:?-+:? ?(?:\| ?:?-+:? ?)+\|?$/;

/**
 * Sentences have commas and semicolons too, so those separate cells only under a header.
 * @returns undefined if the text is not a table
 * @throws InputError
 */
export function readSheet(text: string): Reading | undefined {
  const { table, outside } = tableIn(text);
  const lines = typedLines(text);
  // In a list with letters, a table further down is the answer key, and tabs only align the answers.
  const written = text.split("\n");
  const letteredAt = letteredRuns(lines)
    .map(({ from }) => lines[from]!.number)
    .find((number) => labelOf(written[number - 1]!.trim().slice(0, LINE_LENGTH_MAX)));
  const grid = findGrid(table.split("\n", letteredAt).join("\n"), isHeader);
  const unknown = grid.rows ? undefined : unknownTableIn(table.split("\n", letteredAt).join("\n"));
  if (unknown) return { drafts: [unknown], notes: [] };
  const reading = grid.rows
    ? underHeaders(findGrid(table, isHeader))
    : letteredAt === undefined && withoutHeader(table);
  if (!reading) return undefined;
  const end = reading.drafts.at(-1)?.line ?? 0;
  const keyAt = outside.findIndex((line) => line.number > end && beginsKey([line], false));
  if (keyAt >= 0) applyKey(outside.splice(keyAt), [...reading.drafts], reading);
  return { drafts: reading.drafts, notes: [...reading.notes, ...outside.map(skipped)] };
}

/** Empties the lines around a Markdown table or a fence, so that the rows keep their numbers. */
function tableIn(text: string): { table: string; outside: Line[] } {
  const lines = text.split("\n");
  const trimmed = lines.map((line) => line.trim().slice(0, LINE_LENGTH_MAX));
  const isMarkdown = trimmed.some((line) => TABLE_RULE.test(line.replaceAll(/ +/g, " ")));
  const [first, last] = [trimmed.findIndex(isFence), trimmed.findLastIndex(isFence)];
  const outside: Line[] = [];
  const rows = lines.map((line, at) => {
    const words = trimmed[at]!;
    if (words === "") return line;
    if (isFence(words) || RULE.test(words) || TABLE_RULE.test(words.replaceAll(/ +/g, " "))) return "";
    if (isMarkdown ? !words.includes("|") : first < last && (at < first || at > last)) {
      outside.push({ number: at + 1, text: words });
      return "";
    }
    // A blank after a quoted cell would make its quotes part of the text.
    if (!isMarkdown) return line.replace(/" +$/, '"');
    // Markdown has no quoted cells, so each cell is quoted for the CSV reader.
    const cells = words.replaceAll("\\|", "\n").replace(/^\|/, "").replace(/\|$/, "").split("|");
    return cells.map((cell) => `"${cell.replaceAll("\n", "|").trim().replaceAll('"', '""')}"`).join("|");
  });
  return { table: rows.join("\n"), outside };
}

function isFence(line: string): boolean {
  return FENCE.test(line);
}

function underHeaders({ above, rows = [] }: ReturnType<typeof findGrid>): Reading {
  const notes = above.filter(isFilled).map(skippedRow);
  const sections: GridRow[][] = [];
  for (const row of rows) {
    if (sections.length === 0 || isHeader(row.cells)) sections.push([]);
    if (isFilled(row)) sections.at(-1)!.push(row);
  }
  const drafts = sections.flatMap(([header, ...body]) => (header ? underHeader(header, body, notes) : []));
  return { drafts, notes };
}

function underHeader(header: GridRow, body: readonly GridRow[], notes: Note[]): Draft[] {
  const titles = header.cells;
  const roles = rolesOf(titles);
  const width = Math.max(titles.length, ...body.map(({ cells }) => cells.length));
  // Answers may go on under no title, as in "Question, Answers".
  for (let at = 0; at < width; at++)
    if (!titles[at])
      roles[at] = roles[at - 1] === "answer" || roles[at - 1] === "wrong" ? roles[at - 1]! : "unknown";
  const rows = body.filter((row) => {
    const texts = row.cells.filter((cell) => cell !== "" && !/^\d+$/.test(cell));
    const isTitle =
      row.cells.length === 1 ||
      (OFFER.test(row.cells.join(", ")) && row === body.at(-1) && row.cells.length < titles.length) ||
      (row.cells.filter(Boolean).length === 1 && !texts[0]?.includes("?"));
    if (isTitle && texts.length > 0) notes.push(skippedRow(row));
    return !isTitle && cellsOf(row, roles, "question", "answer", "wrong").some(Boolean);
  });
  for (const [at, role] of roles.entries()) {
    const isCounter = at === 0 && rows.every(({ cells }) => /^\d*$/.test(cells[0] ?? ""));
    if (role === "unknown" && !isCounter && rows.some(({ cells }) => cells[at]))
      notes.push({
        line: header.number,
        note: `Skipped the column ${titles[at] ? quoted(titles[at]) : at + 1}.`,
      });
  }
  const places = answerPlacesOf(titles, roles);
  const drafts = rows.map((row) => inOrderOfTitles(draftOf(row, roles), places));
  const isUntitled = roles.some(
    (role, at) => role === "answer" && !titles[at] && rows.some(({ cells }) => cells[at]),
  );
  if (isUntitled && !roles.includes("solution") && hasSolutionColumn(drafts.map(({ answers }) => answers)))
    return [refusal(header.number, "A column without a title looks like the solution. Call it “Correct”.")];
  const solvedBy = holdsPositions(titles) ? "position" : styleOf(drafts);
  return drafts.map((draft) => ({ solvedBy, ...draft }));
}

function draftOf(row: GridRow, roles: readonly Role[]): Draft {
  const [question = "", solution = "", time, type = "", number] = (
    ["question", "solution", "time", "type", "number"] as const
  ).map((role) => cellsOf(row, roles, role)[0]);
  const cells = cellsOf(row, roles, "answer", "wrong");
  const answers = cells.length === 1 ? listIn(cells[0]!) : cells;
  const draft = { line: row.number, question, answers, time, number: Number(number) || undefined };
  if (/fill|open|draw/i.test(type))
    return refusal(row.number, `A room cannot ask a question of the type ${quoted(type)}. Remove this row.`);
  // Next to columns of wrong answers, the correct one has a column of its own.
  if (roles.includes("wrong") && !roles.includes("answer") && roles.includes("solution")) {
    if (solution === "") return refusal(row.number, "The correct answer is missing.");
    const all = [solution, ...answers].map(decoded);
    return { ...draft, question: decoded(question), answers: all, solutions: [], solvedBy: "first" };
  }
  return { ...draft, solutions: solution ? [solution] : [] };
}

/** Under "Option C, Option B, Option A", the solution C is the first cell. */
function inOrderOfTitles(draft: Draft, titled: ReturnType<typeof answerPlacesOf>): Draft {
  const [solution] = draft.solutions;
  if (titled?.places.length !== draft.answers.length || solution === undefined) return draft;
  const { places, isLettered } = titled;
  const isText = draft.answers.some((answer) => isSame(answer, solution));
  if (!isText && isCode(solution, places.length) && /\d/.test(solution) === isLettered)
    return refusal(
      draft.line,
      `The columns of answers are not in order, so ${quoted(solution)} could mean two of them. Write the correct answer's text instead.`,
    );
  const answers = Array.from(
    { length: Math.max(...places) + 1 },
    (_, place) => draft.answers[places.indexOf(place)] ?? "",
  );
  return { ...draft, answers };
}

function cellsOf({ cells }: GridRow, roles: readonly Role[], ...wanted: Role[]): string[] {
  return roles.flatMap((role, at) =>
    wanted.includes(role) ? (cells[at] ?? "").slice(0, LINE_LENGTH_MAX) : [],
  );
}

/** One cell may hold all answers: "A) Rhine B) Danube", "['Rhine', 'Elbe']" or "Rhine; Elbe". */
function listIn(cell: string): string[] {
  if (/^\[["'].*["']\]$/.test(cell)) return cell.slice(2, -2).split(/["'], ?["']/);
  const lettered = splitAtLetters(cell.replaceAll(/ ?<br ?\/?> ?/g, " "));
  return lettered.length > 1 ? lettered : decoded(cell).split(/ ?(?:[;|]|<br ?\/?>) ?/);
}

/** If all other rows give a text, or all give a position, so does a row whose solution could be either. */
function styleOf(drafts: readonly Draft[]): Draft["solvedBy"] {
  const rows = drafts.flatMap(({ solutions: [solution], answers }) =>
    solution === undefined
      ? []
      : {
          isText: answers.some((answer) => isSame(answer, solution)),
          isCode: isCode(solution, answers.length),
        },
  );
  if (rows.every((row) => row.isText) && rows.some((row) => !row.isCode)) return "text";
  return rows.every((row) => row.isCode) && rows.some((row) => !row.isText) ? "position" : undefined;
}

function withoutHeader(table: string): Reading | undefined {
  // A quoted cell may have several lines.
  const lines = table
    .replaceAll(/(^|\t)"[^"\t]*"(?=\t|$)/gm, "$1cell")
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);
  const separator = ["\t", "|"].find(
    (each) => 2 * lines.filter((line) => line.split(each).length > 2).length >= lines.length,
  );
  if (separator === undefined) return undefined;
  const found = findGrid(
    table.replaceAll(/^"[^"\t]*"(?=\t)/gm, (cell) => cell.replaceAll("\n", " ")),
    (_, each) => each === separator,
  );
  const all = [...found.above, ...(found.rows ?? [])].filter(isFilled);
  const isTitle = ({ cells }: GridRow): boolean => cells.length === 1 && !cells[0]!.includes("?");
  const drafts = all
    .filter((row) => !isTitle(row))
    .map(({ number, cells }): Draft => {
      const [question = "", ...answers] = cells.map((cell) => cell.slice(0, LINE_LENGTH_MAX));
      return { line: number, question, answers, solutions: [] };
    });
  if (drafts[0] && hasOtherColumns(drafts))
    return { drafts: [refusal(drafts[0].line, NEEDS_HEADER)], notes: [] };
  return { drafts, notes: all.filter(isTitle).map(skippedRow) };
}

function isFilled({ cells }: GridRow): boolean {
  return cells.some(Boolean);
}

function skippedRow({ number, cells }: GridRow): Note {
  return skipped({ number, text: cells.filter(Boolean).join(", ") });
}
