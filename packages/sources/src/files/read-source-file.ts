// Finds out by its content what a file is, and gives it to the right reader.
import { checkRows, InputError } from "@quorumbook/server-kit/text";
import type { FormOptions } from "../file-form.ts";
import { isApiFootball, readApiFootball } from "../formats/api-football.ts";
import { isEspn, readEspn } from "../formats/espn.ts";
import { isFootballDataOrg, readFootballDataOrg } from "../formats/football-data-org.ts";
import { listAt, textAt, valueAt } from "../formats/json.ts";
import { isOddsApi, readOddsApi } from "../formats/odds-api.ts";
import { isOpenfootball, readOpenfootball } from "../formats/openfootball.ts";
import { isOpenLigaDb, readOpenLigaDb } from "../formats/openligadb.ts";
import type { Listing, Sport } from "../match.ts";
import { readSport } from "../sports/sport-words.ts";
import type { TimeOptions } from "../text/starts.ts";
import { isWorkbook, textOfFile } from "./file-text.ts";
import { gridOfObjects, gridOfText, withoutHeader } from "./grid.ts";
import { isHeader } from "./header.ts";
import { checkJson, checkSize } from "./limits.ts";
import { readSheet } from "./sheet.ts";
import { withoutCodeFences } from "./spreadsheet-habits.ts";
import { unknownFile } from "./unknown-file.ts";

export interface FileOptions extends TimeOptions, FormOptions {
  /** The file's name, without folders. One publisher writes the competition and the zone only there. */
  readonly name?: string | undefined;
  /** That of a text file without a byte-order mark. Default: UTF-8. */
  readonly encoding?: string | undefined;
  /** Replaces the competition that the file names. */
  readonly competition?: string | undefined;
  /** The sport of matches that name none. */
  readonly sport?: Sport | undefined;
  /** Whose matches these are, in a sheet that names only the opponents. */
  readonly team?: string | undefined;
}

const OPENFOOTBALL_TEXT = /^(=+|[»▪]) \p{L}/mu;
const JSON_READERS: readonly (readonly [
  (json: unknown) => boolean,
  (json: unknown, options: FileOptions) => Listing,
])[] = [
  [isOwnJson, readOwnJson],
  [isOddsApi, (json) => readOddsApi(json)],
  [isFootballDataOrg, readFootballDataOrg],
  [isOpenLigaDb, readOpenLigaDb],
  [isOpenfootball, readOpenfootball],
  [isApiFootball, readApiFootball],
  [isEspn, readEspn],
];

/**
 * Reads fixtures, odds and results from a file as its source publishes it, or from pasted rows.
 *
 * @throws InputError if the file as a whole cannot be read. A row that cannot be read has `faults` instead.
 */
export async function readSourceFile(file: Uint8Array | string, options: FileOptions = {}): Promise<Listing> {
  checkSize(file.length);
  const listing = await readListing(file, options);
  if (options.columns && Object.keys(options.columns).length > 0 && !listing.form?.header)
    throw new InputError(`this is ${listing.format}, which has no columns`);
  if (options.titles && options.titles.length > 0 && !listing.form?.examples)
    throw new InputError(`this is ${listing.format}, and only a calendar has titles`);
  if (listing.matches.length === 0) throw new InputError(`this is ${listing.format}, but it has no matches`);
  const matches = listing.matches.map((match) => ({
    ...match,
    competition: options.competition ?? match.competition,
    sport: match.sport ?? options.sport,
  }));
  return { ...listing, matches, fileName: options.name };
}

async function readListing(file: Uint8Array | string, options: FileOptions): Promise<Listing> {
  if (isWorkbook(file)) {
    const { gridOfWorkbook } = await import("../workbook/grid-of-workbook.ts");
    const grid = gridOfWorkbook(file, {
      repeatsMerged: true,
      isHeader: (cells) => isHeader(cells, options),
      refuse: (top) => withoutHeader(top, options),
    });
    return readSheet(grid, options);
  }
  const { text, notes } = textOfFile(file, options.encoding);
  const listing = await readText(withoutCodeFences(text), options);
  return { ...listing, notes: [...notes, ...listing.notes] };
}

async function readText(text: string, options: FileOptions): Promise<Listing> {
  if (text.trim() === "") throw new InputError("the file is empty");
  if (/^\s*BEGIN:VCALENDAR/i.test(text)) {
    return (await import("../calendar/read-calendar.ts")).readCalendar(text, options);
  }
  if (/^\s*(\{|\[\s*[{\]])/.test(text)) return readJson(text, options);
  if (/^\s*<[!?a-z]/i.test(text)) throw unknownFile("a web page or XML");
  try {
    return readSheet(gridOfText(text, options), options);
  } catch (error) {
    if (OPENFOOTBALL_TEXT.test(text.slice(0, 500)))
      throw new InputError(
        "this is the text form of openfootball. Take the same season as JSON, from its project football.json",
      );
    // The parser of JSON has the better message for such a file.
    if (error instanceof InputError && /\.json$/i.test(options.name ?? "")) return readJson(text, options);
    throw error;
  }
}

function readJson(text: string, options: FileOptions): Listing {
  checkJson(text);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    throw new InputError(`the file is not valid JSON: ${error instanceof Error ? error.message : ""}`);
  }
  const read = JSON_READERS.find(([isFormat]) => isFormat(json))?.[1];
  if (read !== undefined) return read(json, options);
  const items = Array.isArray(json) ? json : [json];
  if (items.length === 0) throw new InputError("the file is an empty list");
  const grid = gridOfObjects(items, options);
  if (grid !== undefined) return readSheet(grid, options);
  if (textAt(json, "message") !== "")
    throw new InputError(`this is a service's error: ${textAt(json, "message")}`);
  throw unknownFile(
    `JSON with the fields ${Object.keys(items[0] ?? {})
      .slice(0, 8)
      .join(", ")}`,
  );
}

function isOwnJson(json: unknown): boolean {
  return Array.isArray(valueAt(json, "fixtures")) || Array.isArray(valueAt(json, "0.participants"));
}

/** The body of `POST /api/fixtures`, or just its list. */
function readOwnJson(json: unknown): Listing {
  const fixtures = listAt(json, Array.isArray(json) ? "" : "fixtures");
  checkRows(fixtures.length);
  const matches = fixtures.map((fixture, at) => ({
    place: `/fixtures/${at}`,
    ref: textAt(fixture, "ref"),
    competition: textAt(fixture, "competition") || undefined,
    // Only football has a model.
    sport: readSport(textAt(fixture, "sport")) ?? (valueAt(fixture, "model") ? "football" : undefined),
    participants: listAt(fixture, "participants").map((name) => textAt(name, "")),
  }));
  return {
    format: "JSON for POST /api/fixtures",
    origin: "own",
    matches,
    fixtures,
    hasHalfTime: false,
    notes: [],
  };
}
