// Creates and verifies passkey challenges (WebAuthn) with SimpleWebAuthn.
import { hash } from "node:crypto";
import type {
  AuthenticationResponseJSON,
  PublicKeyCredentialCreationOptionsJSON,
  PublicKeyCredentialRequestOptionsJSON,
  RegistrationResponseJSON,
} from "@simplewebauthn/server";
import { StoreError } from "../errors.ts";
import type { User } from "../contract/user.ts";
import type { Passkey, StoredPasskey } from "./second-factor-repository.ts";

/** How long a device has to answer. */
export const CHALLENGE_LIFE_MS = 5 * 60_000;
/** EdDSA, ES256 and RS256 (RFC 9053, RFC 8812): the algorithms that devices support. */
const ALGORITHMS = [-8, -7, -257];
/** 1023 bytes (WebAuthn §7.1) in base64url. */
const CREDENTIAL_ID_LENGTH_MAX = 1_364;

/** A book whose users have no passkeys does not load it. */
const library = () => import("@simplewebauthn/server");

/** Returns true once for each challenge that was issued. */
type TakeChallenge = (challenge: string) => Promise<boolean>;

/** @param origin the only origin that the passkey is valid for, such as `https://bets.example` */
export async function creationOptions(
  origin: string,
  siteName: string,
  { id, username, createdAt }: User,
  known: readonly Passkey[],
): Promise<PublicKeyCredentialCreationOptionsJSON> {
  const { generateRegistrationOptions } = await library();
  return await generateRegistrationOptions({
    rpName: siteName,
    rpID: new URL(origin).hostname,
    // A device keeps one passkey for each host and handle, and two books on one host may both have a user 1.
    userID: new Uint8Array(hash("sha256", `${id} ${createdAt}`, "buffer")),
    userName: username,
    timeout: CHALLENGE_LIFE_MS,
    attestationType: "none",
    excludeCredentials: known.map(describe),
    supportedAlgorithmIDs: ALGORITHMS,
    authenticatorSelection: { residentKey: "preferred", userVerification: "preferred" },
  });
}

/** The new passkey, or undefined if the device's answer is invalid. */
export async function verifyCreation(
  origin: string,
  response: RegistrationResponseJSON,
  takeChallenge: TakeChallenge,
): Promise<Passkey | undefined> {
  const { verifyRegistrationResponse } = await library();
  return await unlessMalformed(async () => {
    const { registrationInfo } = await verifyRegistrationResponse({
      response: await withoutAttestation(response),
      expectedChallenge: takeChallenge,
      expectedOrigin: origin,
      expectedRPID: new URL(origin).hostname,
      requireUserVerification: false,
      supportedAlgorithmIDs: ALGORITHMS,
    });
    if (registrationInfo === undefined) return undefined;
    const { id, publicKey, counter } = registrationInfo.credential;
    if (id.length > CREDENTIAL_ID_LENGTH_MAX) return undefined;
    const transports = (response.response.transports ?? []).filter((name) => /^[a-z-]{1,16}$/.test(name));
    return {
      credentialId: id,
      publicKey: Buffer.from(publicKey).toString("base64url"),
      counter,
      transports: transports.slice(0, 7),
    };
  });
}

export async function requestOptions(
  origin: string,
  known: readonly Passkey[],
): Promise<PublicKeyCredentialRequestOptionsJSON> {
  const { generateAuthenticationOptions } = await library();
  return await generateAuthenticationOptions({
    rpID: new URL(origin).hostname,
    timeout: CHALLENGE_LIFE_MS,
    allowCredentials: known.map(describe),
    userVerification: "preferred",
  });
}

/** The passkey that signed, with its new counter; undefined if none of them did. */
export async function verifySignature(
  origin: string,
  response: AuthenticationResponseJSON,
  known: readonly StoredPasskey[],
  takeChallenge: TakeChallenge,
): Promise<{ readonly id: number; readonly counter: number } | undefined> {
  const passkey = known.find(({ credentialId }) => credentialId === response.id);
  if (passkey === undefined) return undefined;
  const { verifyAuthenticationResponse } = await library();
  return await unlessMalformed(async () => {
    const { verified, authenticationInfo } = await verifyAuthenticationResponse({
      response,
      expectedChallenge: takeChallenge,
      expectedOrigin: origin,
      expectedRPID: new URL(origin).hostname,
      credential: {
        id: passkey.credentialId,
        publicKey: new Uint8Array(Buffer.from(passkey.publicKey, "base64url")),
        counter: passkey.counter,
      },
      requireUserVerification: false,
    });
    return verified ? { id: passkey.id, counter: authenticationInfo.newCounter } : undefined;
  });
}

function describe({ credentialId, transports }: Passkey) {
  return { id: credentialId, transports: [...transports] };
}

/**
 * Attestation is not requested, but some browsers send it. It is dropped unread, because the library would fetch URLs
 * from its certificates.
 */
async function withoutAttestation(answer: RegistrationResponseJSON): Promise<RegistrationResponseJSON> {
  const { decodeAttestationObject, isoCBOR } = await import("@simplewebauthn/server/helpers");
  const bytes = new Uint8Array(Buffer.from(answer.response.attestationObject, "base64url"));
  const plain = new Map<string, string | Uint8Array | Map<string, string>>([
    ["fmt", "none"],
    ["attStmt", new Map()],
    ["authData", decodeAttestationObject(bytes).get("authData")],
  ]);
  const attestationObject = Buffer.from(isoCBOR.encode(plain)).toString("base64url");
  return { ...answer, response: { ...answer.response, attestationObject } };
}

/** The library throws for every invalid answer. Store failures are rethrown. */
async function unlessMalformed<Result>(read: () => Promise<Result>): Promise<Result | undefined> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof StoreError) throw error;
    return undefined;
  }
}
