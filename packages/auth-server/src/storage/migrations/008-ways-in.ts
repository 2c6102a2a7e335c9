// Mail addresses, staff roles, tickets, invitations, sign-ins from elsewhere and the site's settings.
import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";
import type { SqlDatabase } from "../schema.ts";
import { DIALECTS } from "./005-second-factor.ts";
import { addColumns, addIndex } from "./add-if-missing.ts";

export function waysIn(kind: SqlDatabase["kind"]): Migration {
  const { id, exact, end } = DIALECTS[kind];
  const reference = kind === "mysql" ? "bigint unsigned" : "integer";
  const statements = [
    `create table if not exists tickets (
       token_hash varchar(64) ${exact} not null primary key,
       purpose varchar(16) ${exact} not null,
       user_id ${reference},
       content text ${exact} not null,
       expires_at bigint not null
     ) ${end}`,
    `create table if not exists invitations (
       id ${id},
       code_hash varchar(64) ${exact} not null unique,
       uses integer not null,
       uses_left integer not null,
       created_at bigint not null,
       expires_at bigint not null
     ) ${end}`,
    `create table if not exists identities (
       identity_hash varchar(64) ${exact} not null primary key,
       user_id ${reference} not null,
       foreign key (user_id) references users (id)
     ) ${end}`,
    `create table if not exists site (
       field varchar(32) ${exact} not null primary key,
       content mediumtext ${exact} not null
     ) ${end}`,
  ];
  return {
    async up(db: Kysely<unknown>): Promise<void> {
      for (const statement of statements) await sql.raw(statement).execute(db);
      await addColumns(db, "users", { staff_role: `varchar(16) ${exact}`, email: `varchar(254) ${exact}` });
      await addIndex(db, kind, "users", "email");
      await addIndex(db, kind, "tickets", "user_id");
      await addIndex(db, kind, "tickets", "expires_at");
      await addIndex(db, kind, "identities", "user_id");
    },
  };
}
