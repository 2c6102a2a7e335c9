/** Lines of left-aligned columns, two spaces apart. */
export function table(rows: readonly (readonly string[])[]): string {
  const widths: number[] = [];
  for (const row of rows) {
    for (const [at, cell] of row.entries()) widths[at] = Math.max(widths[at] ?? 0, cell.length);
  }
  const line = (row: readonly string[]) =>
    row
      .map((cell, at) => cell.padEnd(widths[at] ?? 0))
      .join("  ")
      .trimEnd();
  return rows.map(line).join("\n");
}

/** At a terminal, the columns that do not fit continue in a second table, which repeats the first column. */
export function fittedTable(
  rows: readonly (readonly string[])[],
  width = process.stdout.columns || Infinity,
): string {
  const all = rows[0]?.length ?? 0;
  const firstColumns = (count: number): string => table(rows.map((row) => row.slice(0, count)));
  let count = all;
  while (
    count > 2 &&
    firstColumns(count)
      .split("\n")
      .some((line) => line.length > width)
  )
    count--;
  if (count === all) return table(rows);
  return `${firstColumns(count)}\n\n${fittedTable(
    rows.map((row) => row.toSpliced(1, count - 1)),
    width,
  )}`;
}
