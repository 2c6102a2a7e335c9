// Widens user ids to 64 bits in MySQL, because a new id is a time in milliseconds. SQLite's integers have that width.
import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";
import type { SqlDatabase } from "../schema.ts";

/** The columns with a foreign key to `users`, by table. */
const REFERENCES: Readonly<Record<string, readonly string[]>> = {
  refresh_families: ["user_id"],
  user_audit: ["user_id"],
  passkeys: ["user_id"],
  recovery_codes: ["user_id"],
  passkey_challenges: ["user_id"],
  program_keys: ["user_id", "created_by"],
};

/** MySQL changes no column that a foreign key uses. After a crash, the three steps run again from the first. */
export function wideUserIds(kind: SqlDatabase["kind"]): Migration {
  return {
    async up(db: Kysely<unknown>): Promise<void> {
      if (kind !== "mysql") return;
      const run = (statement: string) => sql.raw(statement).execute(db);
      const { rows } = await sql<{ holder: string; link: string }>`
        select table_name as holder, constraint_name as link from information_schema.key_column_usage
        where table_schema = database() and referenced_table_name = 'users'`.execute(db);
      for (const { holder, link } of rows) {
        if (!(holder in REFERENCES)) continue;
        await run(`alter table ${holder} drop foreign key \`${link}\``);
      }
      await run("alter table users modify id bigint unsigned not null auto_increment");
      for (const [table, columns] of Object.entries(REFERENCES)) {
        const changes = columns.map(
          (column) =>
            `modify ${column} bigint unsigned not null, add foreign key (${column}) references users (id)`,
        );
        if (table === "user_audit") changes.push("modify actor bigint unsigned");
        await run(`alter table ${table} ${changes.join(", ")}`);
      }
    },
  };
}
