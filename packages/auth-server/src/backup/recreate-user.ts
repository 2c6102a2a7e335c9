import { randomBytes } from "node:crypto";
import type { AuthConfig } from "../config.ts";
import { CommandError } from "../errors.ts";
import { createPasswordHasher } from "../passwords/password-hasher.ts";
import { openDatabase } from "../storage/open-database.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import { type UserId, wallClock } from "../units.ts";
import { USERNAME_PATTERN, usernameKey } from "../contract/user.ts";

/**
 * Gives a customer their id back, and with it their money and bets, if they registered after the copy that was restored.
 * It takes no account from anybody: an id that has a user is refused.
 *
 * @throws CommandError
 */
export async function recreateUser(
  store: Pick<AuthConfig, "dataDir" | "databaseUrl">,
  id: number,
  username: string,
): Promise<{ readonly id: string; readonly username: string; readonly password: string }> {
  if (!new RegExp(USERNAME_PATTERN).test(username))
    throw new CommandError("the name must be 3 to 32 of A-Z a-z 0-9 . _ -");
  const at = wallClock();
  // Ids are times of creation. One in the future could be given again.
  if (id < 1 || id > at) throw new CommandError(`no user ever had the id ${id}`);
  const password = randomBytes(18).toString("base64url");
  const password_hash = await (await createPasswordHasher()).hash(password);
  const database = await openDatabase(store);
  try {
    await database.queries.transaction().execute(async (trx) => {
      const row = {
        id,
        username,
        username_key: usernameKey(username),
        role: "bettor",
        disabled: 0,
        password_hash,
        created_at: at,
      };
      await trx.insertInto("users").values(row).execute();
      await insertAudit(trx, {
        action: "user_created",
        userId: String(id) as UserId,
        actor: undefined,
        after: "recreated after a restore",
        at,
      });
    });
    return { id: String(id), username, password };
  } catch (error) {
    if (database.isUniqueViolation(error))
      throw new CommandError(`the id ${id} or the name ${username} belongs to a user`);
    throw error;
  } finally {
    await database.close();
  }
}
