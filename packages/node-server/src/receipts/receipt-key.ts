// The key that checkpoints are signed with: one for the whole cluster, so that a bettor needs one public key only.
import { createPrivateKey, generateKeyPairSync, hkdfSync, type KeyObject } from "node:crypto";

const SEED_BYTES = 32;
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
export function receiptKeyFile(key: KeyObject, origin: string): string {
  return `origin: ${origin}\n${key.export({ format: "pem", type: "pkcs8" }).toString()}`;
}

export function originIn(pem: string): string | undefined {
  return /^origin: (\S+)/.exec(pem)?.[1];
}
