// Splits pasted text into rows of cells. The sheets' reader does that, unless only blanks stand between them, as in a chat.
import { cleanText, findGrid } from "@quorumbook/server-kit/text";
import { hasLetter, type NameFinder, wordsOf } from "./member-names.ts";

export type Cells = readonly string[];

const UNIT = /(\d) ?(pts?|points?|pkt|punkte?|puntos?|punti)\b\.?/gi;
/** Programs group thousands with blanks that nobody types. */
const THOUSANDS = /(\d)[\u00A0\u2009\u202F](?=\d{3}(?!\d))/g;
const SEPARATOR = /\S *\t+ *\S|[;|]|\p{L}[\d."]*,\S/u;
const NAME_TITLE = /^(name|user|member|player|spieler|tipper|nombre|jugador|nome|giocatore)$/i;

/** @throws InputError if the sheets' reader refuses the text */
export function pastedCells(pasted: string, findName: NameFinder): Cells[] {
  const text = pasted.replaceAll(THOUSANDS, "$1");
  if (!SEPARATOR.test(text)) return chatCells(text, findName);
  // The reader tries the comma first, but next to another separator it is a decimal one.
  const other = ["\t", ";", "|"].find((separator) => text.includes(separator));
  const { above, rows = [] } = findGrid(
    text,
    (cells, separator) => separator === (other ?? ",") && cells.length > 1,
  );
  return [...above, ...rows].map(({ cells }) => cells).filter((cells) => cells.some(isFilled));
}

export function withoutUnit(text: string): string {
  return text.replaceAll(UNIT, "$1");
}

/** A row has one cell for all that stands before the name, one for the name, and one for each number after it. */
function chatCells(text: string, findName: NameFinder): Cells[] {
  const lines = text
    .split(/[\r\n]+/)
    .filter(isFilled)
    .map(cleanText);
  const rows = lines.map((line) => {
    const words = wordsOf(withoutUnit(line));
    // In "Ben 2", the number is his points, even if another member has that name.
    const { from, to } = findName(hasLetter(words.at(-1) ?? "") ? words : words.slice(0, -1));
    return [
      words.slice(0, from).join(" "),
      words.slice(from, to).join(" "),
      ...words.slice(to).filter(isFilled),
    ];
  });
  const heading = wordsOf(lines[0] ?? "");
  const nameAt = heading.findIndex((word) => NAME_TITLE.test(word));
  const header = [heading.slice(0, nameAt).join(" "), ...heading.slice(nameAt)];
  // A title may have several words. So the first line names the columns only if it has one word for each.
  return nameAt >= 0 && rows.slice(1).every(({ length }) => length === header.length)
    ? rows.with(0, header)
    : rows;
}

function isFilled(text: string): boolean {
  return /[\p{L}\p{N}]/u.test(text);
}
