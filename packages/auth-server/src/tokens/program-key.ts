// Long-lived keys for feeds and bots. Only the hash of a key is stored.
import { hash, randomBytes } from "node:crypto";
import type { Attribution } from "../storage/audit-log.ts";
import { type UnixMillis, type UserId, unixMillis } from "../units.ts";
import type { User } from "../contract/user.ts";

export const SCOPES = ["prices", "results", "bets", "read", "feed", "cashier", "breaks", "games"] as const;
/** No request can create a key with this scope: see `site-book/site-key.ts`. */
export const SITE_SCOPE = "site";
export type Scope = (typeof SCOPES)[number] | typeof SITE_SCOPE;

const DAY_MS = 86_400_000;
const DAYS_DEFAULT = 90;
const DAYS_MAX = 731;

export interface ProgramKey {
  readonly id: number;
  readonly keyHash: string;
  readonly name: string;
  readonly scope: Scope;
  /** The account that the program acts for. */
  readonly user: User;
  readonly createdAt: UnixMillis;
  readonly expiresAt: UnixMillis;
  readonly uses: number;
  readonly lastUsedAt: UnixMillis | undefined;
}

/**
 * Port. A key also ends when all sessions of its account or of its creator are ended: otherwise a stolen token could
 * be turned into a key that outlives it.
 *
 * @throws StoreError from every method
 */
export interface KeyRepository {
  create(
    key: Pick<ProgramKey, "keyHash" | "name" | "scope" | "user" | "expiresAt">,
    by: Attribution,
  ): Promise<ProgramKey>;
  /** Keys that nobody has ended, expired ones included, newest first. */
  list(page: {
    readonly limit: number;
    readonly before?: number | undefined;
    /** Only the keys of this account. */
    readonly owner?: UserId | undefined;
  }): Promise<readonly ProgramKey[]>;
  /** The keys with these hashes that are valid at that time. */
  findValid(keyHashes: readonly string[], at: UnixMillis): Promise<readonly ProgramKey[]>;
  /** The keys with these hashes that had expired or were ended at that time, and since when. */
  findEnded(
    keyHashes: readonly string[],
    at: UnixMillis,
  ): Promise<readonly { keyHash: string; endedAt: number }[]>;
  /** The keys of that scope that were revoked at this time or later. */
  endedSince(scope: Scope, at: number): Promise<readonly { id: number; userId: UserId; endedAt: number }[]>;
  /** The staff's keys that were used and that nobody has ended, expired ones included, the earliest end first. */
  listUsedByStaff(limit: number): Promise<readonly ProgramKey[]>;
  addUses(keyHash: string, uses: number, at: UnixMillis): Promise<void>;
  /** Returns the key, or undefined if there is none to end, or it is not that of `owner`. */
  end(id: number, by: Attribution, owner?: UserId): Promise<ProgramKey | undefined>;
}

/** When a new key ends. Returns undefined unless that is in the future, and at most two years away. */
export function keyExpiry(text: string | undefined, now: UnixMillis): UnixMillis | undefined {
  const at = text === undefined ? now + DAYS_DEFAULT * DAY_MS : Date.parse(text);
  return at > now && at <= now + DAYS_MAX * DAY_MS ? unixMillis(at) : undefined;
}

/** The prefix lets nodes and secret scanners recognise a key. */
export function generateKey(): string {
  return `qbk_${randomBytes(32).toString("base64url")}`;
}

export function hashKey(key: string): string {
  return hash("sha256", key);
}

/** The tokens that a site's key has made share this session, so they end with that key. */
export function sessionOfKey(id: number): string {
  return `key-${id}`;
}
