// Registers a bettor. The request cannot choose another role.
import type { Origin } from "../sessions/session.ts";
import { usernameKey } from "../users/user.ts";
import type { Accounts, VerifiedUser } from "./accounts.ts";

/** Returns the stored account, or the reason for refusal. The password must have passed the policy. */
export async function registerAccount(
  { users, hasher, hashing, registering, devices, clock }: Accounts,
  {
    username,
    password,
    origin,
  }: { readonly username: string; readonly password: string; readonly origin: Origin },
): Promise<VerifiedUser | "username_taken" | "full"> {
  // Registration reveals taken names anyway, so skip the hash for them. The store decides a race.
  if ((await users.findCredentials(username)) !== undefined) return "username_taken";
  // Passing both queues limits registrations to one hashing slot.
  const passwordHash = await registering.run(() => hashing.run(() => hasher.hash(password)));
  if (passwordHash === "full") return "full";
  const user = await users.create({ username, role: "bettor", passwordHash, createdAt: clock(), origin });
  if (user === "username_taken") return user;
  return {
    user: { ...user, passwordHash },
    device: devices.issue({ name: usernameKey(username), passwordHash }),
  };
}
