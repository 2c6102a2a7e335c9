import type { AuthConfig } from "../config.ts";
import { acceptLoss } from "../storage/accepted-loss.ts";
import { openDatabase } from "../storage/open-database.ts";
import { setNewBaseline } from "./baseline.ts";

/** Lets auth-server run on this database, although it lacks the customers of its book, or was reverted. */
export async function acceptLostAccounts(store: Pick<AuthConfig, "dataDir" | "databaseUrl">): Promise<void> {
  const database = await openDatabase(store);
  try {
    await acceptLoss(database.queries);
    await setNewBaseline(database.queries);
  } finally {
    await database.close();
  }
}
