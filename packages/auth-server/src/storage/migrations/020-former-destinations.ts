// The destinations that customers have replaced, each with the time in which it held.
import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";
import type { SqlDatabase } from "../schema.ts";
import { DIALECTS } from "./005-second-factor.ts";

export function formerDestinations(kind: SqlDatabase["kind"]): Migration {
  const { exact, end } = DIALECTS[kind];
  const wide = kind === "mysql" ? "bigint unsigned" : "integer";
  const statement = `create table if not exists former_destinations (
    user_id ${wide} not null,
    content varchar(200) ${exact} not null,
    changed_at ${wide} not null,
    replaced_at ${wide} not null,
    primary key (user_id, changed_at),
    foreign key (user_id) references users (id)
  ) ${end}`;
  return {
    async up(db: Kysely<unknown>): Promise<void> {
      await sql.raw(statement).execute(db);
    },
  };
}
