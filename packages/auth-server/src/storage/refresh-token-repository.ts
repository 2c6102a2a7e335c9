// Port: refresh tokens by their hash. Every implementation passes test/contract/refresh-token-repository-contract.ts.
import type { Attribution } from "./audit-log.ts";
import type { Origin } from "../sessions/session.ts";
import type { UnixMillis, UserId } from "../units.ts";
import type { Credentials, User } from "../contract/user.ts";

/** How long a renewal may be repeated without its id. A thief gains no token of their own by that. */
export const REPEAT_MS_MAX = 30_000;

/** The tokens of one session. They end together. */
export interface NewRefreshFamily extends Origin {
  readonly family: string;
  /** The account as it was when the password was checked. */
  readonly owner: Credentials;
  /** The fixed end of the session. */
  readonly endsAt: UnixMillis;
  /** Whether it was proved by a second factor. */
  readonly isProved: boolean;
}

export interface NewRefreshToken {
  /** Around a rotation of secrets, the first try of a repeated renewal may have stored one of these instead. */
  readonly otherHashes?: readonly string[];
  /** The hash of the id that the client gave this renewal. A copy of the cookie does not have that id. */
  readonly renewalHash?: string | undefined;
  readonly tokenHash: string;
  readonly expiresAt: UnixMillis;
}

/** What a renewal must know if its session is a long one. */
export interface LongSessionTerms {
  /** Whether the session keeps its length. If not, the ordinary limits apply, counted from its start and its last use. */
  readonly isKept: boolean;
  readonly idleMs: number;
  readonly longestMs: number;
}

/** What a refresh token was exchanged for. */
export interface Renewal {
  /** The successor is this one of `otherHashes`. */
  readonly otherHash?: string;
  /** The current state of the account. */
  readonly user: User;
  readonly family: string;
  readonly isProved: boolean;
  /** When the next token expires: with its session at the latest. */
  readonly expiresAt: UnixMillis;
}

/**
 * Changes are durable on return. Only hashes are stored, so a copy of the store allows no login.
 *
 * @throws StoreError from every method
 */
export interface RefreshTokenRepository {
  /**
   * Starts a family, unless the account's password, role or state has changed meanwhile: the new family would escape
   * that revocation. Also deletes families that expired before `at`.
   */
  begin(family: NewRefreshFamily, token: NewRefreshToken, at: UnixMillis): Promise<"begun" | "outdated">;
  /**
   * Replaces `usedHash` with `next` in one transaction, so only one of two concurrent uses wins. A reused token has
   * been copied, so its whole family is revoked (RFC 9700 §4.14.2). A repeat is no reuse: it names the same `next`,
   * which nobody has used yet, and it has the same `renewalHash` or comes within {@link REPEAT_MS_MAX}. A second
   * successor would give a thief who is as fast as the owner a session that no later use reveals.
   *
   * @returns the owner, or "too_often" after `renewalsMax` renewals in a minute. Then, as after a failure, the token
   * stays valid
   */
  rotate(
    usedHash: string,
    next: NewRefreshToken,
    at: UnixMillis,
    renewalsMax?: number,
    termsIfLong?: (owner: User) => Promise<LongSessionTerms>,
  ): Promise<Renewal | "unknown" | "reused" | "too_often">;
  /** Ends the family of this token. Unknown tokens are ignored. */
  revokeFamilyOf(tokenHash: string, at: UnixMillis): Promise<void>;
  /** Ends all families at the user's request, and records that in the audit log. */
  logOutEverywhere(userId: UserId, by: Omit<Attribution, "actor">): Promise<void>;
}
