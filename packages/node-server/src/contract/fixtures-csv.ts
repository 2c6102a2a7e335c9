// Reads fixtures from CSV with one market a row. This is the strict form that `POST /api/fixtures` takes.
import {
  InputError,
  inSlices,
  readDecimal,
  readTable,
  readWhole,
  type TableRow,
} from "@quorumbook/server-kit";
import { FixtureRequest } from "./market-requests.ts";
import { MarketType, Period, Sport } from "./scalars.ts";
import { timeFromWire, timeToWire } from "./times.ts";
import { compileGuard } from "./validation.ts";

const REQUIRED = ["ref", "competition", "startsAt"] as const;
const FIXTURE_COLUMNS = [
  "home",
  "away",
  "participants",
  "name",
  "inPlay",
  "delayMs",
  "closesAt",
  "sport",
  "numbers",
] as const;
const MARKET_COLUMNS = ["type", "line", "period", "odds", "margin"] as const;
type Column = (typeof REQUIRED | typeof FIXTURE_COLUMNS | typeof MARKET_COLUMNS)[number];
type Row = TableRow<Column>;

/** A fixture, and where it is in the file. */
export interface CsvFixture {
  readonly fixture: FixtureRequest;
  /** Its first row. */
  readonly row: number;
  /** The row of each of its markets. */
  readonly marketRows: readonly number[];
}

/** A kind of cell. `read` returns undefined for text that is not as `expected`. */
interface CellType<Value> {
  readonly expected: string;
  read(text: string): Value | undefined;
}

const TEXT: CellType<string> = { expected: "text", read: (text) => text };
const WHOLE: CellType<number> = { expected: "a whole number such as 5000", read: readWhole };
const REF: CellType<string> = {
  expected: "1 to 64 of A-Z a-z 0-9 . _ ~ : / -",
  read: (text) => (refGuard.accepts(text) ? text : undefined),
};
const TIME: CellType<string> = {
  expected: "a time with its zone, such as 2027-08-14T14:00:00Z or 2027-08-14 16:00+02:00",
  read(text) {
    const withSeconds = text.replace(/^(.{10})[Tt ](\d\d:\d\d)(?![:\d])/, "$1T$2:00");
    const millis = timeFromWire(withSeconds.replace(/^(.{10})[Tt ](\S+) ?/, "$1T$2").replace(/UTC$/, "Z"));
    return millis === undefined ? undefined : timeToWire(millis);
  },
};

const refGuard = compileGuard(FixtureRequest.properties.ref);
const fixtureGuard = compileGuard(FixtureRequest);

/**
 * Rows with the same `ref` are one fixture. After its first row, the fixture's own cells may be empty.
 *
 * @throws InputError that names row and column
 */
export async function readFixturesCsv(file: Uint8Array | string): Promise<CsvFixture[]> {
  const { rows, separator } = await readTable(file, {
    required: REQUIRED,
    optional: [...FIXTURE_COLUMNS, ...MARKET_COLUMNS],
  });
  const byRef = Map.groupBy(rows, (row) => required([row], "ref", REF));
  return await Array.fromAsync(inSlices(byRef.values()), (group) => readFixture(group, separator));
}

/** The cell that a refusal is about. @param path JSON pointer into the fixture, such as `/markets/1/line` */
export function cellOf(
  { row, marketRows }: Omit<CsvFixture, "fixture">,
  path: string,
): { row: number; column: string } {
  const [, field = "ref", market = "", ...rest] = path.split("/");
  if (field !== "markets") return { row, column: field };
  const column = rest[0] === "pricing" ? (rest[1] ?? "odds") : (rest[0] ?? "type");
  return { row: marketRows[Number(market)] ?? row, column };
}

