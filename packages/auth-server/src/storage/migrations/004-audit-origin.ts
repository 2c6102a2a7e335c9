// Adds device and address to audit entries, and an index for deleting old ones.
import type { Kysely } from "kysely";
import type { Migration } from "kysely/migration";
import type { SqlDatabase } from "../schema.ts";
import { addColumns, addIndex } from "./add-if-missing.ts";

export function auditOrigin(kind: SqlDatabase["kind"]): Migration {
  const exact = kind === "mysql" ? "character set utf8mb4 collate utf8mb4_bin" : "";
  return {
    async up(db: Kysely<unknown>): Promise<void> {
      await addColumns(db, "user_audit", {
        device: `varchar(64) ${exact}`,
        address: `varchar(64) ${exact}`,
      });
      await addIndex(db, kind, "user_audit", "action", "at");
    },
  };
}
