// What each column of a sheet holds: by what a person has said, else by its title and its cells.
import { columnNames, placeAnswers, placeOfColumn, someOf, titleKey } from "@quorumbook/server-kit/text";
import { type FileForm, type FormOptions, UnclearForm } from "../file-form.ts";
import { refOfId } from "../text/names.ts";
import { readOdds } from "../text/odds.ts";
import { COLUMN_MEANINGS, keyOfMeaning, namesMatches, placeColumns, PRICE_COLUMNS } from "./columns.ts";
import type { Grid } from "./grid.ts";
import { keysByCells } from "./keys-by-cells.ts";
import { type Rivals, rivalsIn } from "./rival-columns.ts";
import type { Layout, Row } from "./sheet-rows.ts";

const DATE = /^\d{1,4}[-/.]\d\d?[-/.]\d/;
const ROWS_SAMPLED = 50;
const COLUMNS_SHOWN = 200;

/** Whether a row with these cells is the header of a sheet of matches. */
export function isHeader(cells: readonly string[], options: FormOptions): boolean {
  const said = saidOf(cells, options);
  return (
    namesMatches(keysOf(cells, said)) && (said.size === 0 || !(hasDate(cells) || isAboveHeader(cells, said)))
  );
}

/** An answer such as `#3=home` fits any row, even one that only has captions for groups of later columns. */
function isAboveHeader(cells: readonly string[], said: ReadonlyMap<number, string>): boolean {
  return (
    cells.findIndex(Boolean) > Math.max(...said.keys()) + 1 && placeColumns(cells.map(titleKey)).size === 0
  );
}

/** A row with a date is a match, and no header. */
export function hasDate(cells: readonly string[]): boolean {
  return cells.some((cell) => DATE.test(cell));
}

/** @throws InputError if the header or the answers contradict themselves */
export function layoutOf(
  grid: Grid,
  options: FormOptions,
): { layout: Layout; form: FileForm; resultQuestion: UnclearForm | undefined } {
  const { header, headerRow, rows, separator } = grid;
  placeAnswers(header, options.columns ?? {}, COLUMN_MEANINGS);
  const said = saidOf(header, options);
  const keys = keysByCells(
    withoutNumericSides(keysOf(header, said), said, rows.slice(0, ROWS_SAMPLED)),
    said,
    rows,
  );
  const places = placeColumns(keys);
  const priced = PRICE_COLUMNS.map(({ type, line, choices }) => ({
    type,
    line,
    linePlace: typeof line === "string" ? keys.indexOf(line) : -1,
    choices: choices
      .map((titles) => titles.map((title) => keys.indexOf(title)))
      .filter((all) => !all.includes(-1)),
  }));
  const hasDraw = priced.some(({ type, choices }) => type === "1x2" && choices.length > 0);
  // A box score numbers its periods 1, 2, 3.
  const prices = priced.filter(({ type }) => type !== "winner" || !(hasDraw || keys.includes("3")));
  const meanings = new Map<number, string>([...places].map(([column, place]) => [place, column]));
  for (const { type, linePlace, choices } of prices) {
    const outcomes =
      { "1x2": ["1", "X", "2"], winner: ["1", "2"], total: ["over 2.5", "under 2.5"] }[type] ?? [];
    for (const all of choices) all.forEach((place, at) => meanings.set(place, outcomes[at] ?? "odds"));
    if (choices.length > 0 && linePlace >= 0) meanings.set(linePlace, "line");
  }
  const unread = [...header.keys()].filter((place) => !meanings.has(place) && said.get(place) !== "ignore");
  const layout = { header, keys, places, prices, unread, separator };
  const rivals = rivalsIn(layout, said, rows);
  for (const place of rivals.flatMap((two) => two.places)) meanings.delete(place);
  const names = columnNames(header);
  const form = {
    key: formKey(header),
    columns: Object.fromEntries([...said].map(([place, meaning]) => [names[place] ?? "", meaning])),
    header: names.slice(0, COLUMNS_SHOWN).map((name, place) => ({
      name,
      example: rows.slice(0, ROWS_SAMPLED).find(({ cells }) => cells[place])?.cells[place] ?? "",
      meaning: said.get(place) ?? meanings.get(place),
    })),
  };
  if (!namesMatches(keys)) throw withoutSides(header, form);
  const twice = [...places.values()].find((place) => keys.lastIndexOf(keys[place] ?? "") !== place);
  if (twice !== undefined)
    throw new UnclearForm(
      `row ${headerRow}, column ${header[twice]}: the header names this column twice`,
      form,
    );
  if (rivals.some(({ about }) => about === "start")) throw withTwoReadings(rivals, form);
  return { layout, form, resultQuestion: rivals.length > 0 ? withTwoReadings(rivals, form) : undefined };
}

