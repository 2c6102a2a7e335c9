// Refresh tokens: opaque, used once, kept as hashes only.
import { createHash, createHmac, createSecretKey, randomBytes, randomUUID } from "node:crypto";
import type { CookieSecrets } from "../rotation/cookie-secrets.ts";
import { type HasLongLimits, LONG_SESSION_MS, NO_LONG_LIMITS } from "../sessions/long-sessions.ts";
import type { Origin } from "../sessions/session.ts";
import { type Clock, type UnixMillis, type UserId, unixMillis } from "../units.ts";
import type { Credentials, User } from "../contract/user.ts";
import type { NewRefreshToken, RefreshTokenRepository } from "../storage/refresh-token-repository.ts";

/** 256 random bits cannot be guessed, so a fast hash is enough for storage. */
const TOKEN_BYTES = 32;
const TOKEN_FORM = /^[A-Za-z0-9_-]{43}$/;
/** A shorter id could be guessed, so it proves nothing. */
const RENEWAL_ID_FORM = /^[\w-]{16,64}$/;

/** Limits on a session's length, in seconds, and on its renewals. */
export interface SessionLimits {
  /** Without a renewal. */
  readonly idle: number;
  /** Even with renewals. */
  readonly longest: number;
  /** Renewals per session and minute. Each stores a row until its token expires. */
  readonly renewals: number;
}

/** A refresh token and its session. */
export interface SessionToken {
  readonly token: string;
  readonly sessionId: string;
  readonly expiresAt: UnixMillis;
  /** Whether the session was proved by a second factor. */
  readonly isProved: boolean;
  /** Whether the token lasts longer than the ordinary limits allow. */
  readonly isLong: boolean;
}

export interface RefreshTokens {
  /**
   * Starts a session for a verified user. Returns undefined if the account has changed since.
   *
   * @param seconds ends it sooner than the limits do
   */
  begin(
    owner: Credentials,
    origin: Origin,
    isProved: boolean,
    seconds?: number,
  ): Promise<SessionToken | undefined>;
  /**
   * Exchanges a token for the next. Returns undefined if it is unknown, expired, revoked or used. After "too_often"
   * the token stays valid.
   *
   * @param renewalId lets its sender repeat this exchange for as long as the next token is unused
   */
  rotate(
    token: string,
    renewalId?: string,
  ): Promise<(SessionToken & { readonly user: User }) | "too_often" | undefined>;
  /** Ends the session that the token belongs to. */
  end(token: string): Promise<void>;
  endAll(userId: UserId, origin: Origin): Promise<void>;
}

/** @param secrets derive each token from the one before, so that a repeated renewal gets the same answer */
export function createRefreshTokens(
  repository: RefreshTokenRepository,
  secrets: CookieSecrets,
  limits: SessionLimits,
  clock: Clock,
  onReuse: () => void,
  hasLongLimits: HasLongLimits = NO_LONG_LIMITS,
): RefreshTokens {
  const termsIfLong = async ({ role }: User) => ({
    isKept: await hasLongLimits(role),
    idleMs: limits.idle * 1000,
    longestMs: limits.longest * 1000,
  });
  const after = (seconds: number) => unixMillis(clock() + seconds * 1000);
  function newToken(bytes: Buffer): NewRefreshToken & { readonly token: string } {
    const token = bytes.toString("base64url");
    return { token, tokenHash: hashOf(token), expiresAt: after(Math.min(limits.idle, limits.longest)) };
  }
  return {
    async begin(owner, origin, isProved, seconds) {
      const isLong = seconds === undefined && (await hasLongLimits(owner.role));
      const { token, tokenHash, expiresAt } = newToken(randomBytes(TOKEN_BYTES));
      const [family, at] = [randomUUID(), clock()];
      const lengthMs = isLong ? LONG_SESSION_MS : Math.min(seconds ?? limits.longest, limits.longest) * 1000;
      const endsAt = unixMillis(at + lengthMs);
      const stored = { tokenHash, expiresAt: isLong ? endsAt : expiresAt };
      const session = { family, owner, ...origin, endsAt, isProved };
      const outcome = await repository.begin(session, stored, at);
      return outcome === "begun"
        ? {
            token,
            sessionId: family,
            expiresAt: unixMillis(Math.min(stored.expiresAt, endsAt)),
            isProved,
            isLong,
          }
        : undefined;
    },
    async rotate(used, renewalId = "") {
      if (!TOKEN_FORM.test(used)) return undefined;
      // Given plain bytes, Node throws and catches errors inside, which costs more than the hash.
      const successorBy = (secret: Buffer) =>
        newToken(createHmac("sha256", createSecretKey(secret)).update(`renewal of ${used}`).digest());
      const [signing, ...accepted] = secrets();
      const [{ token, ...stored }, others] = [successorBy(signing), accepted.map(successorBy)];
      const otherHashes = others.map(({ tokenHash }) => tokenHash);
      const renewalHash = RENEWAL_ID_FORM.test(renewalId) ? hashOf(renewalId) : undefined;
      const renewal = await repository.rotate(
        hashOf(used),
        { ...stored, otherHashes, renewalHash },
        clock(),
        limits.renewals,
        termsIfLong,
      );
      if (renewal === "reused") onReuse();
      if (renewal === "too_often") return renewal;
      if (typeof renewal === "string") return undefined;
      const { user, family: sessionId, expiresAt, isProved } = renewal;
      const other = others.find(({ tokenHash }) => tokenHash === renewal.otherHash);
      return {
        token: other?.token ?? token,
        sessionId,
        expiresAt,
        isProved,
        isLong: expiresAt > after(limits.longest),
        user,
      };
    },
    async end(token) {
      if (TOKEN_FORM.test(token)) await repository.revokeFamilyOf(hashOf(token), clock());
    },
    endAll: (userId, origin) => repository.logOutEverywhere(userId, { at: clock(), origin }),
  };
}

function hashOf(token: string): string {
  return createHash("sha256").update(token).digest("base64url");
}
