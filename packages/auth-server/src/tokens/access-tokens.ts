// Access tokens: JWTs that game nodes verify with the public keys alone.
import { AUTH_SERVER, SITE_USER_ROLE } from "@quorumbook/server-kit";
import {
  createLocalJWKSet,
  importJWK,
  type JWTPayload,
  type JWTVerifyGetKey,
  jwtVerify,
  SignJWT,
} from "jose";
import { JOSEError, JWTExpired } from "jose/errors";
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
  /** Issues a token for a user of a site's book. Only game nodes take it. */
  issueForSite(userId: string, sessionId: string): Promise<IssuedToken>;
  /** Returns undefined for every invalid token. @param mayBeExpired only to explain a refusal, never to grant access */
  verify(token: string, mayBeExpired?: boolean): Promise<TokenSession | undefined>;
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
  const imported = new WeakMap<SigningKey, ReturnType<typeof importJWK>>();
  let verifier: { readonly kids: string; readonly getKey: JWTVerifyGetKey } | undefined;

  const jwks = (): { keys: PublicJwk[] } => ({
    keys: publishedKeysAt(keys, clock(), lifetime * 1000).map(publicJwk),
  });

  /** The verifier caches imported keys, so it is rebuilt only when the published keys change. */
  function currentVerifier(): JWTVerifyGetKey {
    const published = jwks();
    const kids = published.keys.map(({ kid }) => kid).join();
    if (verifier?.kids !== kids) verifier = { kids, getKey: createLocalJWKSet(published) };
    return verifier.getKey;
  }

  async function sign(subject: string, claims: JWTPayload, now: number, seconds: number): Promise<string> {
    const key = signingKeyAt(keys, clock());
    if (key === undefined) throw new Error("there is no signing key");
    const signer = imported.get(key) ?? importJWK(key.jwk, "EdDSA");
    imported.set(key, signer);
    return await new SignJWT(claims)
      .setProtectedHeader({ alg: "EdDSA", typ: "JWT", kid: key.kid })
      .setIssuer(issuer)
      .setAudience(audience)
      .setSubject(subject)
      .setIssuedAt(now)
      .setExpirationTime(now + seconds)
      .sign(await signer);
  }

  return {
    lifetime,
    jwks,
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
    async issueForSite(userId, sid) {
      const now = Math.floor(clock() / 1000);
      return {
        accessToken: await sign(userId, { role: SITE_USER_ROLE, sid }, now, lifetime),
        expiresIn: lifetime,
      };
    },
    async verify(token, mayBeExpired = false) {
      try {
        const { payload } = await jwtVerify(token, currentVerifier(), {
          algorithms: ["EdDSA"],
          issuer,
          audience,
          requiredClaims: ["sub", "exp", "sid"],
          currentDate: new Date(clock()),
        }).catch((error: unknown) => {
          // jose checks the expiry last.
          if (mayBeExpired && error instanceof JWTExpired) return error;
          throw error;
        });
        if (payload["role"] === SITE_USER_ROLE) return undefined;
        const userId = parseUserId(payload.sub ?? "");
        const { sid } = payload;
        return userId === undefined || typeof sid !== "string" ? undefined : { userId, sessionId: sid };
      } catch (error) {
        // These errors cover all invalid tokens. Callers must not learn the reason.
        if (error instanceof JOSEError) return undefined;
        throw error;
      }
    },
  };
}
