// Long-lived keys of feeds and bots. A node asks auth-server about a key at its first use, and then every two seconds,
// when it also reports the uses. While auth-server is down, its last answer holds.
import { type UserId, userId } from "@quorumbook/betting-core";
import { hash } from "node:crypto";
import type { Job } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { ProblemError } from "../contract/problem-codes.ts";
import { type Scope, SCOPES } from "../contract/route.ts";
import { compileGuard } from "../contract/validation.ts";
import type { PostToAuth } from "./auth-link.ts";
import { type Identity, unauthenticated } from "./identity.ts";
import { type Role, ROLES } from "./roles.ts";

export const PROGRAM_KEY = /^qbk_[\w-]{43}$/;

const CHECK_EVERY_MS = 2_000;
const KEYS_PER_REQUEST = 100;
/** Each known key is checked every two seconds. Past this number, the customer's key that came first is dropped. */
const KNOWN_MAX = 5_000;
/** Answers carry a warning during the last two weeks of a key. */
const ENDS_SOON_MS = 14 * 86_400_000;

/** A bot on an admin's account must not receive the admins' messages, and the account of the site's key is no admin. */
const ROLE_OF_SCOPE: Readonly<Partial<Record<Scope, Role>>> = { bets: "bettor", site: "admin" };

const guard = compileGuard(
  Type.Object({
    valid: Type.Array(
      Type.Object({
        keyHash: Type.String(),
        userId: Type.String(),
        role: Type.String(),
        scope: Type.String(),
        expiresAt: Type.Integer(),
        id: Type.Integer({ minimum: 1 }),
        name: Type.String(),
        isOwnFeed: Type.Optional(Type.Boolean()),
      }),
    ),
    isLocked: Type.Optional(Type.Boolean()),
    ended: Type.Array(Type.Object({ keyHash: Type.String(), endedAt: Type.Integer() })),
  }),
);

interface ProgramKeysOptions {
  /** Without a way to auth-server, no key is valid. */
  readonly post: PostToAuth | undefined;
  /** Returns the milliseconds since 1970. */
  readonly now: () => number;
  readonly onRevoked: (users: readonly UserId[]) => void;
  /** These keys were valid at the last run. */
  readonly known?: readonly Identity[] | undefined;
  /** It is called when a key has come or gone. */
  readonly onChange?: () => void;
}

export class ProgramKeys {
  readonly #options: ProgramKeysOptions;
  /** Each valid key is stored under its hash, with the uses that are not reported yet. */
  readonly #known = new Map<string, { identity: Identity; uses: number }>();
  readonly #lookups = new Map<string, Promise<number | undefined>>();
  #checking: Promise<void> | undefined;
  readonly job: Job = {
    name: "program-keys",
    purpose: "check API keys",
    subject: "accounts",
    everyMs: CHECK_EVERY_MS,
    // auth-server may come up later than this node.
    quietMs: 30_000,
    run: () => this.check(),
  };

  constructor(options: ProgramKeysOptions) {
    this.#options = options;
    for (const identity of options.known?.filter(hasKnownRights) ?? [])
      this.#known.set(identity.keyId, { identity, uses: 0 });
  }

  get identities(): readonly Identity[] {
    return [...this.#known.values()].map(({ identity }) => identity);
  }

  /**
   * Counts one use.
   *
   * @param beforeWork called before auth-server is asked; it may throw to prevent that
   * @throws ProblemError `unauthenticated`, or `overloaded` if a new key cannot be checked
   */
  verify(key: string, beforeWork?: () => void): Identity | Promise<Identity> {
    const keyHash = hash("sha256", key);
    if (this.#known.has(keyHash)) return this.use(keyHash);
    beforeWork?.();
    const lookup = this.#lookups.get(keyHash) ?? this.#lookUp(keyHash);
    this.#lookups.set(keyHash, lookup);
    return lookup.then((endedAt) => {
      if (endedAt !== undefined) throw keyHasEnded(endedAt);
      return this.use(keyHash);
    });
  }

  /** Returns the identity of a key that was verified before, and counts no use. */
  known(key: string): Identity | undefined {
    const identity = this.#known.get(hash("sha256", key))?.identity;
    return identity !== undefined && identity.expiresAt > this.#options.now() ? identity : undefined;
  }

  /** Counts one use. @throws ProblemError `unauthenticated` */
  use(keyHash: string): Identity {
    const known = this.#known.get(keyHash);
    if (known === undefined) throw unauthenticated();
    if (known.identity.expiresAt <= this.#options.now()) throw keyHasEnded(known.identity.expiresAt);
    known.uses += 1;
    return known.identity;
  }

  /** Returns the time at which the caller's key ends, if that is soon. */
  endsSoon({ scope, expiresAt }: Identity): string | undefined {
    if (scope === undefined || expiresAt - this.#options.now() > ENDS_SOON_MS) return undefined;
    return new Date(expiresAt).toISOString();
  }

  /** Asks auth-server, whatever this node remembers. @throws ProblemError `overloaded` if it does not answer */
  async isValidNow(keyHash: string): Promise<boolean> {
    const { valid, isLocked } = await this.#ask([{ keyHash, uses: 0 }]).catch((cause: unknown) => {
      throw cannotCheck(cause);
    });
    if (isLocked) throw accountsLocked();
    return valid.some(({ keyId }) => keyId === keyHash);
  }

  isRevoked({ keyId }: Identity): boolean {
    return !this.#known.has(keyId);
  }

  /** Reports uses and drops keys that have ended. The next check makes up for a failed one. */
  check(): Promise<void> {
    this.#checking ??= this.#checkAll().finally(() => {
      this.#checking = undefined;
    });
    return this.#checking;
  }

