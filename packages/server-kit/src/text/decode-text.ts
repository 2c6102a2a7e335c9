import {
  getBOMEncoding,
  legacyHookDecode,
  normalizeEncoding,
  TextDecoder,
} from "@exodus/bytes/encoding-browser.js";
import { InputError } from "./input-error.ts";

const [CR, LF] = [0x0d, 0x0a];
/** The first bytes of files that are often mistaken for text, in hex. */
const BINARY_FILES = [
  ["504b0304", "a workbook or zip archive. Save it as CSV UTF-8"],
  ["d0cf11e0", "an Excel workbook. Save it as CSV UTF-8"],
  ["1f8b", "compressed with gzip. Unpack it first"],
] as const;

/** The file's bytes are no text in the encoding that was tried. A caller that takes the name of another one says how. */
export class EncodingError extends InputError {}

/**
 * The text of a file, without a byte-order mark and with `\n` at the ends of lines. It never guesses, because a wrong
 * guess changes names without a warning.
 *
 * @param encoding that of a file without a byte-order mark
 * @throws InputError
 */
export function decodeText(file: Uint8Array | string, encoding = "utf-8"): string {
  const text = typeof file === "string" ? file : decodeBytes(file, encoding);
  if (text.includes("\0")) throw new InputError("the file is not plain text. Save it as CSV in UTF-8");
  return withPlainLineEnds(text.replace(/^\uFEFF+/, ""));
}

/** For a file of which only an ASCII part counts, such as a key. Bytes that are no text become U+FFFD. */
export function decodeLeniently(file: Uint8Array): string {
  return legacyHookDecode(file);
}

/** The standard name of an encoding such as `latin1`. @throws InputError */
export function readEncoding(name: string): string {
  const encoding = normalizeEncoding(name);
  if (encoding === null || encoding === "replacement")
    throw new InputError(
      `"${name}" is not an encoding. Name one such as windows-1252, windows-1250 or shift_jis`,
    );
  return encoding;
}

/** It works in pieces, because one search that finds millions of lines takes hundreds of megabytes. */
function withPlainLineEnds(text: string): string {
  if (!text.includes("\r")) return text;
  const pieces = text.match(/[^]{1,65536}(?:\r?\n)?/g) ?? [];
  return pieces.map((piece) => piece.split(/\r\r\n|\r\n?/).join("\n")).join("");
}

/** Turns the usual CR LF into LF. As text, a large file would need two more copies for that, each of twice its size. */
function withoutReturns(bytes: Uint8Array): Uint8Array {
  if (!bytes.includes(CR)) return bytes;
  const kept = new Uint8Array(bytes.length);
  let length = 0;
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at] ?? 0;
    if (byte !== CR || bytes[at + 1] !== LF || bytes[at - 1] === CR) kept[length++] = byte;
  }
  return kept.subarray(0, length);
}

function decodeBytes(bytes: Uint8Array, named: string): string {
  const start = Array.from(bytes.subarray(0, 4), (byte) => byte.toString(16).padStart(2, "0")).join("");
  const binary = BINARY_FILES.find(([signature]) => start.startsWith(signature));
  if (binary !== undefined) throw new InputError(`the file is ${binary[1]}`);
  const encoding = getBOMEncoding(bytes) ?? readEncoding(named);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(
      encoding === "utf-8" ? withoutReturns(bytes) : bytes,
    );
  } catch {
    const text = legacyHookDecode(bytes, encoding);
    const line = text.slice(0, text.indexOf("\uFFFD")).split(/\r\n?|\n/).length;
    throw new EncodingError(`line ${line} is not ${encoding.toUpperCase()}. Save the file as UTF-8`);
  }
}
