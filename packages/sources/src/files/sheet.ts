// Any table with a row for each match, or for each market of a match.
import { SPORTS } from "@quorumbook/betting-core";
import { checkRows, InputError, readWhole, someOf, titleKey } from "@quorumbook/server-kit/text";
import type { Listing, Match, Sport, Start } from "../match.ts";
import { readSport } from "../sports/sport-words.ts";
import { nameKey, refOfId } from "../text/names.ts";
import { withUntimedProvisional } from "../text/untimed.ts";
import { StartReader } from "../text/starts.ts";
import type { Column } from "./columns.ts";
import type { Grid } from "./grid.ts";
import { layoutOf } from "./header.ts";
import { publisherOf } from "./publishers.ts";
import type { FileOptions } from "./read-source-file.ts";
import { marketsOf, WHOLE } from "./sheet-markets.ts";
import { extraTimeTest, withMarkedSides, withNotes } from "./sheet-marks.ts";
import { resultOfRows } from "./sheet-result.ts";
import { cellOf, type CellType, type Layout, oneOf, type Row, SheetRows } from "./sheet-rows.ts";
import { withSideColumns } from "./sheet-sides.ts";
import { fromSerial, isTotalRow, isUnitsRow, withoutTextFormulas } from "./spreadsheet-habits.ts";

const TEXT: CellType<string> = {
  expected: "text of at most 200 characters, without control characters",
  read: (text) => (text.length <= 200 && !/\p{Cc}/u.test(text) ? text : undefined),
};
const LIST: CellType<string[]> = {
  expected: "names",
  read: (text) => text.split("|").map((name) => name.trim()),
};
const NUMBERS: CellType<number[]> = {
  expected: "card numbers such as 1|2|4",
  read: (text) =>
    /^\d+([ |]+\d+)*$/.test(text) ? text.split(/[ |]+/).map((one) => readWhole(one) ?? 0) : undefined,
};
const SPORT: CellType<Sport> = { expected: SPORTS.join(" or "), read: readSport };
const SIDE: CellType<string> = {
  expected: `the name of a side: ${TEXT.expected}, and neither odds nor a score`,
  read: (text) => (/^([+-]\d+|\d+ ?[-.,:/] ?\d+)$/.test(text) ? undefined : TEXT.read(text)),
};
const NEUTRAL = /^(true|wahr|yes|y|x|1|ja|s[iíì]|neutral)$/i;
const YES_OR_NO = oneOf(["true", "false", "yes", "no"]);

