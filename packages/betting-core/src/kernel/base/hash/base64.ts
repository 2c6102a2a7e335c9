// Base64 with padding (RFC 4648 §4). Only the canonical form is decoded.

import { checkBytes, checkTextGiven } from "../arguments.ts";

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
/** By character code; -1 outside the alphabet. */
const VALUES = /* @__PURE__ */ Int8Array.from({ length: 128 }, (_, code) =>
  ALPHABET.indexOf(String.fromCharCode(code)),
);

/** As RFC 4648 §4 has it, padded. */
export function toBase64(bytes: Uint8Array): string {
  checkBytes(bytes, "bytes");
  let text = "";
  for (let at = 0; at < bytes.length; at += 3) {
    const group = ((bytes[at] as number) << 16) | ((bytes[at + 1] ?? 0) << 8) | (bytes[at + 2] ?? 0);
    const letters = Math.min(4, bytes.length - at + 1);
    for (let letter = 0; letter < 4; letter++) {
      text += letter < letters ? ALPHABET[(group >>> (18 - letter * 6)) & 63] : "=";
    }
  }
  return text;
}

/** @returns undefined for text that {@link toBase64} cannot have made */
export function fromBase64(text: string): Uint8Array | undefined {
  checkTextGiven(text, "text");
  if (typeof text !== "string" || text.length % 4 !== 0) return undefined;
  const padding = text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0;
  const letters = text.length - padding;
  const bytes = new Uint8Array((letters * 3) >>> 2);
  let bits = 0;
  let count = 0;
  for (let letter = 0, at = 0; letter < letters; letter++) {
    const value = VALUES[text.charCodeAt(letter)] ?? -1;
    if (value < 0) return undefined;
    bits = (bits << 6) | value;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    bytes[at++] = bits >>> count;
  }
  // The bits that are left over must be 0.
  return (bits & ((1 << count) - 1)) === 0 ? bytes : undefined;
}
