// Adds start, last use, device, address and a fixed end to sessions.
import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";
import type { SqlDatabase } from "../schema.ts";
import { addColumns, addIndex } from "./add-if-missing.ts";

/** How long a refresh token lived when sessions had no other end. */
const TOKEN_LIFE_MS = 30 * 24 * 3_600_000;

export function sessions(kind: SqlDatabase["kind"]): Migration {
  const exact = kind === "mysql" ? "character set utf8mb4 collate utf8mb4_bin" : "";
  return {
    async up(db: Kysely<unknown>): Promise<void> {
      await addColumns(db, "refresh_families", {
        started_at: "bigint not null default 0",
        used_at: "bigint not null default 0",
        ends_at: "bigint not null default 0",
        device: `varchar(64) ${exact} not null default ''`,
        address: `varchar(64) ${exact} not null default ''`,
      });
      // Older sessions record only their last use, in their newest token.
      await sql`update refresh_families
        set started_at = expires_at - ${sql.lit(TOKEN_LIFE_MS)}, used_at = expires_at - ${sql.lit(TOKEN_LIFE_MS)}, ends_at = expires_at
        where ends_at = 0`.execute(db);
      await addIndex(db, kind, "refresh_families", "revoked_at");
    },
  };
}
