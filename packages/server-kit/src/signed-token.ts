// JWTs with an Ed25519 signature (RFC 7519, RFC 8037). WebCrypto, which jose uses, costs more than the signature itself,
// so these go to node:crypto directly. A test compares the verdicts with jose's.
import { type KeyObject, sign, verify } from "node:crypto";

export type Claims = Readonly<Record<string, unknown>>;

export interface CheckedToken {
  readonly keyId: string;
  readonly claims: Claims & { readonly sub: string; readonly iat: number; readonly exp: number };
}

export interface TokenCheck {
  readonly issuer: string;
  readonly audience: string;
  readonly nowMs: number;
  keyOf(header: { alg: string; kid: string }): KeyObject | undefined | Promise<KeyObject>;
}

const COMPACT = /^([\w-]+)\.([\w-]+)\.([\w-]+)$/;
const utf8 = new TextDecoder("utf-8", { fatal: true });

export function signToken(claims: Claims, keyId: string, key: KeyObject): string {
  const signed = `${encode({ alg: "EdDSA", typ: "JWT", kid: keyId })}.${encode(claims)}`;
  return `${signed}.${sign(null, Buffer.from(signed), key).toString("base64url")}`;
}

/** Returns undefined for every invalid token, and throws only what `keyOf` throws. */
export async function checkToken(token: string, check: TokenCheck): Promise<CheckedToken | undefined> {
  const [, head = "", body = "", signature = ""] = COMPACT.exec(token) ?? [];
  const { alg, kid, crit } = decode(head);
  // No extension is understood, so none may be critical (RFC 7515 §4.1.11).
  if ((alg !== "EdDSA" && alg !== "Ed25519") || typeof kid !== "string" || crit !== undefined)
    return undefined;
  const key = await check.keyOf({ alg, kid });
  if (key?.asymmetricKeyType !== "ed25519" || !(await isSigned(`${head}.${body}`, signature, key)))
    return undefined;

  const claims = decode(body);
  const { iss, aud, sub, iat, exp, nbf = 0 } = claims;
  if (iss !== check.issuer || ![aud].flat().includes(check.audience) || typeof sub !== "string")
    return undefined;
  if (typeof iat !== "number" || typeof exp !== "number" || typeof nbf !== "number") return undefined;
  const now = Math.floor(check.nowMs / 1000);
  return nbf <= now && now < exp ? { keyId: kid, claims: { ...claims, sub, iat, exp } } : undefined;
}

/** It runs on a thread of libuv. */
function isSigned(text: string, signature: string, key: KeyObject): Promise<boolean> {
  return new Promise((resolve) => {
    verify(null, Buffer.from(text), key, Buffer.from(signature, "base64url"), (error, isValid) =>
      resolve(!error && isValid),
    );
  });
}

function encode(fields: Claims): string {
  return Buffer.from(JSON.stringify(fields)).toString("base64url");
}

/** What is not a JSON object has no fields. */
function decode(part: string): Claims {
  // Buffer would overlook a last character that completes no byte.
  if (part.length % 4 === 1) return {};
  try {
    const value: unknown = JSON.parse(utf8.decode(Buffer.from(part, "base64url")));
    return typeof value === "object" ? { ...value } : {};
  } catch {
    return {};
  }
}
