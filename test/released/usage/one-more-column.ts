// People's files have columns that no sample has. Such a column must not change what a file does.

type Column = readonly [title: string, cellOf: (row: number) => string];

const OF_STATEMENTS: readonly Column[] = [
  ["Value date", (row) => `${13 + row} Aug 2027`],
  ["Kontostand", (row) => `${1200 + 31 * row}.50`],
  ["Nr", String],
  ["Booking date", (row) => `2027081${row}`],
  ["Last4", (row) => `${4242 + 97 * row}`],
  ["Timestamp", (row) => `${1_798_266_480 + 519 * row}`],
];
const OF_SHEETS: readonly Column[] = [
  ["Halbzeit", () => "2x45"],
  ["Venue", (row) => `Pitch ${row}`],
  ["Match", String],
  ["Attendance", (row) => `${120 * row}`],
  ["Updated", (row) => `${row} Aug 2026`],
];

/** Returns a function that adds a column to each table that it gets, and takes the kinds of column in turn. */
export function columnAdder(): (name: string, content: string | Uint8Array) => string | Uint8Array {
  let tables = 0;
  return (name, content) => {
    if (!/\.(csv|txt)$/.test(name)) return content;
    const encoding = typeof content === "string" ? "utf8" : content[0] === 0xff ? "utf16le" : "latin1";
    const text = Buffer.from(content).toString(encoding);
    const separator = /[,;\t]/.exec(text)?.[0] ?? ",";
    const columns = name.startsWith("statement") ? OF_STATEMENTS : OF_SHEETS;
    const [title, cellOf] = columns[tables++ % columns.length] as Column;
    let row = 0;
    const widened = text.replaceAll(/.+/g, (line) => {
      const isAboveHeader = row === 0 && line.endsWith(separator);
      return line + separator + (isAboveHeader ? "" : row++ === 0 ? title : cellOf(row - 1));
    });
    return Buffer.from(widened, encoding);
  };
}
