// The one key of a site's back end. It has an account of its own, so the book recognises a retry across a replacement, and
// no change to a person's login revokes it.
import { randomBytes } from "node:crypto";
import type { AuthConfig } from "../config.ts";
import { NO_PASSWORD, type User } from "../contract/user.ts";
import { CommandError } from "../errors.ts";
import { openDatabase } from "../storage/open-database.ts";
import type { SqlDatabase } from "../storage/schema.ts";
import { sqlKeyRepository } from "../storage/sql-key-repository.ts";
import { generateKey, hashKey, SITE_SCOPE } from "../tokens/program-key.ts";
import { unixMillis, wallClock } from "../units.ts";
import { sqlUserRepository } from "../users/sql-user-repository.ts";

const NEVER = unixMillis(Date.UTC(9999, 0));

/**
 * Makes the site's key, and revokes the earlier one with the tokens that it has made.
 *
 * @param mode `first` makes none if there has been one, and `replace` makes none unless there has
 * @returns the key, or undefined if the mode forbids one
 */
export async function makeSiteKey(
  store: Pick<AuthConfig, "dataDir" | "databaseUrl">,
  mode: "first" | "replace" | "any",
): Promise<string | undefined> {
  const database = await openDatabase(store);
  try {
    const earlier = await database.queries
      .selectFrom("program_keys as k")
      .innerJoin("users", "users.id", "k.user_id")
      .select("users.username")
      .where("k.scope", "=", SITE_SCOPE)
      .orderBy("k.id", "desc")
      .execute();
    if (mode === (earlier.length === 0 ? "replace" : "first")) return undefined;
    const user = await accountOf(database, earlier[0]?.username);
    await endKeys(database);
    const key = generateKey();
    await sqlKeyRepository(database).create(
      { keyHash: hashKey(key), name: "The site", scope: SITE_SCOPE, user, expiresAt: NEVER },
      { actor: undefined, at: wallClock() },
    );
    return key;
  } finally {
    await database.close();
  }
}

/** Revokes the site's key, and makes no other. @returns whether there was one */
export async function endSiteKey(store: Pick<AuthConfig, "dataDir" | "databaseUrl">): Promise<boolean> {
  const database = await openDatabase(store);
  try {
    return await endKeys(database);
  } finally {
    await database.close();
  }
}

async function endKeys(database: SqlDatabase): Promise<boolean> {
  const valid = await database.queries
    .selectFrom("program_keys")
    .select("id")
    .where("scope", "=", SITE_SCOPE)
    .where("ended_at", "is", null)
    .execute();
  for (const { id } of valid) await sqlKeyRepository(database).end(id, { actor: undefined, at: wallClock() });
  return valid.length > 0;
}

/** The key's rights come from its scope. So the account is no admin, and never counts as the second one. */
async function accountOf(database: SqlDatabase, former: string | undefined): Promise<User> {
  const users = sqlUserRepository(database);
  const known = former === undefined ? undefined : await users.findCredentials(former);
  if (known?.disabled)
    throw new CommandError(`the key's account is disabled. Run quorumbook enable ${known.username} first`);
  if (known !== undefined) return known;
  const username = `site.${randomBytes(4).toString("hex")}`;
  const made = await users.create({
    username,
    role: "support",
    passwordHash: NO_PASSWORD,
    createdAt: wallClock(),
  });
  if (made === "username_taken") throw new CommandError(`the name ${username} is taken. Try again`);
  return made;
}
