// The language of a user's mails. English needs no row, so release 0.3.0 can restore a copy of accounts that has none.
import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";
import type { SqlDatabase } from "../schema.ts";
import { DIALECTS } from "./005-second-factor.ts";

export function mailLanguages(kind: SqlDatabase["kind"]): Migration {
  const { exact, end } = DIALECTS[kind];
  const statement = `create table if not exists mail_languages (
    user_id ${kind === "mysql" ? "bigint unsigned" : "integer"} not null primary key,
    language varchar(16) ${exact} not null,
    foreign key (user_id) references users (id)
  ) ${end}`;
  return {
    async up(db: Kysely<unknown>): Promise<void> {
      await sql.raw(statement).execute(db);
    },
  };
}
