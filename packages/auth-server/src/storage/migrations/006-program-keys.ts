// Keys for programs.
import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";
import type { SqlDatabase } from "../schema.ts";
import { DIALECTS } from "./005-second-factor.ts";
import { addIndex } from "./add-if-missing.ts";

export function programKeys(kind: SqlDatabase["kind"]): Migration {
  const { id, reference, exact, end } = DIALECTS[kind];
  const statement = `create table if not exists program_keys (
       id ${id},
       key_hash varchar(64) ${exact} not null unique,
       name varchar(64) ${exact} not null,
       scope varchar(16) ${exact} not null,
       user_id ${reference} not null,
       created_by ${reference} not null,
       created_at bigint not null,
       expires_at bigint not null,
       ended_at bigint,
       uses bigint not null default 0,
       used_at bigint,
       foreign key (user_id) references users (id),
       foreign key (created_by) references users (id)
     ) ${end}`;
  return {
    async up(db: Kysely<unknown>): Promise<void> {
      await sql.raw(statement).execute(db);
      await addIndex(db, kind, "program_keys", "user_id");
      await addIndex(db, kind, "program_keys", "created_by");
    },
  };
}
