// The prices of a sheet: one market a row, or one column an outcome.
import { MARKET_TYPES } from "@quorumbook/betting-core";
import { InputError, readDecimal, readWhole } from "@quorumbook/server-kit/text";
import type { Market } from "../match.ts";
import { readOdds, readPrices } from "../text/odds.ts";
import { type CellType, oneOf, type PricePlaces, SheetRows } from "./sheet-rows.ts";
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
  const wide = layout.prices.flatMap(
    (columns) => match.attempt("market", () => marketOfColumns(match, columns)) ?? [],
  );
  return [...listed, ...wide.filter(({ type }, at) => wide[at - 1]?.type !== type)];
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
    expected:
      "odds of one kind with blanks between them, such as 1.95 3.6 4.1, 19/20 13/5 3/1 or -105 +260 +310",
    read: (text) => readPrices(text.split(" ").map(plainNumber), row.layout.separator),
  });
  const isPlain = !row.layout.places.has("type") && !row.layout.places.has("participants");
  const lacksDraw = isPlain && odds.length === 2;
  return {
    ...(lacksDraw && { lacksDraw }),
    type: lacksDraw
      ? "winner"
      : isPlain && odds.length === 3
        ? "1x2"
        : row.required("type", oneOf(MARKET_TYPES)),
    line: row.optional("line", lineType(row)),
    period: row.optional("period", PERIODS),
    odds,
    margin: row.optional("margin", WHOLE),
    place: row.place,
  };
}

function marketOfColumns(
  match: SheetRows,
  { type, line, linePlace, choices }: PricePlaces,
): Market | undefined {
  const { separator } = match.layout;
  const textAt = (place: number) => match.rows.find(({ cells }) => cells[place])?.cells[place];
  const places = choices.find((all) => all.every(textAt)) ?? choices.find((all) => all.some(textAt));
  if (places === undefined) return undefined;
  const price = {
    expected: "odds such as 1.95, 19/20 or -105",
    read: (text: string) => readOdds(plainNumber(text), separator),
  };
  const texts = places.map((place) =>
    match.optional(place, price) === undefined ? "-" : (textAt(place) ?? ""),
  );
  const odds = readPrices(texts.map(plainNumber), separator);
  if (odds === undefined)
    throw new InputError(`"${texts.join(" ")}" mixes fractions and whole numbers. Write 2/1 or 2.0 for a 2`);
  if (type === "winner") return { type, odds, lacksDraw: true };
  if (typeof line !== "string") return { type, line, odds };
  const ownLine = match.optional(linePlace, lineType(match));
  return ownLine === undefined ? undefined : { type, line: ownLine, odds };
}
