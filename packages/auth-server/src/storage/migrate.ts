// Migrates the tables, forward only. A release refuses to start if kysely_migration has a step that it does not know.
// So steps that earlier releases can live with are recorded in a second table, and an upgrade can go back.
import { sql } from "kysely";
import { type Migration, Migrator, type MigratorProps } from "kysely/migration";
import { messageOf, StoreError } from "../errors.ts";
import { acceptLoss } from "./accepted-loss.ts";
import { addTurnTable } from "./galera/turn.ts";
import { guarded } from "./guard.ts";
import { accounts } from "./migrations/001-accounts.ts";
import { auditByTime } from "./migrations/002-audit-by-time.ts";
import { sessions } from "./migrations/003-sessions.ts";
import { auditOrigin } from "./migrations/004-audit-origin.ts";
import { secondFactor } from "./migrations/005-second-factor.ts";
import { programKeys } from "./migrations/006-program-keys.ts";
import { wideUserIds } from "./migrations/007-wide-user-ids.ts";
import { waysIn } from "./migrations/008-ways-in.ts";
import { longPasskeys } from "./migrations/009-long-passkeys.ts";
import { shownNames } from "./migrations/010-shown-names.ts";
import { news } from "./migrations/011-news.ts";
import { sharedSecrets } from "./migrations/012-shared-secrets.ts";
import { notes } from "./migrations/014-notes.ts";
import { personMarks } from "./migrations/015-person-marks.ts";
import { journal } from "./migrations/016-journal.ts";
import { mailLanguages } from "./migrations/017-mail-languages.ts";
import { renewalIds } from "./migrations/018-renewal-ids.ts";
import { destinations } from "./migrations/019-destinations.ts";
import { formerDestinations } from "./migrations/020-former-destinations.ts";
import type { SqlDatabase } from "./schema.ts";

const ADDITIONS = "added_migration";
/** A database without this step was last used by a release that did not compare its accounts with the book. */
const FIRST_COMPARED = "010-shown-names";

/** The steps in kysely_migration. Released ones never change, and a new one ends the way back. */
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

/** Steps that leave the tables usable for earlier releases: they add or widen, and every new column may be null. */
function additionsOf(kind: SqlDatabase["kind"]): Record<string, Migration> {
  return {
    "007-wide-user-ids": wideUserIds(kind),
    "008-ways-in": waysIn(kind),
    "009-long-passkeys": longPasskeys(),
    "010-shown-names": shownNames(kind),
    "011-news": news(kind),
    "012-shared-secrets": sharedSecrets(kind),
    "014-notes": notes(kind),
    "015-person-marks": personMarks(kind),
    "016-journal": journal(kind),
    "017-mail-languages": mailLanguages(kind),
    "018-renewal-ids": renewalIds(),
    "019-destinations": destinations(kind),
    "020-former-destinations": formerDestinations(kind),
  };
}

/**
 * Several processes may do this at once: MySQL takes a lock, and if there is none (SQLite) each step may be
 * repeated, so the loser of the race finds its work done.
 *
 * @throws StoreError STORE_FAILED if a step fails, or if a later release has changed the tables for good
 */
export async function migrate(database: SqlDatabase): Promise<void> {
  const work = async (): Promise<void> => {
    await runSteps(database);
    if (database.isGalera?.() === true) await addTurnTable(database.queries);
  };
  await guarded(database, () => database.servers?.exclusively(work) ?? work());
}

async function runSteps(database: SqlDatabase): Promise<void> {
  const { queries: db, kind } = database;
  await run(database, { db, provider: { getMigrations: async () => migrationsOf(kind) } });
  const recorded = await guarded(database, () => recordedAdditions(database));
  const wasNeverCompared = !(FIRST_COMPARED in recorded) && (await hasUsers(database));
  const additions = { ...recorded, ...additionsOf(kind) };
  await run(database, {
    db,
    migrationTableName: ADDITIONS,
    provider: { getMigrations: async () => additions },
  });
  // Its book may have outlived earlier accounts, and an upgrade must not keep a running book from starting.
  if (wasNeverCompared) await guarded(database, () => acceptLoss(db));
}

async function hasUsers(database: SqlDatabase): Promise<boolean> {
  const first = database.queries.selectFrom("users").select("id").limit(1);
  return (await guarded(database, () => first.execute())).length > 0;
}

/** The additions of a later release count as known steps, so that this release still starts after them. */
async function recordedAdditions({ queries }: SqlDatabase): Promise<Record<string, Migration>> {
  if (!(await queries.introspection.getTables()).some(({ name }) => name === ADDITIONS)) return {};
  const { rows } = await sql<{ name: string }>`select name from ${sql.table(ADDITIONS)}`.execute(queries);
  return Object.fromEntries(rows.map(({ name }) => [name, { up: () => Promise.resolve() }]));
}

async function run(database: SqlDatabase, steps: MigratorProps): Promise<void> {
  const { error } = await new Migrator(steps).migrateToLatest();
  if (error === undefined) return;
  if (database.isUniqueViolation(error)) return await run(database, steps);
  throw (
    database.toStoreError(error) ??
    new StoreError("STORE_FAILED", `the tables cannot be brought up to date: ${messageOf(error)}`, {
      cause: error,
    })
  );
}
