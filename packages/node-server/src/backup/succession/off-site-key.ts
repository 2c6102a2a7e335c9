// Signatures by the operator's backup key. It is an X25519 key, which is the same curve as Ed25519 in another form, so it
// can sign as in Signal's XEdDSA. Every node has its public half already, and no server has the private one.
// The arithmetic comes from the library that age uses, and node:crypto alone decides whether a signature is valid.
//
// So an operator needs no second key. A shared secret would not do, because a machine that can verify it can also forge
// it.
import { createPublicKey, hash, randomBytes, verify } from "node:crypto";
import { ed25519 } from "@noble/curves/ed25519.js";
import { bytesToNumberLE } from "@noble/curves/utils.js";
import { bech32 } from "@scure/base";

/** Both are in the text form of age. */
export interface OffSiteKey {
  readonly privateKey: string;
  readonly publicKey: string;
}

/** Returns an Ed25519 signature (RFC 8032 §5.1.6), in base64. */
export function signOffSite({ privateKey }: OffSiteKey, message: string): string {
  const { BASE, Fn } = ed25519.Point;
  const scalarOf = (...parts: Uint8Array[]): bigint =>
    Fn.create(bytesToNumberLE(hash("sha512", Buffer.concat(parts), "buffer")));
  // RFC 7748 §5 clears the three lowest bits and the highest, and sets the one below that.
  const clamped = Fn.create(BigInt.asUintN(251, numberIn(privateKey) / 8n) * 8n + 2n ** 254n);
  // An X25519 key leaves the sign of its point open, so both sides take the point with the even x.
  const secret = BASE.multiply(clamped).x % 2n === 0n ? clamped : Fn.neg(clamped);
  const nonce = scalarOf(Fn.toBytes(secret), Buffer.from(message), randomBytes(64));
  const point = BASE.multiply(nonce).toBytes();
  const challenge = scalarOf(point, BASE.multiply(secret).toBytes(), Buffer.from(message));
  return Buffer.concat([point, Fn.toBytes(Fn.add(nonce, Fn.mul(challenge, secret)))]).toString("base64");
}

export function isSignedOffSite(publicKey: string, message: string, signature: string): boolean {
  // One mistyped key in the settings must not hide the signature of another.
  if (bech32.decodeUnsafe(publicKey) === undefined) return false;
  const { Fp } = ed25519.Point;
  const u = Fp.create(numberIn(publicKey));
  // RFC 7748 §4.1 gives the point's other form.
  const y = Fp.div(Fp.sub(u, 1n), Fp.add(u, 1n));
  const jwk = { kty: "OKP", crv: "Ed25519", x: Buffer.from(Fp.toBytes(y)).toString("base64url") };
  const key = createPublicKey({ key: jwk, format: "jwk" });
  return verify(null, Buffer.from(message), key, Buffer.from(signature, "base64"));
}

function numberIn(key: string): bigint {
  return bytesToNumberLE(bech32.decodeToBytes(key).bytes);
}
