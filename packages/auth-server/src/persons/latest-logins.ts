// What support needs when a user cannot log in. Addresses and devices stay in the audit log, which only admins read.
import { waitOfName } from "../accounts/log-in.ts";
import type { Services } from "../services.ts";
import type { UserId } from "../units.ts";

const ENTRIES_READ = 100;

export async function latestLogins({ accounts, audit, wrongAttempts }: Services, userId: UserId) {
  const user = await accounts.users.findCredentialsById(userId);
  const entries = await audit.list({ userId, limit: ENTRIES_READ });
  const last = entries.findIndex(({ action }) => action === "logged_in");
  const since = last === -1 ? entries : entries.slice(0, last);
  const failed = since.filter(({ action }) => action === "login_failed");
  const timeOf = (entry?: { readonly at: number }) => (entry ? new Date(entry.at).toISOString() : null);
  return {
    lastAt: timeOf(entries[last]),
    failed: failed.length,
    failedAt: timeOf(failed[0]),
    secondFactorAskedAt: timeOf(since.find(({ action }) => action === "second_factor_asked")),
    retryAfter: user === undefined ? 0 : waitOfName(wrongAttempts, user.username),
  };
}
