import { existsSync } from "node:fs";
import type { AuthConfig } from "../config.ts";
import { CommandError } from "../errors.ts";
import { sqliteFileOf } from "../storage/open-database.ts";
import { copyAccounts } from "./copy-accounts.ts";
import { restoreAccounts } from "./restore-accounts.ts";

/** With these, logins and links go on, and no news is sent twice. */
const ONGOING = ["refresh_families", "refresh_tokens", "tickets", "news_claims", "news_hold"] as const;

/** Copies the SQLite file of a stopped server into an empty database. Returns that file, which stays as it is. */
export async function moveAccounts(
  store: Pick<AuthConfig, "dataDir" | "databaseUrl" | "keysSecret">,
): Promise<string> {
  const file = sqliteFileOf(store.dataDir);
  if (store.databaseUrl === undefined) throw new CommandError("DATABASE_URL must name the new database");
  if (!existsSync(file))
    throw new CommandError(`there is no ${file}. Run this on the machine that has the accounts`);
  // The copy begins only when it is read.
  async function* copy() {
    yield* copyAccounts({ dataDir: store.dataDir, databaseUrl: undefined, keysSecret: undefined }, ONGOING);
  }
  if ((await restoreAccounts(copy(), store, { isCurrent: true })) === undefined)
    throw new CommandError("the database has users already, so nothing was changed. Name an empty one");
  return file;
}
