// Port: passkeys, recovery codes and challenges. Every implementation passes
// test/contract/second-factor-repository-contract.ts.
import type { Attribution } from "../storage/audit-log.ts";
import type { UnixMillis, UserId } from "../units.ts";

/** The public side of a key that a device, a phone or a security key keeps (WebAuthn). */
export interface Passkey {
  /** As WebAuthn names it, in base64url. */
  readonly credentialId: string;
  /** COSE, in base64url. */
  readonly publicKey: string;
  /** The device's signature counter. Many devices always report 0. */
  readonly counter: number;
  readonly transports: readonly string[];
}

export interface StoredPasskey extends Passkey {
  readonly id: number;
  /** The name that its owner chose. */
  readonly name: string;
  readonly createdAt: UnixMillis;
}

export interface NewPasskey extends Passkey {
  readonly name: string;
  /** The session that added it, which then counts as verified. */
  readonly sessionId: string;
}

/** Codes are kept as hashes only. @throws StoreError from every method */
export interface SecondFactorRepository {
  /** Oldest first. */
  passkeys(userId: UserId): Promise<readonly StoredPasskey[]>;
  /** Ends the user's other sessions that had no second factor. Returns "taken" if the key is known already. */
  addPasskey(userId: UserId, passkey: NewPasskey, by: Omit<Attribution, "actor">): Promise<"added" | "taken">;
  /**
   * Removing the last one also removes the recovery codes. Returns false if the user has no such passkey, and "last" if
   * `keepsLast` kept it.
   */
  removePasskey(
    userId: UserId,
    id: number,
    by: Omit<Attribution, "actor"> & { readonly keepsLast?: boolean },
  ): Promise<boolean | "last">;
  /** Removes all second factors of a user and ends the user's sessions. */
  reset(userId: UserId, by: Attribution): Promise<void>;
  countUse(passkeyId: number, counter: number): Promise<void>;
  recoveryCodesLeft(userId: UserId): Promise<number>;
  /** All earlier codes are void. */
  replaceRecoveryCodes(
    userId: UserId,
    hashes: readonly string[],
    by: Omit<Attribution, "actor">,
  ): Promise<void>;
  /** True once for each code. */
  useRecoveryCode(userId: UserId, hash: string, by: Omit<Attribution, "actor">): Promise<boolean>;
  /** Stores a challenge until it expires, and deletes expired ones. */
  storeChallenge(userId: UserId, challenge: string, at: UnixMillis, lifeMs: number): Promise<void>;
  /** True once for each challenge that this user was given and that has not expired. */
  takeChallenge(userId: UserId, challenge: string, at: UnixMillis): Promise<boolean>;
}
