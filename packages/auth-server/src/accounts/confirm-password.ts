// Confirms the password for actions that need more than a token.
import type { UserId } from "../units.ts";
import type { Credentials } from "../contract/user.ts";
import type { Accounts } from "./accounts.ts";
import type { AttemptLimiter } from "./attempt-limiter.ts";

export type NotConfirmed = "wrong_password" | "full" | { readonly retryAfter: number };

/**
 * Runs `work` in the same hashing slot if the password is correct. Failures count per user, so a stolen token cannot
 * be used to guess the password. They do not block logins.
 */
export async function confirmPassword<Result>(
  { users, hasher, hashing }: Accounts,
  limiter: AttemptLimiter,
  { userId, password }: { readonly userId: UserId; readonly password: string },
  work: (credentials: Credentials) => Promise<Result>,
): Promise<Result | NotConfirmed> {
  return await hashing.run(async (): Promise<Result | NotConfirmed> => {
    const attempt = limiter.begin([`account by id ${userId}`]);
    if (typeof attempt === "number") return { retryAfter: attempt };
    let isRight = true;
    try {
      const credentials = await users.findCredentialsById(userId);
      isRight = await hasher.verify(credentials?.passwordHash, password);
      return isRight && credentials !== undefined ? await work(credentials) : "wrong_password";
    } finally {
      attempt.end(isRight ? "right" : "wrong");
    }
  });
}
