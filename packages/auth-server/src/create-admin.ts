// Creates an admin, whether or not the server is running.
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { AuthConfig } from "./config.ts";
import { CommandError } from "./errors.ts";
import { createPasswordHasher } from "./passwords/password-hasher.ts";
import { passwordWeakness } from "./passwords/password-policy.ts";
import { openDatabase, sqliteFileOf } from "./storage/open-database.ts";
import { sqlUserRepository } from "./users/sql-user-repository.ts";
import { wallClock } from "./units.ts";
import { type Role, USERNAME_PATTERN } from "./contract/user.ts";

/**
 * Makes an admin, or staff with another role. The password is random unless one is given. A name that exists is
 * refused, whatever its role: no command takes an account away from its owner.
 *
 * @throws CommandError where the name or the password is not allowed, or the name is taken
 */
export async function createAdmin(
  config: Pick<AuthConfig, "dataDir" | "databaseUrl"> & {
    readonly passwordLengthMin?: number;
    readonly role?: Role;
  },
  username: string,
  given: string | undefined,
  warn: (message: string) => void = (message) => void process.stderr.write(`${message}\n`),
): Promise<{ readonly username: string; readonly password: string }> {
  if (!new RegExp(USERNAME_PATTERN).test(username)) {
    throw new CommandError("the name must be 3 to 32 of A-Z a-z 0-9 . _ -");
  }
  const password = given ?? randomBytes(18).toString("base64url");
  const weakness = passwordWeakness(password, config.passwordLengthMin);
  if (weakness !== undefined) throw new CommandError(`the password ${weakness}`);
  const hasher = await createPasswordHasher();
  const passwordHash = await hasher.hash(password);
  if (config.databaseUrl === undefined && !existsSync(sqliteFileOf(config.dataDir))) {
    warn(
      `Creating a new user database in ${resolve(config.dataDir)}. If auth-server already has one, check QUORUMBOOK_AUTH_DATA and DATABASE_URL.`,
    );
  }
  const database = await openDatabase(config);
  try {
    const users = sqlUserRepository(database);
    const user = await users.create({
      username,
      role: config.role ?? "admin",
      passwordHash,
      createdAt: wallClock(),
    });
    if (user === "username_taken") throw new CommandError(`the name ${username} is taken`);
    return { username: user.username, password };
  } finally {
    await database.close();
  }
}
