// Access tokens: JWTs that game nodes verify with the public keys alone.
import { createPrivateKey, type KeyObject } from "node:crypto";
import { AUTH_SERVER, checkToken, type Claims, signToken } from "@quorumbook/server-kit";
import { type Clock, parseUserId, type UserId } from "../units.ts";
import type { User } from "../contract/user.ts";
import type { SessionToken } from "./refresh-tokens.ts";
import { type PublicJwk, publicJwk, publishedKeysAt, type SigningKey, signingKeyAt } from "./signing-keys.ts";

/** Seconds. It leaves room for clocks that differ. */
const OWN_LIFETIME = 60;

export interface IssuedToken {
  readonly accessToken: string;
  readonly expiresIn: number;
}

export interface AccessTokenOptions {
  readonly issuer: string;
  readonly audience: string;
  /** Seconds. */
  readonly lifetime: number;
  readonly clock: Clock;
}

/** The user and session in a token. The session may have ended since. */
export interface TokenSession {
  readonly userId: UserId;
  readonly sessionId: string;
}

export interface AccessTokens {
  /** The longest life of a token, in seconds. */
  readonly lifetime: number;
  /** Issues a token that expires no later than its session. @param role the user's in this session */
  issue(
    user: User,
    session: Pick<SessionToken, "sessionId" | "expiresAt">,
    role?: User["role"],
    isProved?: boolean,
  ): Promise<IssuedToken>;
  /** Issues a token with which this server reads the book. It has no session, so this server itself refuses it. */
  issueOwn(role: User["role"]): Promise<string>;
  /** Returns undefined for every invalid token. */
  verify(token: string): Promise<TokenSession | undefined>;
  jwks(): { keys: PublicJwk[] };
  /** Takes over keys that were added or removed on disk. */
  replaceKeys(keys: readonly SigningKey[]): void;
}

export function createAccessTokens(
  initial: readonly SigningKey[],
  options: AccessTokenOptions,
): AccessTokens {
  const { issuer, audience, lifetime, clock } = options;
  let keys = initial;
  const imported = new WeakMap<SigningKey, KeyObject>();
  const published = () => publishedKeysAt(keys, clock(), lifetime * 1000);

  function importOnce(key: SigningKey): KeyObject {
    const object = imported.get(key) ?? createPrivateKey({ format: "jwk", key: { ...key.jwk } });
    imported.set(key, object);
    return object;
  }

  function keyOf(header: { readonly kid: string }): KeyObject | undefined {
    const key = published().find(({ kid }) => kid === header.kid);
    return key && importOnce(key);
  }

  async function sign(sub: string, claims: Claims, now: number, seconds: number): Promise<string> {
    const key = signingKeyAt(keys, clock());
    if (key === undefined) throw new Error("there is no signing key");
    const all = { ...claims, iss: issuer, aud: audience, sub, iat: now, exp: now + seconds };
    return signToken(all, key.kid, importOnce(key));
  }

  return {
    lifetime,
    jwks: () => ({ keys: published().map(publicJwk) }),
    replaceKeys(next) {
      keys = next;
    },
    async issue({ id, username, role: own }, { sessionId, expiresAt }, role = own, isProved = false) {
      const now = Math.floor(clock() / 1000);
      const expiresIn = Math.min(lifetime, Math.floor(expiresAt / 1000) - now);
      // Staff without their second factor act as bettors, and a book with two admins must still refuse their bets.
      const claims = { username, role, sid: sessionId, ...(role !== own && { staff: true }) };
      // Nodes refuse such a token from the moment at which the book asks for passkeys.
      const proof = role !== "bettor" && !isProved && { unproved: true };
      return { accessToken: await sign(id, { ...claims, ...proof }, now, expiresIn), expiresIn };
    },
    issueOwn: (role) => sign(AUTH_SERVER, { role }, Math.floor(clock() / 1000), OWN_LIFETIME),
    async verify(token) {
      const checked = await checkToken(token, { issuer, audience, nowMs: clock(), keyOf });
      if (checked === undefined) return undefined;
      const { sub, sid } = checked.claims;
      const userId = parseUserId(sub);
      return userId === undefined || typeof sid !== "string" ? undefined : { userId, sessionId: sid };
    },
  };
}
