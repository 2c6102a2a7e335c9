/** Invisible marks that come along with pasted text. The joiners U+200C and U+200D stay: Persian and emoji need them. */
const INVISIBLE = /[\u00AD\u200B\u200E\u200F\u202A-\u202E\u2060\u2066-\u2069\uFEFF]/g;

/** One spelling for names that look the same: composed (NFC), no invisible marks, single blanks between words. */
export function cleanText(text: string): string {
  return text.replaceAll(INVISIBLE, "").normalize("NFC").replaceAll(/\s+/g, " ").trim();
}
