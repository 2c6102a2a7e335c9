// Random bytes and keys come from the seed. Signatures, hashes and encryption are real.
import crypto, { type KeyObject, type webcrypto } from "node:crypto";
import { p256 } from "@noble/curves/nist.js";
import { replace } from "./replace.ts";
import { world } from "./world.ts";

/** In PKCS #8, these bytes come before the 32 of the key. */
const KEY_PREFIXES: Readonly<Record<string, string>> = {
  ed25519: "302e020100300506032b657004220420",
  x25519: "302e020100300506032b656e04220420",
  ecdsa: "3041020100301306072a8648ce3d020106082a8648ce3d030107042730250201010420",
};

function fill<View extends ArrayBufferView>(view: View): View {
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  for (let i = 0; i < bytes.length; i++) bytes[i] = world.entropy.next() * 256;
  return view;
}

const bytesOf = (size: number): Buffer => fill(Buffer.alloc(size));

const randomUUID = (): string =>
  bytesOf(16)
    .toString("hex")
    .replace(/(.{8})(.{4}).(...).(...)/, "$1-$2-4$3-8$4-");

function generateKeyPairSync(kind: string): { publicKey: KeyObject; privateKey: KeyObject } {
  const prefix = KEY_PREFIXES[kind.toLowerCase()];
  if (prefix === undefined) throw new Error(`the world cannot make a key for ${kind}`);
  const key = Buffer.concat([Buffer.from(prefix, "hex"), bytesOf(32)]);
  const privateKey = crypto.createPrivateKey({ key, format: "der", type: "pkcs8" });
  return { privateKey, publicKey: crypto.createPublicKey(privateKey) };
}

replace(Math, { random: () => world.entropy.next() });
replace(globalThis.crypto, { getRandomValues: fill, randomUUID });
replace(crypto, {
  randomBytes: (size: number, done?: (error: null, bytes: Buffer) => void) =>
    done ? done(null, bytesOf(size)) : bytesOf(size),
  randomFillSync: fill,
  randomInt: (a: number, b = 0) => Math.min(a, b) + Math.floor(Math.random() * Math.abs(b - a)),
  randomUUID,
  generateKeyPairSync,
});
replace(crypto.ECDH.prototype, {
  generateKeys(this: crypto.ECDH, encoding: BufferEncoding) {
    this.setPrivateKey(bytesOf(32));
    return this.getPublicKey(encoding);
  },
});

const { subtle } = globalThis.crypto;
replace(subtle, {
  async generateKey(
    algorithm: webcrypto.AlgorithmIdentifier,
    isExtractable: boolean,
    uses: webcrypto.KeyUsage[],
  ) {
    const pair = generateKeyPairSync(typeof algorithm === "string" ? algorithm : algorithm.name);
    const privateUses = uses.filter((use) => use !== "verify");
    return {
      privateKey: pair.privateKey.toCryptoKey(algorithm, isExtractable, privateUses),
      publicKey: pair.publicKey.toCryptoKey(algorithm, true, uses.includes("verify") ? ["verify"] : []),
    };
  },
  async sign(algorithm: webcrypto.Algorithm, key: webcrypto.CryptoKey, data: ArrayBuffer) {
    if (algorithm.name !== "ECDSA") return await world.standStillFor(() => subtle.sign(algorithm, key, data));
    // OpenSSL would draw a nonce of its own.
    const { d = "" } = crypto.KeyObject.from(key).export({ format: "jwk" });
    return Uint8Array.from(p256.sign(new Uint8Array(data), Buffer.from(d, "base64url"))).buffer;
  },
});
