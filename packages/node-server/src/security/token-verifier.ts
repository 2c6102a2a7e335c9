// Verifies access tokens with auth-server's public keys. A game node cannot create tokens.
import { userId } from "@quorumbook/betting-core";
import { type Job, SITE_USER_ROLE } from "@quorumbook/server-kit";
import {
  createRemoteJWKSet,
  type CryptoKey,
  customFetch,
  decodeProtectedHeader,
  errors,
  type FetchImplementation,
  type JWK,
  jwksCache,
  type JWSHeaderParameters,
  jwtVerify,
  type JWTPayload,
  type RemoteJWKSet,
} from "jose";
import { ProblemError } from "../contract/problem-codes.ts";
import { expiredToken, type Identity, unauthenticated } from "./identity.ts";
import { PROGRAM_KEY, type ProgramKeys } from "./program-keys.ts";
import { ROLES } from "./roles.ts";
import { SignatureQueue } from "./signature-queue.ts";

export interface TokenVerifierOptions {
  readonly jwksUrl: URL;
  readonly programKeys?: ProgramKeys;
  readonly issuer: string;
  readonly audience: string;
  /** Returns the milliseconds since 1970. */
  readonly now: () => number;
  /** By default, the keys are fetched over HTTP. */
  readonly fetchKeys?: FetchImplementation | undefined;
  /** These keys were published at the last run. They hold until auth-server answers. */
  readonly knownKeys?: readonly JWK[] | undefined;
  /** It is called when `keys` has changed. */
  readonly onChange?: () => void;
  /** It is called at every use of a token. */
  readonly isRevoked?: (identity: Identity) => boolean;
}

/**
 * A verified token is cached until it expires or its key is withdrawn, because a signature costs 75–180 µs and a look-up
 * 1 µs. A cached token takes about 500 bytes.
 */
const CACHE_MAX = 100_000;
/** A walk from the start of a map steps over all entries that were deleted lately, so it is made for many tokens at once. */
const TRIM_EVERY = 256;
/** Keys are fetched again this often. While auth-server is down, the old ones stay valid. */
const KEYS_REFRESH_MS = 300_000;
/** Fetches are at least this far apart, so that a flood of tokens cannot flood auth-server. */
const FETCH_PAUSE_MS = 1_000;
/** A node without keys is not ready, and auth-server often starts a moment after it. */
const FIRST_KEYS_PAUSE_MS = 250;
const RETRY_MS_MAX = 2_000;
const FETCH_TIMEOUT_MS = 2_000;
/** No real token is this long. Longer input is refused without hashing it. */
const TOKEN_LENGTH_MAX = 4_096;

const COMPACT_JWS = /^[\w-]+\.[\w-]+\.[\w-]+$/;

/** The cache key is the end of the signature, which avoids hashing all 300 characters at each request. */
const NAME_LENGTH = 12;

interface Cached {
  /** The cache key is only the token's end, so the whole token must match too. */
  readonly token: string;
  readonly identity: Identity;
}

export class TokenVerifier {
  readonly #options: TokenVerifierOptions;
  readonly #keys: RemoteJWKSet;
  /** The list in `#keys`, which jose would copy at every look. */
  #fetched: readonly JWK[];
  /** The key is the end of the token, and the oldest entry comes first. */
  readonly #cache = new Map<string, Cached>();
  /** These keys have signed the cached tokens. */
  readonly #signers = new Set<string>();
  /** auth-server has revoked these cached keys. */
  #withdrawn: ReadonlySet<string> = new Set();
  /** The ids of `keys` at the last change. */
  #reported: string;
  readonly #queue = new SignatureQueue();
  #isStarted = false;
  #added = 0;
  #fetchFailedAt = Number.NEGATIVE_INFINITY;

