// An index for finding recent changes.
import type { Kysely } from "kysely";
import type { Migration } from "kysely/migration";
import type { SqlDatabase } from "../schema.ts";
import { addIndex } from "./add-if-missing.ts";

export function auditByTime(kind: SqlDatabase["kind"]): Migration {
  return {
    async up(db: Kysely<unknown>): Promise<void> {
      await addIndex(db, kind, "user_audit", "at");
    },
  };
}
