// A house can replace the key that signs its checkpoints. Each key signs its successor.

import { checkObject, checkText } from "../../kernel/base/arguments.ts";
import { asciiBytes } from "../../kernel/base/bytes/byte-strings.ts";
import { fromBase64 } from "../../kernel/base/hash/base64.ts";
import { parsedKey } from "./checkpoint.ts";
import { ed25519Verifies } from "./ed25519.ts";

/** A key that has a successor. It may be in other hands, so its signature alone proves nothing. */
export interface RetiredKey {
  readonly key: string;
  /** Its signature over the next key, in base64. */
  readonly handover: string;
}

/** No checkpoint reads like this, because an origin has no spaces. */
export function handoverText(next: string): string {
  return `quorumbook hands over to\n${next}\n`;
}

/**
 * Returns whether the house's key is the trusted one, or follows from it by signed handovers.
 *
 * @param keys the answer of `GET /api/receipt-key`
 */
export async function verifyHandovers(
  trusted: string,
  keys: { readonly key: string; readonly retired?: readonly RetiredKey[] | undefined },
): Promise<boolean> {
  checkText(trusted, "trusted");
  checkObject(keys, "keys", "an object with key and retired", "key");
  let next = keys.key;
  for (const { key, handover } of [...(keys.retired ?? [])].reverse()) {
    if (next === trusted) break;
    const [signer, signature] = [parsedKey(key), fromBase64(handover)];
    if (signer === undefined || signature === undefined || parsedKey(next) === undefined) return false;
    if (!(await ed25519Verifies(signer.publicKey, signature, asciiBytes(handoverText(next))))) return false;
    next = key;
  }
  return next === trusted;
}
