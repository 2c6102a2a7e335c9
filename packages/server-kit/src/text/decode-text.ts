import {
  getBOMEncoding,
  legacyHookDecode,
  normalizeEncoding,
  TextDecoder,
  TextEncoder,
} from "@exodus/bytes/encoding-browser.js";
import { accentedWords } from "./accented-words.ts";
import { InputError } from "./input-error.ts";

const [CR, LF] = [0x0d, 0x0a];
const SAVE_AS_UTF8 = 'Save the file as UTF-8, which Excel calls "CSV UTF-8"';
/** The first bytes of files that are often mistaken for text, in hex. */
const BINARY_FILES = [
  ["504b0304", "a workbook or zip archive. Save it as CSV UTF-8"],
  ["d0cf11e0", "an Excel workbook. Save it as CSV UTF-8"],
  ["1f8b", "compressed with gzip. Unpack it first"],
] as const;

/** The file's bytes are no text in the encoding that was tried. A caller that takes the name of another one says how. */
export class EncodingError extends InputError {
  /**
   * What the caller can advise: to name an encoding, to name another one, to drop the name that was given, or to name
   * UTF-8 in place of the one that the file declares. Undefined if no name would help.
   */
  readonly remedy: "name" | "nameOther" | "dropName" | "nameUtf8" | undefined;

  constructor(reason: string, remedy: EncodingError["remedy"]) {
    super(reason);
    this.remedy = remedy;
  }
}

/**
 * The text of a file, without a byte-order mark and with `\n` at the ends of lines. It never guesses, because a wrong
 * guess changes names without a warning. For the same reason, it refuses to read UTF-8 with accents in another encoding.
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
  const marked = getBOMEncoding(bytes);
  const encoding = marked ?? readEncoding(named);
  if (marked === null && encoding !== "utf-8") refuseUtf8(bytes, encoding);
  const text = strictText(encoding === "utf-8" ? withoutReturns(bytes) : bytes, encoding);
  if (text !== undefined) return text;
  const lenient = legacyHookDecode(bytes, encoding);
  const line = lenient.slice(0, lenient.indexOf("\uFFFD")).split(/\r\n?|\n/).length;
  const fault = `line ${line} is not ${encoding.toUpperCase()}`;
  if (marked !== null || (encoding === "utf-8" && hasMostlyValidAccents(lenient)))
    throw new EncodingError(
      `${fault}, although other parts of the file are. Type that line again`,
      undefined,
    );
  throw new EncodingError(`${fault}. ${SAVE_AS_UTF8}`, encoding === "utf-8" ? "name" : "nameOther");
}

function strictText(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Most legacy encodings accept any bytes, so they would turn each accent into two wrong letters without an error. */
function refuseUtf8(bytes: Uint8Array, encoding: string): void {
  // Text in UTF-16 has zeros, and text in UTF-8 has none.
  const text = bytes.includes(0) ? undefined : strictText(bytes, "utf-8");
  const [word] = accentedWords(text ?? "", 1);
  if (word === undefined) return;
  const garbled = legacyHookDecode(new TextEncoder().encode(word), encoding);
  throw new EncodingError(
    `the file is UTF-8, and ${encoding} would turn "${word}" into "${garbled}"`,
    "dropName",
  );
}

/** Naming a legacy encoding for such a file would garble more letters than it repairs. */
function hasMostlyValidAccents(text: string): boolean {
  const accents = text.slice(0, 1_000_000).replaceAll(/\p{ASCII}+/gu, "");
  const valid = accents.replaceAll("\uFFFD", "").length;
  return valid > 0 && valid * 2 >= accents.length;
}