  constructor(options: TokenVerifierOptions) {
    this.#options = options;
    this.#keys = createRemoteJWKSet(options.jwksUrl, {
      cacheMaxAge: Number.POSITIVE_INFINITY,
      cooldownDuration: FETCH_PAUSE_MS,
      timeoutDuration: FETCH_TIMEOUT_MS,
      ...(options.fetchKeys === undefined ? {} : { [customFetch]: options.fetchKeys }),
      ...(options.knownKeys && { [jwksCache]: { uat: 0, jwks: { keys: [...options.knownKeys] } } }),
    });
    this.#fetched = options.knownKeys ?? [];
    this.#reported = this.#keyIds();
  }

  /** The public keys whose tokens are valid. */
  get keys(): readonly JWK[] {
    return this.#fetched.filter(({ kid = "" }) => !this.#withdrawn.has(kid));
  }

  /** Whether it has been started, and can verify no token yet. */
  get awaitsKeys(): boolean {
    return this.#isStarted && this.#reported === "";
  }

  /** Fetches the keys from time to time. auth-server may come up later than this node. */
  newJob(): Job {
    const awaitsKeys = (): boolean => this.awaitsKeys;
    return {
      name: "token-keys",
      purpose: "fetch the keys that verify tokens",
      subject: "accounts",
      everyMs: KEYS_REFRESH_MS,
      quietMs: 30_000,
      busyMs: FIRST_KEYS_PAUSE_MS,
      retryMs: FIRST_KEYS_PAUSE_MS,
      get retryMsMax() {
        return awaitsKeys() ? FIRST_KEYS_PAUSE_MS : RETRY_MS_MAX;
      },
      run: async () => {
        this.#isStarted = true;
        await this.#reload();
        await this.#warmUp();
        return awaitsKeys();
      },
    };
  }

  async #reload(): Promise<void> {
    await this.#keys.reload();
    this.#forgetWithdrawn();
  }

  /**
   * The first check loads WebCrypto and imports its key, which takes about 10 ms. A follower would do that in the middle of
   * a failover, when it gets its first bets. So this checks a token without a signature for each key.
   */
  async #warmUp(): Promise<void> {
    for (const { kid, alg = "EdDSA" } of this.keys) {
      const header = Buffer.from(JSON.stringify({ alg, kid })).toString("base64url");
      await jwtVerify(`${header}..`, this.#keys).catch(() => undefined);
    }
  }

  /** Empties the cache if a key that signed one of its tokens has left the published list. */
  #forgetWithdrawn(): void {
    this.#fetched = this.#keys.jwks()?.keys ?? [];
    this.#reportChange();
    if ([...this.#signers].every((kid) => this.#isKnown(kid))) return;
    this.#signers.clear();
    this.#cache.clear();
  }

  #reportChange(): void {
    const ids = this.#keyIds();
    if (ids === this.#reported) return;
    this.#reported = ids;
    this.#options.onChange?.();
  }

  #keyIds(): string {
    return this.keys.map(({ kid }) => `${kid};`).join("");
  }

  #isKnown(keyId: string): boolean {
    return this.#fetched.some(({ kid }) => kid === keyId);
  }

  /**
   * Takes the list of published keys. Fetches new ones, and refuses tokens of keys that are not listed.
   *
   * @returns whether a key was revoked
   */
  follow(published: readonly string[]): boolean {
    const known = this.#fetched.map(({ kid = "" }) => kid);
    // After a failure, the next poll tries again.
    if (published.some((kid) => !known.includes(kid))) this.#reload().catch(() => undefined);
    this.#withdrawn = new Set(known.filter((kid) => !published.includes(kid)));
    this.#reportChange();
    if (this.#withdrawn.size === 0) return false;
    this.#cache.clear();
    return true;
  }

  isRevoked(identity: Identity): boolean {
    if (identity.scope !== undefined) return this.#options.programKeys?.isRevoked(identity) ?? true;
    return this.#withdrawn.has(identity.keyId) || this.#options.isRevoked?.(identity) === true;
  }

  /**
   * @param beforeWork is called before a signature is checked; if it throws, nothing is checked
   * @param isOfSocket a socket has no deadline and only one token at a time, so it waits even behind a full queue
   * @returns the identity, and without a promise if the token was verified before
   * @throws ProblemError `unauthenticated` for anything but a valid token; `overloaded` if auth-server's keys
   * are needed and cannot be fetched, or too many tokens wait
   */
  verify(token: string, beforeWork?: () => void, isOfSocket = false): Identity | Promise<Identity> {
    const { programKeys } = this.#options;
    if (programKeys !== undefined && PROGRAM_KEY.test(token)) return programKeys.verify(token, beforeWork);
    const cached = this.#cached(token);
    if (cached !== undefined) {
      this.#refuseRevoked(cached);
      return cached;
    }
    if (token.length > TOKEN_LENGTH_MAX || !COMPACT_JWS.test(token)) throw unauthenticated();
    beforeWork?.();
    return this.#verifyUncached(token, isOfSocket);
  }

  /** Returns the identity of a token or a program's key that was verified before and is still valid. */
  known(token: string): Identity | undefined {
    if (PROGRAM_KEY.test(token)) return this.#options.programKeys?.known(token);
    if (token.length > TOKEN_LENGTH_MAX) return undefined;
    const cached = this.#cached(token);
    return cached === undefined || this.isRevoked(cached) ? undefined : cached;
  }

  #cached(token: string): Identity | undefined {
    const cached = this.#cache.get(token.slice(-NAME_LENGTH));
    if (cached === undefined || cached.token !== token) return undefined;
    return cached.identity.expiresAt <= this.#options.now() ? undefined : cached.identity;
  }

  async #verifyUncached(token: string, isOfSocket: boolean): Promise<Identity> {
    const turn = this.#queue.enter(!isOfSocket);
    if (turn !== undefined) await turn;
    const now = this.#options.now();
    const identity = await this.#check(token, now);
    this.#refuseRevoked(identity);
    // The key may have been withdrawn during the check.
    if (!this.#isKnown(identity.keyId)) throw unauthenticated();
    if (identity.expiresAt <= now) throw expiredToken(identity);
    this.#signers.add(identity.keyId);
    this.#cache.set(token.slice(-NAME_LENGTH), { token, identity });
    if (++this.#added % TRIM_EVERY === 0) this.#trim(now);
    return identity;
  }

  /** Drops the oldest tokens while they have expired, or leave no room for those that come until the next call. */
  #trim(now: number): void {
    for (const [name, oldest] of this.#cache) {
      if (this.#cache.size <= CACHE_MAX - TRIM_EVERY && oldest.identity.expiresAt > now) break;
      this.#cache.delete(name);
    }
  }

  #refuseRevoked(identity: Identity): void {
    if (this.isRevoked(identity)) throw unauthenticated();
  }

  async #check(token: string, now: number): Promise<Identity> {
    const { issuer, audience } = this.#options;
    try {
      const verified = await jwtVerify(token, (header) => this.#key(header, now), {
        algorithms: ["EdDSA", "Ed25519"],
        issuer,
        audience,
        requiredClaims: ["sub", "exp", "iat"],
        currentDate: new Date(now),
      }).catch((error: unknown) => {
        // jose checks the expiry last. The caller refuses it, after the checks that remain.
        if (!(error instanceof errors.JWTExpired)) throw error;
        return { payload: error.payload, protectedHeader: decodeProtectedHeader(token) };
      });
      return identityOf(verified.payload, verified.protectedHeader.kid);
    } catch (error) {
      throw error instanceof ProblemError ? error : unauthenticated(error);
    }
  }

  async #key(header: JWSHeaderParameters, now: number): Promise<CryptoKey> {
    // Without the name of its key, a token could hide which one signed it.
    if (typeof header.kid !== "string") throw unauthenticated();
    const known = this.#isKnown(header.kid);
    if (!known && now - this.#fetchFailedAt < FETCH_PAUSE_MS) throw keysUnavailable();
    let key: CryptoKey | undefined;
    try {
      return (key = await this.#keys(header));
    } catch (error) {
      // auth-server has published no key of that id, so the token is forged or from another issuer.
      if (error instanceof errors.JWKSNoMatchingKey || error instanceof errors.JWKSMultipleMatchingKeys)
        throw unauthenticated(error);
      this.#fetchFailedAt = now;
      throw keysUnavailable(error);
    } finally {
      // A key that it did not find has made jose fetch the list.
      if (!known || key === undefined) this.#forgetWithdrawn();
    }
  }
}

function identityOf(payload: JWTPayload, keyId = ""): Identity {
  const { sub, role: claimed, staff, unproved, iat = 0, exp = 0, sid } = payload;
  const isSiteUser = claimed === SITE_USER_ROLE;
  const role = isSiteUser ? "bettor" : ROLES.find((known) => known === claimed);
  if (role === undefined || typeof sub !== "string") throw unauthenticated();
  return {
    userId: userId(sub),
    role,
    ...(isSiteUser && { isSiteUser }),
    ...(staff === true && { isStaffAsBettor: true }),
    ...(unproved === true && { isUnproved: true }),
    ...(typeof sid === "string" && { sessionId: sid }),
    keyId,
    issuedAt: iat,
    expiresAt: exp * 1000,
  };
}

function keysUnavailable(cause?: unknown): ProblemError {
  return new ProblemError(
    {
      code: "overloaded",
      detail: "The keys that verify tokens cannot be fetched at present. Try again.",
      retryAfter: 1,
    },
    { cause },
  );
}
