import "../../styles/records.css";
import type { ComponentChildren } from "preact";

export interface Column<Row> {
  readonly name: string;
  readonly cell: (row: Row) => ComponentChildren;
  /** A `title` names its row. On a phone it takes a whole line, as `wide` and `actions` do. */
  readonly kind?: "title" | "number" | "wide" | "actions";
  /** Makes the column's head a button. It has an order while the rows are sorted by it. */
  readonly sorting?: { readonly order: "ascending" | "descending" | undefined; readonly onPress: () => void };
}

export interface TableProps<Row> {
  readonly columns: readonly Column<Row>[];
  readonly keyOf: (row: Row) => string | number;
  readonly testId: string;
  /** Its columns fit a phone, so it stays a table there. */
  readonly isNarrow?: boolean;
}

/** A table whose rows become cards on a phone. */
export function Table<Row>({
  columns,
  rows,
  keyOf,
  testId,
  isNarrow,
}: TableProps<Row> & { rows: readonly Row[] }) {
  return (
    <table class={isNarrow ? "plain records compact" : "plain records stacked"} data-testid={testId}>
      <thead>
        <tr>
          {columns.map(({ name, kind, sorting }) => (
            <th key={name} scope="col" class={kind} aria-sort={sorting?.order}>
              {sorting ? (
                <button type="button" onClick={sorting.onPress}>
                  {name}
                </button>
              ) : (
                <span class={kind === "actions" ? "visually-hidden" : undefined}>{name}</span>
              )}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={keyOf(row)}>
            {columns.map(({ name, kind, cell }) =>
              kind === "title" ? (
                <th key={name} scope="row">
                  {cell(row)}
                </th>
              ) : (
                <td key={name} class={kind} data-name={kind === "actions" ? undefined : name}>
                  {cell(row)}
                </td>
              ),
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
