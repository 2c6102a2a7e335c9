// The options of `postgresStorage`, and their checks.

import { isRecord, wrong } from "../kernel/base/arguments.ts";

import * as read from "../bookmaker/readers.ts";

/** The second argument of `postgresStorage`. */
export interface PostgresStorageOptions {
  /**
   * The schema of the book's table, which is created if it is missing. Without it, a book that would land in `public` begins in
   * `quorumbook`, where your migration tools leave it alone, and an existing book is found in either.
   */
  readonly schema?: string | undefined;
  /** The book's table, such as `"league_book"` or `"betting.book"`. Each table has its own lock. The default is `"book"`. */
  readonly table?: string | undefined;
  /** Refuses to begin a book, even in a database without any trace of one. Set it in production. */
  readonly mustExist?: boolean | undefined;
  /** Keeps the customers' money in a table of your app. It begins with a new book, and every instance needs it. */
  readonly wallet?: WalletTable | undefined;
}

/** Where your app keeps its users' coins. */
export interface WalletTable {
  /** A table or a view, such as `"users"` or `"shop.users"`. It is looked up once, when the storage opens. */
  readonly table: string;
  /** The column that identifies a customer. */
  readonly id: string;
  /** The column of their coins, which is an integer or numeric. */
  readonly coins: string;
}

export interface TableOptions {
  readonly schema: string | undefined;
  readonly table: string;
  /** `table` or `schema.table` */
  readonly path: string;
  readonly mustExist: boolean;
  readonly wallet: WalletTable | undefined;
}

/** PostgreSQL cuts a name after 63 bytes, and folds capitals unless they are quoted. Either could make two names one table. */
const NAME = /^[a-z_][a-z\d_]{0,62}$/;
const WANTED = "a name of up to 63 lower-case letters, digits and underscores";

/** The names of the wallet's tables are up to seven characters longer. */
const WALLET_TABLE_MAX = 56;

/** @throws TypeError */
export function readOptions(options: unknown): TableOptions {
  const given = read.object({
    schema: read.optional(readSchema),
    table: readTable,
    mustExist: read.flag,
    wallet: read.optional(readWallet),
  })(options, "postgresStorage: options");
  const { schema, table } = given;
  if (schema !== undefined && table.includes("."))
    throw wrong("postgresStorage: options.table", 'a name without a dot if you give "schema" too', table);
  if (given.wallet !== undefined && table.split(".").at(-1)!.length > WALLET_TABLE_MAX)
    throw wrong(
      "postgresStorage: options.table",
      `a name of up to ${WALLET_TABLE_MAX} characters if you give "wallet" too`,
      table,
    );
  return { ...given, path: schema === undefined ? table : `${schema}.${table}` };
}

function readWallet(value: unknown, name: string): WalletTable {
  if (isRecord(value) && ("take" in value || "add" in value))
    throw new TypeError(
      `${name} takes no statements. Name your table and its columns instead: { table: "users", id: "id", coins: "coins" }.`,
    );
  return read.object({ table: read.text, id: read.text, coins: read.text })(value, name);
}

function readSchema(value: unknown, name: string): string {
  if (typeof value === "string" && NAME.test(value)) return value;
  throw wrong(name, `${WANTED}, such as "quorumbook"`, value);
}

function readTable(value: unknown = "book", name: string): string {
  const parts = typeof value === "string" ? value.split(".") : [""];
  if (parts.length <= 2 && parts.every((part) => NAME.test(part))) return value as string;
  throw wrong(name, `${WANTED}, such as "league_book" or "betting.book"`, value);
}