function readFixture(rows: readonly Row[], separator: string): CsvFixture {
  const markets = rows.filter(({ cells }) => MARKET_COLUMNS.some((column) => cells[column] !== ""));
  const inPlay = optional(rows, "inPlay", oneOf(["true", "false"]));
  const fixture = withoutUndefined({
    ref: required(rows, "ref", REF),
    competition: required(rows, "competition", TEXT),
    participants: readParticipants(rows),
    name: optional(rows, "name", TEXT),
    startsAt: required(rows, "startsAt", TIME),
    inPlay: inPlay === undefined ? undefined : inPlay === "true",
    delayMs: optional(rows, "delayMs", WHOLE),
    closesAt: optional(rows, "closesAt", TIME),
    sport: optional(rows, "sport", oneOf(Sport.enum)),
    numbers: optional(rows, "numbers", TEXT)
      ?.split("|")
      .map((number) => readWhole(number.trim()) ?? number),
    markets: markets.map((row) => readMarket([row], separator)),
  });
  const place = { row: rows[0]?.row ?? 0, marketRows: markets.map(({ row }) => row) };
  if (fixtureGuard.accepts(fixture)) return { fixture, ...place };
  const [{ path, message } = { path: "", message: "is not valid" }] = fixtureGuard.errors(fixture);
  throw new InputError(message, cellOf(place, path));
}

function readParticipants(rows: readonly Row[]): string[] {
  const list = optional(rows, "participants", TEXT);
  if (list === undefined) return [required(rows, "home", TEXT), required(rows, "away", TEXT)];
  const both = rows.find(({ cells }) => cells.home !== "" || cells.away !== "");
  if (both === undefined) return list.split("|").map((name) => name.trim());
  throw new InputError("give either participants, or home and away", {
    row: both.row,
    column: "participants",
  });
}

function readMarket(row: readonly [Row], separator: string): object {
  const line: CellType<number> = {
    expected: "a number such as 2.5",
    read: (text) => readDecimal(text, separator),
  };
  const odds: CellType<unknown[]> = {
    expected: "decimal odds with blanks between them, such as 1.95 3.6 4.1",
    read(text) {
      const prices = text.split(" ").map((price) => (/^[-–—]$/.test(price) ? null : line.read(price)));
      return prices.includes(undefined) ? undefined : prices;
    },
  };
  return withoutUndefined({
    type: required(row, "type", oneOf(MarketType.enum)),
    line: optional(row, "line", line),
    period: optional(row, "period", oneOf(Period.enum)),
    pricing: withoutUndefined({ odds: required(row, "odds", odds), margin: optional(row, "margin", WHOLE) }),
  });
}

/** `1X2` and `Draw no bet` are found too. */
function oneOf(words: readonly string[]): CellType<string> {
  return {
    expected: words.join(" or "),
    read: (text) => words.find((word) => word.toLowerCase() === text.toLowerCase().replaceAll(" ", "")),
  };
}

/** The value on which the rows agree; undefined if the cell is empty in all of them. */
function optional<Value>(rows: readonly Row[], column: Column, type: CellType<Value>): Value | undefined {
  let first: { value: Value; text: string; row: number } | undefined;
  for (const { row, cells } of rows) {
    if (cells[column] === "" || cells[column] === first?.text) continue;
    const value = type.read(cells[column]);
    const shown = `"${cells[column].slice(0, 80)}"`;
    if (value === undefined) throw new InputError(`${shown} must be ${type.expected}`, { row, column });
    first ??= { value, text: cells[column], row };
    if (value !== first.value) {
      const other = `row ${first.row}, which has the same ref and "${first.text.slice(0, 80)}"`;
      throw new InputError(`${shown} differs from ${other}`, { row, column });
    }
  }
  return first?.value;
}

function required<Value>(rows: readonly Row[], column: Column, type: CellType<Value>): Value {
  const value = optional(rows, column, type);
  if (value === undefined) throw new InputError("a value is required", { row: rows[0]?.row ?? 0, column });
  return value;
}

function withoutUndefined(fields: object): object {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}
