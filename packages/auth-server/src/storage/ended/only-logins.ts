// Every statement of the server and of its commands passes here. So no route, job or table that is added later can change
// the accounts of an ended site. People can still sign in there, to read what it has.
import {
  ColumnNode,
  type ColumnUpdateNode,
  DeleteQueryNode,
  InsertQueryNode,
  type KyselyPlugin,
  type OperationNode,
  RawNode,
  ReferenceNode,
  type RootOperationNode,
  SelectQueryNode,
  TableNode,
  UpdateQueryNode,
} from "kysely";
import { SiteEndedError } from "./site-ended-error.ts";

/** A login needs these tables, and the backup needs its journal. */
const OPEN_TABLES: ReadonlySet<string> = new Set([
  "refresh_families",
  "refresh_tokens",
  "passkey_challenges",
  "tickets",
  "shared_secrets",
  "user_audit",
  "journal_entries",
  "journal_batches",
]);
const COUNTERS: ReadonlySet<string> = new Set([
  "passkeys.counter",
  "program_keys.uses",
  "program_keys.used_at",
]);
/** A recovery code must be used up by its login. */
const USED_UP = "recovery_codes";
const READING = /^\s*(?:select|set|show|begin|pragma)\b/i;

export function onlyLoginsOnce(hasEnded: () => boolean): KyselyPlugin {
  return {
    transformQuery({ node }) {
      if (!isHarmless(node) && hasEnded()) throw new SiteEndedError();
      return node;
    },
    transformResult: ({ result }) => Promise.resolve(result),
  };
}

function isHarmless(node: RootOperationNode): boolean {
  if (SelectQueryNode.is(node)) return true;
  if (RawNode.is(node)) return READING.test(node.sqlFragments[0] ?? "");
  if (InsertQueryNode.is(node)) return OPEN_TABLES.has(tableOf(node.into));
  if (DeleteQueryNode.is(node))
    return node.from.froms.map(tableOf).every((table) => OPEN_TABLES.has(table) || table === USED_UP);
  if (!UpdateQueryNode.is(node) || node.joins !== undefined) return false;
  const table = tableOf(node.table);
  return OPEN_TABLES.has(table) || (node.updates ?? []).every((update) => keepsAccount(table, update));
}

/** A column that is set to itself only locks its row. */
function keepsAccount(table: string, { column, value }: ColumnUpdateNode): boolean {
  const name = columnOf(column);
  return name !== undefined && (COUNTERS.has(`${table}.${name}`) || columnOf(value) === name);
}

function tableOf(node: OperationNode | undefined): string {
  return node !== undefined && TableNode.is(node) ? node.table.identifier.name : "";
}

function columnOf(node: OperationNode): string | undefined {
  const column = ReferenceNode.is(node) ? node.column : node;
  return ColumnNode.is(column) ? column.column.name : undefined;
}
