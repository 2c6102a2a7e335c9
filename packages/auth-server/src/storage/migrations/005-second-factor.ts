// Passkeys with their challenges, recovery codes, and which sessions were proved by one of them.
import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";
import type { SqlDatabase } from "../schema.ts";
import { addColumns, addIndex } from "./add-if-missing.ts";

export const DIALECTS = {
  sqlite: { id: "integer primary key autoincrement", reference: "integer", exact: "", end: "" },
  mysql: {
    id: "integer unsigned not null auto_increment primary key",
    reference: "integer unsigned",
    exact: "character set utf8mb4 collate utf8mb4_bin",
    end: "engine = InnoDB",
  },
} as const;

export function secondFactor(kind: SqlDatabase["kind"]): Migration {
  const { id, reference, exact, end } = DIALECTS[kind];
  const statements = [
    `create table if not exists passkeys (
       id ${id},
       user_id ${reference} not null,
       credential_id varchar(700) ${exact} not null unique,
       public_key text ${exact} not null,
       counter bigint not null,
       transports varchar(128) ${exact} not null,
       name varchar(64) ${exact} not null,
       created_at bigint not null,
       foreign key (user_id) references users (id)
     ) ${end}`,
    `create table if not exists recovery_codes (
       user_id ${reference} not null,
       code_hash varchar(64) ${exact} not null,
       primary key (user_id, code_hash),
       foreign key (user_id) references users (id)
     ) ${end}`,
    `create table if not exists passkey_challenges (
       challenge varchar(64) ${exact} not null primary key,
       user_id ${reference} not null,
       expires_at bigint not null,
       foreign key (user_id) references users (id)
     ) ${end}`,
  ];
  return {
    async up(db: Kysely<unknown>): Promise<void> {
      for (const statement of statements) await sql.raw(statement).execute(db);
      await addIndex(db, kind, "passkeys", "user_id");
      await addColumns(db, "refresh_families", { second_factor: "integer not null default 0" });
    },
  };
}