/** @throws InputError if the table as a whole cannot be used */
export function readSheet(table: Grid, options: FileOptions): Listing {
  const grid = { ...table, rows: table.rows.map(withoutTextFormulas) };
  const { layout: asWritten, form, resultQuestion } = layoutOf(grid, options);
  const { places } = asWritten;
  const titles = grid.header.map(titleKey);
  const isBlank = (row: Row) => row.cells.every((cell) => cell === "");
  const filled = grid.rows.filter(
    (row) => !isBlank(row) && !grid.header.every((title, at) => title === (row.cells[at] ?? "")),
  );
  const isOutside = ({ cells }: Row) => cells.findIndex(Boolean) >= grid.header.length;
  const totals = filled.filter(
    (row, at) => !isOutside(row) && (isTotalRow(asWritten, row) || (at === 0 && isUnitsRow(asWritten, row))),
  );
  const outside = filled.filter(isOutside);
  const unread = new Set([...totals, ...outside]);
  const { layout, rows } = withSideColumns(
    asWritten,
    filled.filter((row) => !unread.has(row)),
    options.team,
  );
  if (rows.length === 0) throw new InputError("the file has a header but no rows");
  checkRows(rows.length);
  const publisher = publisherOf(titles, options.name);
  const isInUtc = (["startsAt", "time"] as const).some((column) =>
    /utc|gmt/.test(titles[places.get(column) ?? -1] ?? ""),
  );
  const isEastern = /^(start|time)et$/.test(titles[places.get("time") ?? -1] ?? "");
  const starts = new StartReader(
    options,
    rows.map((row) => startText(layout, row)),
    { ...publisher?.times, ...(isEastern && { zone: "America/New_York" }), ...(isInUtc && { zone: "UTC" }) },
  );
  const hasGroups = rows.some((row) => cellOf(layout, row, "group") !== "");
  const isOwn = ["ref", "competition", "startsat"].every((title) => titles.includes(title));
  const mayGoOn = extraTimeTest(layout, rows);
  const spellings = isOwn ? undefined : usualSpellings(rows.map((row) => cellOf(layout, row, "competition")));
  const written = [...Map.groupBy(rows, (row) => matchKey(layout, row)).values()].map((group): Match => {
    const cells = new SheetRows(
      layout,
      group,
      group.flatMap(({ fault }) => fault ?? []),
    );
    const read = readMatch(cells, starts);
    const named = isOwn ? read : withMarkedSides(read);
    const match = publisher === undefined ? withNotes(named, cells) : named;
    const isFootball = (match.sport ?? options.sport ?? "football") === "football";
    const mayCountExtraTime =
      publisher?.mayCountExtraTime?.((column) => cells.text(column), hasGroups) ??
      (!isOwn && match.result?.score !== undefined && isFootball && mayGoOn(match));
    return {
      ...match,
      ...(/^tb[acd]$/i.test(cells.text("time")) && { isProvisional: true }),
      competition:
        publisher?.competitions?.[match.competition ?? ""] ??
        spellings?.get(match.competition ?? "") ??
        match.competition,
      counts: mayCountExtraTime && match.counts !== "overtime" ? "perhapsExtraTime" : match.counts,
    };
  });
  const matches = withUntimedProvisional(written, publisher !== undefined);
  const { notes, question } = starts.findings;
  const numbersOf = (some: readonly Row[]) => some.map(({ number }) => String(number));
  const unreadTitles = publisher
    ? []
    : layout.unread.map((place) => grid.header[place] ?? "").filter(Boolean);
  for (const [words, list] of [
    ["Rows of totals or units are not read", numbersOf(totals)],
    ["Rows with nothing below the header's columns are not read", numbersOf(outside)],
    ["Columns are read as you said", Object.entries(form.columns ?? {}).map((pair) => pair.join(" = "))],
    ["These columns are not read", unreadTitles],
  ] as const) {
    if (list.length > 0) notes.push(`${words}: ${someOf(list)}.`);
  }
  return {
    format: publisher?.format ?? "a sheet",
    origin: publisher === undefined ? (isOwn ? "own" : "sheet") : "published",
    source: "sheet",
    sport: options.sport === undefined ? publisher?.sport : undefined,
    matches,
    hasHalfTime: places.has("halfTime") || places.has("homeHalf"),
    competition: publisher?.competition,
    notes: [...(grid.notes ?? []), ...notes],
    question,
    resultQuestion,
    form,
  };
}

/** `CUP` and `Cup` are one competition, which gets the spelling of most rows. */
function usualSpellings(names: readonly string[]): Map<string, string> {
  const rowsOf = Map.groupBy(names, (name) => name);
  const mostFirst = [...rowsOf].sort(([, a], [, b]) => b.length - a.length).map(([name]) => name);
  const groups = Map.groupBy(mostFirst.filter(Boolean), (name) => nameKey(name.normalize("NFKC")));
  return new Map(
    [...groups.values()].flatMap((same) => same.map((name) => [name, same[0] ?? name] as const)),
  );
}

/** Rows with the same ref are one match. So are rows without one that have the same sides and start. */
function matchKey(layout: Layout, row: Row): string {
  const ref = cellOf(layout, row, "ref");
  if (ref !== "") return `ref ${ref}`;
  const names = (["competition", "home", "away", "participants"] as const).map((column) =>
    cellOf(layout, row, column),
  );
  return names.slice(1).join("") === ""
    ? `row ${row.number}`
    : [...names.map(nameKey), startText(layout, row)].join("\n");
}

function startText(layout: Layout, row: Row): string {
  const textOf = (column: Column) => fromSerial(cellOf(layout, row, column));
  const [start, date, time] = [textOf("startsAt"), textOf("date"), textOf("time")];
  const day = start || date;
  if (/\d:\d\d/.test(day) && !/ 0?0:00(:00)?$/.test(day)) return day;
  if (/^\d{1,4}[-/.]\d\d?[-/.]\d/.test(time)) return time;
  return time === "" || /^tb[acd]$/i.test(time) ? day : `${day.replace(/ 0?0:00(:00)?$/, "")} ${time}`.trim();
}