function withTwoReadings(rivals: readonly Rivals[], form: FileForm): UnclearForm {
  return new UnclearForm(
    `the sheet can be read in two ways: ${rivals.map(({ words }) => words).join("; ")}`,
    form,
  );
}

export function withoutSides(header: readonly string[], form: FileForm): UnclearForm {
  const reason = `this is a table whose columns (${someOf(header, 8, 30)}) are not understood: none is known as the home side and the visitors`;
  return new UnclearForm(reason, form);
}

function formKey(header: readonly string[]): string {
  return refOfId(`sheet ${header.map(titleKey).filter(Boolean).join()}`);
}

function meaningOf(word: string): string | undefined {
  return COLUMN_MEANINGS.find((meaning) => titleKey(meaning) === titleKey(word));
}

/** The meanings that a person has given, by place. A new answer takes its meaning from the column that had it. */
function saidOf(header: readonly string[], { columns, knownForms = [] }: FormOptions): Map<number, string> {
  const key = knownForms.length > 0 ? formKey(header) : "";
  const earlier = knownForms.find((form) => form.key === key)?.columns;
  const said = new Map<number, string>();
  for (const [name, word] of [...Object.entries(earlier ?? {}), ...Object.entries(columns ?? {})]) {
    const [place, meaning] = [placeOfColumn(header, name), meaningOf(word)];
    if (place < 0 || meaning === undefined) continue;
    for (const [other, its] of said) if (its === meaning && meaning !== "ignore") said.delete(other);
    said.set(place, meaning);
  }
  return said;
}

function keysOf(header: readonly string[], said: ReadonlyMap<number, string>): string[] {
  // A spreadsheet formats the titles 1 and 2 like the odds below them.
  const titles = header.map((title) => titleKey(title.replace(/^([12])[.,]0+$/, "$1")));
  // Old seasons of football-data.co.uk call the teams HT and AT. Elsewhere, HT is the half-time score.
  const isShort = titles.includes("ht") && titles.includes("at") && !placeColumns(titles).has("home");
  const taken = new Set([...said.values()].map(keyOfMeaning));
  return titles.map((title, place) => {
    const meaning = said.get(place);
    if (meaning !== undefined) return keyOfMeaning(meaning);
    if (isShort && (title === "ht" || title === "at")) return title === "ht" ? "hometeam" : "awayteam";
    return taken.has(title) ? "" : title;
  });
}

/** Next to `Home Team` and `Away Team`, numbers under `Home` and `Away` are odds or goals. Only `Draw` tells which. */
function withoutNumericSides(
  keys: string[],
  said: ReadonlyMap<number, string>,
  rows: readonly Row[],
): string[] {
  const sides = [keys.indexOf("home"), keys.indexOf("away")];
  const isNumeric = (place: number) =>
    place >= 0 &&
    !said.has(place) &&
    rows.filter(({ cells }) => !cells[place] || readOdds(cells[place]) !== undefined).length * 2 >
      rows.length;
  if (!sides.every(isNumeric)) return keys;
  const arePrices = keys.includes("draw") && !keys.includes("1") && !keys.includes("2");
  const outcomes = new Map(
    arePrices
      ? [
          ["home", "homewin"],
          ["away", "awaywin"],
        ]
      : [],
  );
  const others = keys.map((key, place) => (sides.includes(place) ? (outcomes.get(key) ?? "") : key));
  const places = placeColumns(others);
  return places.has("home") && places.has("away") ? others : keys;
}
