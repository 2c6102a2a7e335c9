import { sqlCompetitions } from "../competitions/competitions.ts";
import type { AuthConfig } from "../config.ts";
import { openDatabase } from "../storage/open-database.ts";
import { sqlKeyRepository } from "../storage/sql-key-repository.ts";
import { wallClock } from "../units.ts";

/**
 * Ends the feeds' keys that have this name. Their only copies are on the disk of a lost site, or of the machine that ran
 * the feeds before.
 *
 * @param confirm is called once the keys are listed. If it throws, none is ended
 * @returns the admin whom the newest of them acted for, if that admin can get another key
 */
export async function endFeedKeys(
  store: Pick<AuthConfig, "dataDir" | "databaseUrl">,
  name: string,
  confirm?: (found: { readonly hasUsers: boolean }) => Promise<void>,
): Promise<string | undefined> {
  const database = await openDatabase(store);
  try {
    const keys = await database.queries
      .selectFrom("program_keys as k")
      .innerJoin("users", "users.id", "k.user_id")
      .select(["k.id", "k.ended_at", "users.username", "users.role", "users.disabled"])
      .where((eb) => eb("k.name", "=", name).and("k.scope", "=", "feed"))
      .orderBy("k.id", "desc")
      .execute();
    const anyUser = await database.queries.selectFrom("users").select("id").limit(1).executeTakeFirst();
    await confirm?.({ hasUsers: anyUser !== undefined });
    for (const { id } of keys.filter(({ ended_at }) => ended_at === null))
      await sqlKeyRepository(database).end(id, { actor: undefined, at: wallClock() });
    return keys.find(({ role, disabled }) => role === "admin" && disabled === 0)?.username;
  } finally {
    await database.close();
  }
}

/** Whether a person has stopped the built-in feeds by revoking their key. */
export async function areFeedsStopped(store: Pick<AuthConfig, "dataDir" | "databaseUrl">): Promise<boolean> {
  const database = await openDatabase(store);
  try {
    return await sqlCompetitions(database).areStopped();
  } finally {
    await database.close();
  }
}
