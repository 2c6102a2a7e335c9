// Migrates the tables, forward only, and records each step in kysely_migration.
import { type Migration, Migrator } from "kysely/migration";
import { messageOf, StoreError } from "../errors.ts";
import { accounts } from "./migrations/001-accounts.ts";
import { auditByTime } from "./migrations/002-audit-by-time.ts";
import { sessions } from "./migrations/003-sessions.ts";
import { auditOrigin } from "./migrations/004-audit-origin.ts";
import { secondFactor } from "./migrations/005-second-factor.ts";
import { programKeys } from "./migrations/006-program-keys.ts";
import type { SqlDatabase } from "./schema.ts";

/** All migrations by their recorded names. Released ones never change. */
export function migrationsOf(kind: SqlDatabase["kind"]): Record<string, Migration> {
  return {
    "001-accounts": accounts(kind),
    "002-audit-by-time": auditByTime(kind),
    "003-sessions": sessions(kind),
    "004-audit-origin": auditOrigin(kind),
    "005-second-factor": secondFactor(kind),
    "006-program-keys": programKeys(kind),
  };
}

/**
 * Several processes may do this at once: MySQL takes a lock, and if there is none (SQLite) each step may be
 * repeated, so the loser of the race finds its work done.
 *
 * @throws StoreError STORE_FAILED if a step fails, or if the tables are newer than this program
 */
export async function migrate(database: SqlDatabase): Promise<void> {
  const migrator = new Migrator({
    db: database.queries,
    provider: { getMigrations: async () => migrationsOf(database.kind) },
  });
  const { error } = await migrator.migrateToLatest();
  if (error === undefined) return;
  if (database.isUniqueViolation(error)) return await migrate(database);
  throw (
    database.toStoreError(error) ??
    new StoreError("STORE_FAILED", `the tables cannot be brought up to date: ${messageOf(error)}`, {
      cause: error,
    })
  );
}
