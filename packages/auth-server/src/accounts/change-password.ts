// Changes a password after checking the current one.
import type { Origin } from "../sessions/session.ts";
import type { UserId } from "../units.ts";
import type { Accounts } from "./accounts.ts";
import type { AttemptLimiter } from "./attempt-limiter.ts";
import { confirmPassword, type NotConfirmed } from "./confirm-password.ts";

interface Change {
  readonly userId: UserId;
  readonly currentPassword: string;
  readonly newPassword: string;
  readonly origin: Origin;
}

/** On "changed" every session of the user has ended. */
export async function changePassword(
  accounts: Accounts,
  limiter: AttemptLimiter,
  { userId, currentPassword, newPassword, origin }: Change,
): Promise<"changed" | NotConfirmed> {
  const claim = { userId, password: currentPassword };
  return await confirmPassword(accounts, limiter, claim, async ({ passwordHash }) => {
    const next = await accounts.hasher.hash(newPassword);
    const by = { at: accounts.clock(), origin };
    // If the password changed meanwhile, the given one is not current.
    return (await accounts.users.changePassword(userId, passwordHash, next, by))
      ? "changed"
      : "wrong_password";
  });
}
