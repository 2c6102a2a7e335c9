// Second factors: passkeys and recovery codes.
import type {
  AuthenticationResponseJSON,
  PublicKeyCredentialCreationOptionsJSON,
  PublicKeyCredentialRequestOptionsJSON,
  RegistrationResponseJSON,
} from "@simplewebauthn/server";
import type { Origin } from "../sessions/session.ts";
import type { Clock, UserId } from "../units.ts";
import type { Role, User } from "../contract/user.ts";
import {
  CHALLENGE_LIFE_MS,
  creationOptions,
  verifyCreation,
  verifySignature,
  requestOptions,
} from "./passkeys.ts";
import { CODES, hashOfCode, newRecoveryCode } from "./recovery-codes.ts";
import type { SecondFactorRepository } from "./second-factor-repository.ts";

/** Passkeys of one user. */
const PASSKEYS_MAX = 20;

/** The second factor in a login request. */
export interface Proof {
  readonly passkey?: AuthenticationResponseJSON;
  readonly recoveryCode?: string;
}

interface Created {
  readonly name: string;
  readonly passkey: RegistrationResponseJSON;
  readonly sessionId: string;
}

export interface SecondFactors {
  readonly repository: SecondFactorRepository;
  /** The user's effective role in a session. */
  roleIn(user: User, isProved: boolean): Role;
  /** Options for creating a passkey, or undefined if the user has the maximum number. */
  offer(
    user: User,
    page: string,
    siteName: string,
  ): Promise<PublicKeyCredentialCreationOptionsJSON | undefined>;
  /** Stores a passkey. The first one comes with recovery codes, which are shown only once. */
  add(
    userId: UserId,
    page: string,
    created: Created,
    origin: Origin,
  ): Promise<{ readonly recoveryCodes: readonly string[] } | undefined>;
  /** Replaces all recovery codes. */
  renewCodes(userId: UserId, origin: Origin): Promise<readonly string[]>;
  /** The challenge for a device, or undefined if the user has no second factor. */
  ask(userId: UserId, page: string): Promise<PublicKeyCredentialRequestOptionsJSON | undefined>;
  prove(userId: UserId, page: string, proof: Proof, origin: Origin): Promise<boolean>;
}

export function createSecondFactors(
  repository: SecondFactorRepository,
  guards: { readonly staffPasskeys: boolean },
  clock: Clock,
): SecondFactors {
  const keep = async <Options extends { readonly challenge: string }>(userId: UserId, options: Options) => {
    await repository.storeChallenge(userId, options.challenge, clock(), CHALLENGE_LIFE_MS);
    return options;
  };
  const takeFor = (userId: UserId) => (challenge: string) =>
    repository.takeChallenge(userId, challenge, clock());

  const renewCodes: SecondFactors["renewCodes"] = async (userId, origin) => {
    const codes = Array.from({ length: CODES }, newRecoveryCode);
    await repository.replaceRecoveryCodes(userId, codes.map(hashOfCode), { at: clock(), origin });
    return codes;
  };

  return {
    repository,
    roleIn: ({ role }, isProved) => (guards.staffPasskeys && !isProved ? "bettor" : role),
    async offer(user, page, siteName) {
      const known = await repository.passkeys(user.id);
      if (known.length >= PASSKEYS_MAX) return undefined;
      return await keep(user.id, await creationOptions(page, siteName, user, known));
    },
    async add(userId, page, { name, passkey, sessionId }, origin) {
      const verified = await verifyCreation(page, passkey, takeFor(userId));
      if (verified === undefined) return undefined;
      const outcome = await repository.addPasskey(
        userId,
        { ...verified, name, sessionId },
        { at: clock(), origin },
      );
      if (outcome === "taken") return undefined;
      const hasCodes = (await repository.recoveryCodesLeft(userId)) > 0;
      return { recoveryCodes: hasCodes ? [] : await renewCodes(userId, origin) };
    },
    renewCodes,
    async ask(userId, page) {
      const known = await repository.passkeys(userId);
      return known.length === 0 ? undefined : await keep(userId, await requestOptions(page, known));
    },
    async prove(userId, page, { passkey, recoveryCode }, origin) {
      if (recoveryCode !== undefined) {
        return await repository.useRecoveryCode(userId, hashOfCode(recoveryCode), { at: clock(), origin });
      }
      if (passkey === undefined) return false;
      const signed = await verifySignature(page, passkey, await repository.passkeys(userId), takeFor(userId));
      if (signed === undefined) return false;
      await repository.countUse(signed.id, signed.counter);
      return true;
    },
  };
}
