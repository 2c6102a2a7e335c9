// Signatures by the operator's backup key. It is an X25519 key, which is the same curve as Ed25519 in another form, so it
// can sign as in Signal's XEdDSA. Every node has its public half already, and no server has the private one.
import { createPublicKey, generateKeyPairSync, hash, verify } from "node:crypto";

const FIELD = 2n ** 255n - 19n;
const ORDER = 2n ** 252n + 27742317777372353535851937790883648493n;
const BECH32 = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";

/** Both are in the text form of age. */
export interface OffSiteKey {
  readonly privateKey: string;
  readonly publicKey: string;
}

/** Returns an Ed25519 signature (RFC 8032 §5.1.6), in base64. */
export function signOffSite({ privateKey, publicKey }: OffSiteKey, message: string): string {
  // A new Ed25519 key is a random scalar with its point, which is just what a nonce is.
  const { d = "", x = "" } = generateKeyPairSync("ed25519").privateKey.export({ format: "jwk" });
  const nonce = scalarOf(hash("sha512", Buffer.from(d, "base64url"), "buffer"));
  const point = Buffer.from(x, "base64url");
  const challenge = numberOf(
    hash("sha512", Buffer.concat([point, edwardsOf(publicKey), Buffer.from(message)]), "buffer"),
  );
  const secret = scalarOf(keyBytesIn(privateKey)) % ORDER;
  // An X25519 key leaves the sign of its point open. Only the signature that verifies may leave this function.
  const signature = [secret, ORDER - secret]
    .map((scalar) => Buffer.concat([point, bytesOf((nonce + challenge * scalar) % ORDER)]).toString("base64"))
    .find((candidate) => isSignedOffSite(publicKey, message, candidate));
  if (signature === undefined)
    throw new RangeError("the two halves of the backup key do not belong together");
  return signature;
}

export function isSignedOffSite(publicKey: string, message: string, signature: string): boolean {
  const x = edwardsOf(publicKey).toString("base64url");
  const key = createPublicKey({ key: { kty: "OKP", crv: "Ed25519", x }, format: "jwk" });
  return verify(null, Buffer.from(message), key, Buffer.from(signature, "base64"));
}

/** y = (u − 1) / (u + 1), by RFC 7748 §4.1. The division is a power, by Fermat's little theorem. */
function edwardsOf(publicKey: string): Buffer {
  const u = numberOf(keyBytesIn(publicKey));
  let [y, square] = [u - 1n + FIELD, u + 1n];
  for (let exponent = FIELD - 2n; exponent > 0n; exponent /= 2n) {
    if (exponent % 2n === 1n) y = (y * square) % FIELD;
    square = (square * square) % FIELD;
  }
  return bytesOf(y);
}

/** After the last 1, each of 52 letters has five bits. Four bits of padding and a checksum follow the key. */
function keyBytesIn(text: string): Buffer {
  let bits = 0n;
  for (const letter of text.toLowerCase().slice(-58, -6)) bits = bits * 32n + BigInt(BECH32.indexOf(letter));
  return bytesOf(bits / 16n).reverse();
}

/** RFC 7748 §5 clears the three lowest bits and the highest, and sets the one below that. */
function scalarOf(bytes: Buffer): bigint {
  return ((numberOf(bytes) % 2n ** 254n) / 8n) * 8n + 2n ** 254n;
}

function numberOf(littleEndian: Buffer): bigint {
  return littleEndian.reduceRight((sum, byte) => sum * 256n + BigInt(byte), 0n);
}

function bytesOf(number: bigint): Buffer {
  return Buffer.from(number.toString(16).padStart(64, "0"), "hex").reverse();
}
