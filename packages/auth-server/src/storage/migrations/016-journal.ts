// The journal, from which the continuous backup learns which rows have changed.
import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";
import type { SqlDatabase } from "../schema.ts";
import { DIALECTS } from "./005-second-factor.ts";
import { addIndex } from "./add-if-missing.ts";

export function journal(kind: SqlDatabase["kind"]): Migration {
  const { id, exact, end } = DIALECTS[kind];
  const statements = [
    `create table if not exists journal_entries (
       id ${kind === "mysql" ? "bigint unsigned not null auto_increment primary key" : id},
       batch bigint not null,
       table_name varchar(64) ${exact} not null,
       row_key varchar(255) ${exact} not null
     ) ${end}`,
    `create table if not exists journal_batches (
       id bigint not null primary key,
       previous bigint not null unique
     ) ${end}`,
  ];
  return {
    async up(db: Kysely<unknown>): Promise<void> {
      for (const statement of statements) await sql.raw(statement).execute(db);
      await addIndex(db, kind, "journal_entries", "batch");
    },
  };
}
