import { sqlCompetitions } from "../competitions/competitions.ts";
import { feedsAccountIds, feedsKeys, markFeedsAccount } from "../competitions/feeds-account.ts";
import type { AuthConfig } from "../config.ts";
import { openDatabase } from "../storage/open-database.ts";
import { sqlKeyRepository } from "../storage/sql-key-repository.ts";
import { wallClock } from "../units.ts";
import { sqlUserRepository } from "../users/sql-user-repository.ts";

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
    const keys = await feedsKeys(database.queries, name);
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

/**
 * Returns the account for the feeds' next key, and marks it as theirs. That is never a person's.
 *
 * @param former the account of their last key
 * @param create makes a new admin, and returns its name
 */
export async function openFeedsAccount(
  store: Pick<AuthConfig, "dataDir" | "databaseUrl">,
  former: string | undefined,
  create: () => Promise<string>,
): Promise<string> {
  const database = await openDatabase(store);
  try {
    const users = sqlUserRepository(database);
    const known = former === undefined ? undefined : await users.findCredentials(former);
    // A name that this database lacks is left to `create-key`, which says what to do.
    if (former !== undefined && known === undefined) return former;
    const isOwn = known !== undefined && (await feedsAccountIds(database.queries)).includes(Number(known.id));
    const { id, username } = isOwn ? known : (await users.findCredentials(await create()))!;
    await markFeedsAccount(database.queries, id);
    return username;
  } finally {
    await database.close();
  }
}
