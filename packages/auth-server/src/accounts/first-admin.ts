// Creates the first admin from the server's settings, never from a request.
import type { User } from "../contract/user.ts";
import type { Accounts } from "./accounts.ts";

/**
 * Creates the admin if there is none. An existing account is never promoted, because a stranger may have registered
 * that name.
 */
export async function ensureFirstAdmin(
  { users, hasher, clock }: Accounts,
  { username, password }: { readonly username: string; readonly password: string },
): Promise<User | "admin_exists" | "username_taken"> {
  const passwordHash = await hasher.hash(password);
  return await users.createFirstAdmin({ username, passwordHash, createdAt: clock() });
}