/** A column `Tie` alone may hold the odds of a draw, so it names a tie only next to a leg or the length of a series. */
function readTie(cells: SheetRows): Match["tie"] {
  const id = cells.text("tie");
  if (id === "" || cells.text("leg") + cells.text("bestOf") === "") return undefined;
  return { ref: refOfId(id), leg: cells.optional("leg", WHOLE), bestOf: cells.optional("bestOf", WHOLE) };
}

function readMatch(cells: SheetRows, starts: StartReader): Match {
  const id = cells.text("ref");
  const identity = cells.attempt("match", () => {
    refuseStrayCell(cells);
    return { participants: readParticipants(cells), competition: cells.optional("competition", TEXT) };
  });
  const participants = identity?.participants ?? [];
  const terms = cells.attempt("terms", () => {
    const sport = cells.optional("sport", SPORT);
    const inPlay = cells.optional("inPlay", YES_OR_NO);
    const provisional = cells.optional("provisional", YES_OR_NO);
    return {
      ...(provisional !== undefined && { isProvisional: provisional === "true" || provisional === "yes" }),
      sport,
      name: cells.optional("name", TEXT),
      numbers: cells.optional("numbers", NUMBERS) ?? numbersIn(participants),
      inPlay: inPlay === undefined ? undefined : inPlay === "true" || inPlay === "yes",
      delayMs: cells.optional("delayMs", WHOLE),
      closesAt: cells.optional("closesAt", {
        expected: "a date and time",
        read: (text) => starts.read(fromSerial(text)).at,
      }),
      tie: readTie(cells),
    };
  });
  return {
    place: cells.place,
    ref: id === "" ? undefined : refOfId(id),
    competition: identity?.competition,
    season: cells.text("season") || undefined,
    round: cells.text("round") || undefined,
    stageName: cells.text("stage") || undefined,
    group: cells.text("group") || undefined,
    isNeutral: cells.text("neutral") === "" ? undefined : NEUTRAL.test(cells.text("neutral")),
    participants,
    ...terms,
    start: cells.attempt("start", () => readStart(cells, starts)),
    markets: marketsOf(cells),
    result: undefined,
    ...cells.attempt("result", () => resultOfRows(cells, participants)),
    faults: cells.faults,
  };
}

function readParticipants(cells: SheetRows): string[] {
  const list = cells.optional("participants", LIST);
  const hasSides = cells.text("home") !== "" || cells.text("away") !== "";
  if (list !== undefined && hasSides)
    throw cells.refusal("participants", "give either participants, or home and away");
  // A result needs only its ref.
  if (list !== undefined || (!hasSides && cells.text("ref") !== "")) return list ?? [];
  return [cells.required("home", SIDE), cells.required("away", SIDE)];
}

/** A race card writes its numbers before the names: `1. Amber|2. Birch|4. Cedar`. */
function numbersIn(participants: readonly string[]): number[] | undefined {
  const numbers = participants.map((name) => Number(/^([1-9]\d?)[.)] /.exec(name)?.[1]));
  const areNumbers =
    numbers.length > 2 && !numbers.some(Number.isNaN) && new Set(numbers).size === numbers.length;
  return areNumbers ? numbers : undefined;
}

function readStart(cells: SheetRows, starts: StartReader): Start | undefined {
  const { layout, rows } = cells;
  const column = layout.places.has("date") && !layout.places.has("startsAt") ? "date" : "startsAt";
  const [first, ...others] = new Set(rows.map((row) => startText(layout, row)).filter((text) => text !== ""));
  if (first === undefined) return undefined;
  try {
    const start = starts.read(first);
    const other = others.find((text) => starts.read(text).at !== start.at);
    if (other === undefined) return start;
    throw new InputError(`"${first}" differs from "${other}" in another row of the same match`);
  } catch (error) {
    throw error instanceof InputError ? cells.refusal(column, error.reason) : error;
  }
}

/** A value behind the last column often means that the cells before it have shifted. */
function refuseStrayCell({ layout, rows }: SheetRows): void {
  for (const { number, cells } of rows) {
    const stray = cells.slice(layout.header.length).find((cell) => cell !== "");
    if (stray === undefined) continue;
    const advice = "Put quotes around cells that contain the separator";
    throw new InputError(`"${stray.slice(0, 80)}" is in a column without a name. ${advice}`, { row: number });
  }
}