  async #checkAll(): Promise<void> {
    const all = [...this.#known];
    while (all.length > 0) {
      const batch = all
        .splice(0, KEYS_PER_REQUEST)
        .map(([keyHash, known]) => ({ keyHash, known, uses: known.uses }));
      const { valid } = await this.#ask(batch.map(({ keyHash, uses }) => ({ keyHash, uses })));
      for (const { keyHash, known, uses } of batch) {
        known.uses -= uses;
        const current = valid.find(({ keyId }) => keyId === keyHash);
        if (current !== undefined) {
          // What the previous release has stored or answered lacks the feeds' mark.
          if (current.isOwnFeed) known.identity = current;
          continue;
        }
        this.#known.delete(keyHash);
        this.#options.onChange?.();
        this.#options.onRevoked([known.identity.userId]);
      }
    }
  }

  /** Returns when the key ended, if it has. */
  async #lookUp(keyHash: string): Promise<number | undefined> {
    try {
      const {
        valid: [identity],
        ended,
        isLocked,
      } = await this.#ask([{ keyHash, uses: 0 }]);
      if (isLocked) throw accountsLocked();
      if (identity !== undefined) this.#remember(identity);
      return ended[0]?.endedAt;
    } catch (cause) {
      throw cause instanceof ProblemError ? cause : cannotCheck(cause);
    } finally {
      this.#lookups.delete(keyHash);
    }
  }

  #remember(identity: Identity): void {
    const dropped =
      this.#known.size < KNOWN_MAX
        ? undefined
        : [...this.#known.values()].find((known) => known.identity.role === "bettor");
    if (dropped !== undefined) {
      this.#known.delete(dropped.identity.keyId);
      this.#options.onRevoked([dropped.identity.userId]);
    }
    this.#known.set(identity.keyId, { identity, uses: 0 });
    this.#options.onChange?.();
  }

  async #ask(keys: readonly { keyHash: string; uses: number }[]) {
    if (this.#options.post === undefined) return { valid: [], ended: [], isLocked: false };
    const answer = await this.#options.post("keys/check", { keys });
    if (!guard.accepts(answer)) throw new Error("auth-server's response is not a list of keys");
    const valid = answer.valid.filter(hasKnownRights).map(
      ({ keyHash, userId: user, role, scope, expiresAt, id, name, isOwnFeed }): Identity => ({
        userId: userId(user),
        role: ROLE_OF_SCOPE[scope] ?? role,
        ...(scope === "bets" && role !== "bettor" && { isStaffAsBettor: true }),
        programKey: { id, name },
        ...(isOwnFeed === true && { isOwnFeed }),
        scope,
        keyId: keyHash,
        issuedAt: 0,
        expiresAt,
      }),
    );
    return { valid, ended: answer.ended, isLocked: answer.isLocked === true };
  }
}

/** A later release may add roles and scopes. Such a key grants nothing here, and must not hold up the check of the others. */
function hasKnownRights<Key extends { readonly role: string; readonly scope?: string }>(
  key: Key,
): key is Key & { readonly role: Role; readonly scope: Scope } {
  return ROLES.some((role) => role === key.role) && SCOPES.some((scope) => scope === key.scope);
}

/** Only the holder of a real key gets this, so it tells a stranger nothing. */
function keyHasEnded(at: number): ProblemError {
  const detail = `This key ended at ${new Date(at).toISOString()}. Create a new one.`;
  return new ProblemError({
    code: "unauthenticated",
    detail,
    facts: { keyEndedAt: new Date(at).toISOString() },
  });
}

/** A program retries after this, whereas it would give up on a key that is called invalid. */
function accountsLocked(): ProblemError {
  const detail = "The user database was reverted, so API keys are locked until the operator has repaired it.";
  return new ProblemError({ code: "overloaded", detail, retryAfter: 10 });
}

function cannotCheck(cause: unknown): ProblemError {
  const detail = "The key cannot be checked because auth-server does not respond. Try again.";
  return new ProblemError({ code: "overloaded", detail, retryAfter: 1 }, { cause });
}
