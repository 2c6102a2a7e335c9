// The prices of a sheet: one market a row, or one column an outcome.
import { MARKET_TYPES } from "@quorumbook/betting-core";
import { readDecimal, readWhole } from "@quorumbook/server-kit/text";
import type { Market } from "../match.ts";
import { readOdds } from "../text/odds.ts";
import { PRICE_COLUMNS } from "./columns.ts";
import { type CellType, oneOf, SheetRows } from "./sheet-rows.ts";
import { plainNumber } from "./spreadsheet-habits.ts";

export const WHOLE: CellType<number> = {
  expected: "a whole number such as 5000",
  read: (text) => readWhole(plainNumber(text)),
};
const PERIODS = oneOf(["firstHalf", "withOvertime", "sets"]);

export function marketsOf(match: SheetRows): Market[] {
  const { layout, rows, faults } = match;
  const each = layout.places.has("odds") ? rows.map((row) => new SheetRows(layout, [row], faults)) : [];
  const listed = each.flatMap((row) => row.attempt("market", () => marketOfRow(row)) ?? []);
  const wide = PRICE_COLUMNS.flatMap(
    (columns) => match.attempt("market", () => marketOfColumns(match, columns)) ?? [],
  );
  return [...listed, ...wide];
}

function lineType({ layout }: SheetRows): CellType<number> {
  return {
    expected: "a number such as 2.5",
    read: (text) => readDecimal(plainNumber(text), layout.separator),
  };
}

function marketOfRow(row: SheetRows): Market | undefined {
  if ((["type", "line", "period", "odds", "margin"] as const).every((column) => row.text(column) === ""))
    return undefined;
  const odds = row.required("odds", {
    expected: "odds with blanks between them, such as 1.95 3.6 4.1, 19/20 13/5 3/1 or -105 +260 +310",
    read(text) {
      const prices = text.split(" ").map((price) => readOdds(plainNumber(price), row.layout.separator));
      return prices.every((price) => price !== undefined) ? prices : undefined;
    },
  });
  const isPlain =
    !row.layout.places.has("type") && !row.layout.places.has("participants") && odds.length === 3;
  return {
    type: isPlain ? "1x2" : row.required("type", oneOf(MARKET_TYPES)),
    line: row.optional("line", lineType(row)),
    period: row.optional("period", PERIODS),
    odds,
    margin: row.optional("margin", WHOLE),
    place: row.place,
  };
}

function marketOfColumns(
  match: SheetRows,
  { type, line, choices }: (typeof PRICE_COLUMNS)[number],
): Market | undefined {
  const { keys, separator } = match.layout;
  const isFilled = (place: number) => match.rows.some(({ cells }) => (cells[place] ?? "") !== "");
  const present = choices
    .map((titles) => titles.map((title) => keys.indexOf(title)))
    .filter((all) => !all.includes(-1));
  const places = present.find((all) => all.every(isFilled)) ?? present.find((all) => all.some(isFilled));
  if (places === undefined) return undefined;
  const price = {
    expected: "odds such as 1.95, 19/20 or -105",
    read: (text: string) => readOdds(plainNumber(text), separator),
  };
  const odds = places.map((place) => match.optional(place, price) ?? null);
  if (typeof line !== "string") return { type, line, odds };
  const ownLine = match.optional(keys.indexOf(line), lineType(match));
  return ownLine === undefined ? undefined : { type, line: ownLine, odds };
}
