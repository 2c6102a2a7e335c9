// Reads from a statement which rows of the backup it changes.
import {
  ColumnNode,
  DeleteQueryNode,
  InsertQueryNode,
  type OperationNode,
  PrimitiveValueListNode,
  ReferenceNode,
  type CompiledQuery,
  SelectionNode,
  SelectQueryNode,
  TableNode,
  UpdateQueryNode,
  ValueNode,
  ValuesNode,
  type WhereNode,
} from "kysely";
import { COUNTERS, keyColumnOf } from "./copied-tables.ts";

export type Write =
  /** Without keys, the database counts the key of the one new row. */
  | { readonly kind: "insert"; readonly table: string; readonly keys: readonly unknown[] | undefined }
  /** An update or a deletion. The query finds the keys of its rows. */
  | { readonly kind: "change"; readonly table: string; readonly rows: SelectQueryNode }
  | { readonly kind: "unknown" };

const UNKNOWN: Write = { kind: "unknown" };
const WRITING = /^\s*(?:insert|update|delete|replace|truncate|with)\b/i;

/** Undefined if the statement leaves the backup as it is. */
export function writeOf({ query, sql }: CompiledQuery): Write | undefined {
  if (SelectQueryNode.is(query)) return undefined;
  if (InsertQueryNode.is(query) && isTable(query.into)) return ofInsert(query, nameOf(query.into));
  if (UpdateQueryNode.is(query) && isTable(query.table) && !query.joins && !query.from)
    return ofUpdate(query, query.table);
  if (DeleteQueryNode.is(query) && isTable(query.from.froms[0]) && !query.joins && !query.using)
    return ofChange(query.from.froms[0], query.where);
  return WRITING.test(sql) && sql.split(/\W+/).some(keyColumnOf) ? UNKNOWN : undefined;
}

/** A replacement counts under its own key only. So it must not displace a row by another unique column. */
function ofInsert({ columns = [], values }: InsertQueryNode, table: string): Write | undefined {
  const key = keyColumnOf(table);
  if (key === undefined) return undefined;
  if (values === undefined || !ValuesNode.is(values)) return UNKNOWN;
  const place = columns.findIndex(({ column }) => column.name === key);
  if (place === -1) return values.values.length === 1 ? { kind: "insert", table, keys: undefined } : UNKNOWN;
  const keys = values.values.map((row) => {
    if (PrimitiveValueListNode.is(row)) return row.values[place];
    const value = row.values[place];
    return value !== undefined && ValueNode.is(value) ? value.value : undefined;
  });
  return keys.includes(undefined) ? UNKNOWN : { kind: "insert", table, keys };
}

function ofUpdate({ updates = [], where }: UpdateQueryNode, table: TableNode): Write | undefined {
  const columns = updates.map(({ column }) => {
    const named = ReferenceNode.is(column) ? column.column : column;
    return ColumnNode.is(named) ? named.column.name : "";
  });
  if (columns.every((column) => COUNTERS[nameOf(table)]?.includes(column) === true)) return undefined;
  const movesRows = columns.some((column) => column === "" || column === keyColumnOf(nameOf(table)));
  const change = ofChange(table, where);
  return change && movesRows ? UNKNOWN : change;
}

function ofChange(table: TableNode, where: WhereNode | undefined): Write | undefined {
  const key = keyColumnOf(nameOf(table));
  if (key === undefined) return undefined;
  const selections = [SelectionNode.create(ReferenceNode.create(ColumnNode.create(key)))];
  const rows = { ...SelectQueryNode.createFrom([table]), selections, ...(where && { where }) };
  return { kind: "change", table: nameOf(table), rows };
}

function isTable(node: OperationNode | undefined): node is TableNode {
  return node !== undefined && TableNode.is(node);
}

function nameOf({ table }: TableNode): string {
  return table.identifier.name;
}
