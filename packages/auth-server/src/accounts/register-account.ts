// Registers a bettor. The request cannot choose another role.
import type { Origin } from "../sessions/session.ts";
import { usernameKey } from "../contract/user.ts";
import type { Admission } from "../users/user-repository.ts";
import type { Accounts, VerifiedUser } from "./accounts.ts";

interface Registration {
  readonly username: string;
  readonly password: string;
  readonly origin: Origin;
}

/** Returns the stored account, or the reason for refusal. The password must have passed the policy. */
export async function registerAccount(
  { users, hasher, hashing, registering, devices, clock }: Accounts,
  { username, password, origin }: Registration,
  admission: Admission,
): Promise<VerifiedUser | "username_taken" | "name_taken" | "invitation_required" | "full"> {
  // Registration reveals taken names anyway, so skip the hash for them. The store decides a race.
  if ((await users.findCredentials(username)) !== undefined) return "username_taken";
  // Passing both queues limits registrations to one hashing slot.
  const passwordHash = await registering.run(() => hashing.run(() => hasher.hash(password)));
  if (passwordHash === "full") return "full";
  const user = await users.admit({ username, passwordHash, createdAt: clock(), origin }, admission);
  if (typeof user === "string") return user === "identity_taken" ? "username_taken" : user;
  return {
    user: { ...user, passwordHash },
    device: devices.issue({ name: usernameKey(username), passwordHash }),
  };
}
