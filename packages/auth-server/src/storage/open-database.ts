// Opens the configured database and migrates it.
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { makeFolder } from "@quorumbook/raft-store/platform";
import type { AuthConfig } from "../config.ts";
import { hasEnded } from "./ended/ended-file.ts";
import { onlyLoginsOnce } from "./ended/only-logins.ts";
import { isUnavailable, messageOf, StoreError } from "../errors.ts";
import { migrate } from "./migrate.ts";
import { explainRefusal } from "./mysql-errors.ts";
import type { SqlDatabase } from "./schema.ts";
import { openSqliteDatabase } from "./sqlite-database.ts";

/** Attempts to reach a database that is still starting, one second apart. */
const ATTEMPTS_MAX = 30;
const PAUSE_MS = 1_000;

/** @throws StoreError if it cannot be opened, or its tables cannot be brought up to date */
export async function openDatabase(
  { dataDir, databaseUrl }: Pick<AuthConfig, "dataDir" | "databaseUrl">,
  onWait: (error: StoreError) => void = () => undefined,
): Promise<SqlDatabase> {
  try {
    await makeFolder(dataDir);
  } catch (error) {
    throw new StoreError("STORE_FAILED", `${dataDir} cannot be made: ${messageOf(error)}`, { cause: error });
  }
  const database = await connectTo({ dataDir, databaseUrl });
  try {
    await onceAvailable(async () => {
      if (database.kind === "mysql") await (await loadMysql()).checkMysqlSettings(database);
      await migrate(database);
    }, onWait);
    return { ...database, queries: database.queries.withPlugin(onlyLoginsOnce(() => hasEnded(dataDir))) };
  } catch (error) {
    await database.close();
    throw database.kind === "mysql" ? explainRefusal(error) : error;
  }
}

/** Opens a connection, and leaves the tables as they are. */
export async function connectTo({
  dataDir,
  databaseUrl,
}: Pick<AuthConfig, "dataDir" | "databaseUrl">): Promise<SqlDatabase> {
  if (databaseUrl === undefined) return openSqliteDatabase(sqliteFileOf(dataDir));
  return (await loadMysql()).openMysqlDatabase(databaseUrl);
}

/** A book on SQLite does not load the driver. */
function loadMysql() {
  return import("./mysql-database.ts");
}

export function sqliteFileOf(dataDir: string): string {
  return join(dataDir, "accounts.sqlite");
}

/** Repeats a step of the start while the database is busy, or is starting itself. */
export async function onceAvailable<Result>(
  step: () => Promise<Result>,
  onWait?: (error: StoreError) => void,
): Promise<Result> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await step();
    } catch (error) {
      if (!isUnavailable(error) || attempt === ATTEMPTS_MAX) throw error;
      onWait?.(error);
      await pause(PAUSE_MS);
    }
  }
}
