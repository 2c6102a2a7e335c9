// The revocation list for game nodes, which verify tokens on their own. It has each ended session until the session's
// last token expires, so it stays short. It also lists users whose earlier tokens are all void.
import type { SessionRepository } from "../sessions/session-repository.ts";
import type { Clock, UserId } from "../units.ts";
import type { UserRepository } from "../users/user-repository.ts";
import type { AccessTokens } from "./access-tokens.ts";
import { type KeyRepository, sessionOfKey, SITE_SCOPE } from "./program-key.ts";
import { CLOCK_SKEW_MS } from "./signing-keys.ts";

/** A request in the inbox ends with its author's logins. So a node that starts gets the users of this long, and keeps them. */
const APPROVAL_LIFE_MS = 86_400_000 + CLOCK_SKEW_MS;

export interface Revocation {
  readonly userId: UserId;
  /** Tokens of the user with an earlier `iat` are void. Seconds since 1970, as `iat` has them. */
  readonly notBefore: number;
}

export interface RevokedSession {
  readonly id: string;
  readonly userId: UserId;
  /** When the last of its tokens has expired, in milliseconds since 1970. */
  readonly until: number;
}

interface Revocations {
  readonly items: Revocation[];
  readonly sessions: RevokedSession[];
  /** The valid signing keys. Nodes treat all others as revoked. */
  readonly keys: string[];
  /** This server's time. With it as `since`, the next answer has what is new. */
  readonly at: number;
}

interface Sources {
  readonly users: UserRepository;
  readonly sessions: SessionRepository;
  readonly accessTokens: AccessTokens;
  readonly programKeys: KeyRepository;
}

/** @param since the caller already has the sessions that ended earlier */
export async function listRevocations(
  { users, sessions, accessTokens, programKeys }: Sources,
  clock: Clock,
  since = 0,
): Promise<Revocations> {
  const at = clock();
  const accessLifeMs = accessTokens.lifetime * 1000;
  const oldest = at - accessLifeMs - CLOCK_SKEW_MS;
  // Servers' clocks differ, and a transaction may be seen later than its time says.
  const from = Math.max(oldest, since - CLOCK_SKEW_MS);
  const ofKeys = await programKeys.endedSince(SITE_SCOPE, from);
  const ended = [
    ...(await sessions.endedSince(from)),
    ...ofKeys.map(({ id, userId, endedAt }) => ({ id: sessionOfKey(id), userId, endedAt })),
  ];
  const found = await users.revocations(
    Math.max(at - APPROVAL_LIFE_MS, Math.min(oldest, since - CLOCK_SKEW_MS)),
  );
  const latest = new Map<UserId, number>();
  for (const { userId, at: changedAt, isDisabled } of found) {
    const notBefore = notBeforeOf(changedAt, isDisabled);
    if (notBefore > (latest.get(userId) ?? 0)) latest.set(userId, notBefore);
  }
  return {
    at,
    keys: accessTokens.jwks().keys.map(({ kid }) => kid),
    items: [...latest].map(([userId, notBefore]) => ({ userId, notBefore })),
    sessions: ended.map(({ id, userId, endedAt }) => ({
      id,
      userId,
      until: endedAt + accessLifeMs + CLOCK_SKEW_MS,
    })),
  };
}

/**
 * `iat` has whole seconds, so tokens from the second of the change cannot be ordered. For a disabled user, all of
 * them are revoked. Otherwise they stay valid, because the user may log in again at once.
 */
function notBeforeOf(at: number, isDisabled: boolean): number {
  const second = Math.floor(at / 1000);
  return isDisabled ? second + 1 : second;
}
