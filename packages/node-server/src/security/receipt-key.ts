// The key that checkpoints are signed with: one for the whole cluster, so that a bettor needs one public key only.
import {
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  hkdfSync,
  type KeyObject,
  sign,
} from "node:crypto";
import { type RetiredKey, verifierKey } from "@quorumbook/betting-core";
import { handoverText } from "@quorumbook/betting-core/internal";

const SEED_BYTES = 32;
/** That lasts for five years of monthly rotations, and takes 12 KB. */
const RETIRED_MAX = 60;
/** In PKCS #8, these bytes stand before the seed of an Ed25519 key (RFC 8410 §7). */
const PKCS8_ED25519 = Buffer.from("302e020100300506032b657004220420", "hex");

/**
 * Reads the key in a PEM file.
 *
 * @throws Error if it is not a private Ed25519 key
 */
export function receiptKeyOf(pem: string): KeyObject {
  const key = createPrivateKey(pem);
  if (key.asymmetricKeyType !== "ed25519") throw new Error("not a private key of Ed25519");
  return key;
}

/**
 * Derives the key from the cluster secret, for clusters without a key file. That trusts nobody new: the secret already
 * admits its holder to the cluster. Without a secret the key is random and lost at a restart, which suits only
 * experiments.
 */
export function receiptKeyFor(clusterId: string, clusterSecret: string | undefined): KeyObject {
  if (clusterSecret === undefined) return generateKeyPairSync("ed25519").privateKey;
  const seed = hkdfSync("sha256", clusterSecret, "", `quorumbook receipts of ${clusterId}`, SEED_BYTES);
  const der = Buffer.concat([PKCS8_ED25519, Buffer.from(seed)]);
  return createPrivateKey({ key: der, format: "der", type: "pkcs8" });
}

/**
 * Writes the key as a file that also names the history it has signed for. A restored cluster has another id, and with
 * this file
 * keeps its public key and the key's name. PEM allows text before its block.
 */
export function receiptKeyFile(key: KeyObject, origin: string, retired: readonly RetiredKey[] = []): string {
  const lines = retired.map((old) => `retired: ${old.key} ${old.handover}\n`);
  return `origin: ${origin}\n${lines.join("")}${key.export({ format: "pem", type: "pkcs8" })}`;
}

export function originIn(pem: string): string | undefined {
  return /^origin: (\S+)/.exec(pem)?.[1];
}

export function retiredIn(pem: string): RetiredKey[] {
  return Array.from(pem.matchAll(/^retired: (\S+) (\S+)/gm), ([, key = "", handover = ""]) => ({
    key,
    handover,
  }));
}

/** Returns the file of a new key, to which the key in `pem` hands over. @param name counts if `pem` names no history */
export function nextReceiptKeyFile(pem: string, name: string): string {
  const [old, origin] = [receiptKeyOf(pem), originIn(pem) ?? name];
  const next = generateKeyPairSync("ed25519").privateKey;
  const handover = sign(null, Buffer.from(handoverText(verifierKeyOf(next, origin))), old).toString("base64");
  const retired = [...retiredIn(pem), { key: verifierKeyOf(old, origin), handover }];
  return receiptKeyFile(next, origin, retired.slice(-RETIRED_MAX));
}

/** Returns the public key with its name, as `verifyReceipt` takes it. */
export function verifierKeyOf(key: KeyObject, origin: string): string {
  const { x = "" } = createPublicKey(key).export({ format: "jwk" });
  return verifierKey(origin, Buffer.from(x, "base64url"));
}

/** Undoes `verifierKeyOf`. */
export function publicKeyIn(text: string): KeyObject {
  const x = Buffer.from(text.split("+").slice(2).join("+"), "base64").subarray(1).toString("base64url");
  return createPublicKey({ key: { kty: "OKP", crv: "Ed25519", x }, format: "jwk" });
}
