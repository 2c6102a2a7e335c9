// The rows of one match in a sheet, and the kinds of cell that they have.
import { type GridRow, InputError } from "@quorumbook/server-kit/text";
import type { Fault } from "../match.ts";
import type { Column } from "./columns.ts";

export interface Row extends GridRow {
  /** What was wrong with the row before its cells were read. */
  readonly fault?: Fault | undefined;
}

export interface PricePlaces {
  readonly type: string;
  readonly line: number | string | undefined;
  readonly linePlace: number;
  readonly choices: readonly (readonly number[])[];
}

export interface Layout {
  readonly header: readonly string[];
  readonly keys: readonly string[];
  readonly places: ReadonlyMap<Column, number>;
  /** The markets of `PRICE_COLUMNS`, with the places of those choices that the sheet has. */
  readonly prices: readonly PricePlaces[];
  /** The places of columns that are neither understood nor ignored on purpose. */
  readonly unread: readonly number[];
  readonly separator: string | undefined;
}

/** `read` gives undefined for text that is not as `expected`. */
export interface CellType<Value> {
  readonly expected: string;
  read(text: string): Value | undefined;
}

/** Letter case and blanks do not count, so `1X2` and `Draw no bet` are found. */
export function oneOf<const Word extends string>(words: readonly Word[]): CellType<Word> {
  return {
    expected: words.join(" or "),
    read: (text) => words.find((word) => word.toLowerCase() === text.toLowerCase().replaceAll(" ", "")),
  };
}

export function cellOf({ places }: Layout, { cells }: Row, column: Column): string {
  return cells[places.get(column) ?? -1] ?? "";
}

/** After the first row of a match, its own cells may be empty. Those that are filled must agree. */
export class SheetRows {
  readonly layout: Layout;
  readonly rows: readonly Row[];
  readonly faults: Fault[];

  constructor(layout: Layout, rows: readonly Row[], faults: Fault[] = []) {
    this.layout = layout;
    this.rows = rows;
    this.faults = faults;
  }

  get place(): string {
    return `row ${this.rows[0]?.number}`;
  }

  /** The first text in the column. */
  text(column: Column): string {
    return this.rows.map((row) => cellOf(this.layout, row, column)).find((text) => text !== "") ?? "";
  }

  /** @param column a known column, or the place of any @throws InputError */
  optional<Value>(column: Column | number, type: CellType<Value>): Value | undefined {
    const place = typeof column === "number" ? column : (this.layout.places.get(column) ?? -1);
    let first: { value: Value; text: string; row: number } | undefined;
    for (const { number: row, cells } of this.rows) {
      const text = cells[place] ?? "";
      if (text === "" || text === first?.text) continue;
      const value = type.read(text);
      const where = { row, column: this.layout.header[place] ?? "" };
      if (value === undefined) throw new InputError(`"${text.slice(0, 80)}" must be ${type.expected}`, where);
      first ??= { value, text, row };
      if (JSON.stringify(value) !== JSON.stringify(first.value)) {
        const other = `row ${first.row}, which is the same match and has "${first.text.slice(0, 80)}"`;
        throw new InputError(`"${text.slice(0, 80)}" differs from ${other}`, where);
      }
    }
    return first?.value;
  }

  /** @throws InputError */
  required<Value>(column: Column, type: CellType<Value>): Value {
    const value = this.optional(column, type);
    if (value !== undefined) return value;
    throw this.refusal(
      column,
      this.layout.places.has(column) ? "a value is required" : "the header lacks this column",
    );
  }

  refusal(column: Column, reason: string): InputError {
    const title = this.layout.header[this.layout.places.get(column) ?? -1] ?? column;
    return new InputError(reason, { row: this.rows[0]?.number ?? 0, column: title });
  }

  /** Runs a reader. What it refuses becomes a fault of the match, and the rest is still read. */
  attempt<Value>(about: Fault["about"], read: () => Value): Value | undefined {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      const row = error.row === undefined ? this.place : `row ${error.row}`;
      const place = error.column === undefined ? row : `${row}, column ${error.column}`;
      this.faults.push({ about, place, text: error.reason });
      return undefined;
    }
  }
}
