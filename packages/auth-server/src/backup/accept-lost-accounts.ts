import type { AuthConfig } from "../config.ts";
import { acceptLoss } from "../storage/accepted-loss.ts";
import { openDatabase } from "../storage/open-database.ts";

/** Lets auth-server run on this database, although it lacks the customers of its book. */
export async function acceptLostAccounts(store: Pick<AuthConfig, "dataDir" | "databaseUrl">): Promise<void> {
  const database = await openDatabase(store);
  try {
    await acceptLoss(database.queries);
  } finally {
    await database.close();
  }
}
