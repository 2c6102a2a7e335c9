// What only a command on the server may do while actions need two people. The server may run meanwhile.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { Environment } from "@quorumbook/server-kit";
import type { AuthConfig } from "./config.ts";
import { sqlInvitations } from "./invitations/invitations.ts";
import { CommandError, messageOf } from "./errors.ts";
import { generateKey, hashKey, keyExpiry, type Scope } from "./tokens/program-key.ts";
import { smtpOutbox } from "./mail/outbox.ts";
import { changeLetter } from "./recovery/letters.ts";
import { type ResetLink, sqlRecovery } from "./recovery/recovery.ts";
import { sqlSiteStore } from "./site/site.ts";
import { openDatabase, sqliteFileOf } from "./storage/open-database.ts";
import type { SqlDatabase } from "./storage/schema.ts";
import { sqlKeyRepository } from "./storage/sql-key-repository.ts";
import { sqlUserRepository } from "./users/sql-user-repository.ts";
import { wallClock } from "./units.ts";
import type { Credentials } from "./contract/user.ts";
import { sqlSecondFactorRepository } from "./second-factor/sql-second-factor-repository.ts";
import { readWaysInConfig } from "./ways-in-config.ts";

type StoreConfig = Pick<AuthConfig, "dataDir" | "databaseUrl" | "pageOrigin">;

export interface NewKey {
  readonly name: string;
  readonly scope: Scope;
  /** The admin whom the key acts for. */
  readonly admin: string;
  readonly expiresAt?: string | undefined;
}

/** @throws CommandError if there is no such user, or the user is disabled */
export async function makeResetLink(config: StoreConfig, username: string): Promise<ResetLink> {
  return await withUser(config, username, async (database, user) => {
    const link = await sqlRecovery(database, config.pageOrigin).makeLink(user, {
      actor: undefined,
      at: wallClock(),
    });
    if (link === undefined) throw new CommandError(`the account ${username} has just changed. Try again`);
    return link;
  });
}

/** @throws CommandError if the account is no admin's, or name or expiry are not allowed */
export async function makeKey(
  config: StoreConfig,
  { name, scope, admin, expiresAt: until }: NewKey,
): Promise<{ readonly id: string; readonly key: string; readonly expiresAt: string }> {
  const at = wallClock();
  const expiresAt = keyExpiry(until, at);
  if (expiresAt === undefined)
    throw new CommandError("the key must expire in the future, and at most two years away");
  if (!/^\P{Cc}{1,64}$/u.test(name))
    throw new CommandError("the key's name must have 1 to 64 printable characters");
  return await withUser(config, admin, async (database, user) => {
    if (user.role !== "admin") throw new CommandError(`${user.username} is not an admin`);
    const key = generateKey();
    const stored = { keyHash: hashKey(key), name, scope, user, expiresAt };
    const { id } = await sqlKeyRepository(database).create(stored, { actor: undefined, at });
    return { id: String(id), key, expiresAt: new Date(expiresAt).toISOString() };
  });
}

/** Disabling ends the user's logins and keys. @throws CommandError if there is no such user, or no other admin */
export async function setDisabled(config: StoreConfig, username: string, disabled: boolean): Promise<void> {
  const change = async (database: SqlDatabase, { id }: Credentials) =>
    await sqlUserRepository(database).update(id, { disabled }, { actor: undefined, at: wallClock() });
  const changed = await withUser(config, username, change, true);
  if (changed === "last_admin")
    throw new CommandError(`${username} is the last admin. Create another admin first`);
  if (changed === "not_found") throw new CommandError(`the account ${username} is erased`);
}

/** The ids of the invitations with which this user can open another account. @throws CommandError if there is no such user */
export async function invitationsUsedBy(config: StoreConfig, username: string): Promise<number[]> {
  const read = (database: SqlDatabase, { id }: Credentials) =>
    sqlInvitations(database).usedBy(id, wallClock());
  return (await withUser(config, username, read, true)).map(({ id }) => id);
}

/**
 * Removes a user's passkeys and recovery codes, ends their logins, and tells them by mail.
 *
 * @param env has the settings for mail
 * @returns why the mail failed, if it did
 * @throws CommandError if there is no such user
 */
export async function resetPasskeys(
  config: StoreConfig,
  name: string,
  env: Environment,
): Promise<string | undefined> {
  return await withUser(config, name, async (database, { id, username }) => {
    const at = wallClock();
    await sqlSecondFactorRepository(database).reset(id, { actor: undefined, at });
    try {
      const { mail, site } = readWaysInConfig(env);
      const to = await sqlRecovery(database).addressOf(id);
      if (mail === undefined || to === null) return undefined;
      const { name: siteName, helpUrl } = await sqlSiteStore(database, site).read();
      const letter = changeLetter(await sqlRecovery(database).languageOf(id), {
        siteName,
        helpUrl,
        username,
        change: "passkeysReset",
        at,
        device: undefined,
      });
      const delivery = await smtpOutbox(mail).sendOnce({ to, siteName, ...letter });
      return delivery.type === "sent" ? undefined : delivery.reason;
    } catch (error) {
      return messageOf(error);
    }
  });
}

async function withUser<Result>(
  config: StoreConfig,
  username: string,
  work: (database: SqlDatabase, user: Credentials) => Promise<Result>,
  mayBeDisabled = false,
): Promise<Result> {
  if (config.databaseUrl === undefined && !existsSync(sqliteFileOf(config.dataDir))) {
    throw new CommandError(
      `${resolve(config.dataDir)} has no accounts. Check QUORUMBOOK_AUTH_DATA and DATABASE_URL`,
    );
  }
  const database = await openDatabase(config);
  try {
    const user = await sqlUserRepository(database).findCredentials(username.trim());
    if (user === undefined) throw new CommandError(`no user is named "${username}"`);
    if (user.disabled && !mayBeDisabled)
      throw new CommandError(`the account ${user.username} is disabled. Enable it first`);
    return await work(database, user);
  } finally {
    await database.close();
  }
}
