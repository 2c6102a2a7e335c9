/** A file or text that cannot be read. The message names the place and the cause, and is meant for its author. */
export class InputError extends Error {
  /** Counted from 1 as a spreadsheet does: titles, the header and empty rows count. */
  readonly row: number | undefined;
  readonly column: string | undefined;
  /** The message without the place. */
  readonly reason: string;

  constructor(reason: string, { row, column }: { readonly row?: number; readonly column?: string } = {}) {
    const place = column === undefined ? `row ${row}` : `row ${row}, column ${column}`;
    super(row === undefined ? reason : `${place}: ${reason}`);
    this.name = "InputError";
    this.row = row;
    this.column = column;
    this.reason = reason;
  }
}
