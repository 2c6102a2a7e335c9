// The text of a file, and what lets a person check its encoding.
import { accentedWords, decodeText } from "@quorumbook/server-kit/text";

const SAMPLE_WORDS = 6;
const [TAB, LF, CR, SPACE] = [0x09, 0x0a, 0x0d, 0x20];
/** The first bytes of the byte-order marks, which overrule a named encoding. */
const MARKS = /^(\xef\xbb\xbf|\xff\xfe|\xfe\xff)/;

/** @returns with the text, some sample words if a person has named the encoding @throws InputError */
export function textOfFile(
  file: Uint8Array | string,
  encoding: string | undefined,
): { text: string; notes: string[] } {
  if (typeof file === "string") return { text: decodeText(file), notes: [] };
  const text = decodeText(unfolded(file), encoding);
  return { text, notes: encodingNotes(file, text, encoding) };
}

/** Only a person can tell whether the encoding that they have named is right, so this shows them some of its words. */
export function encodingNotes(file: Uint8Array, text: string, encoding: string | undefined): string[] {
  const words = encoding === undefined || MARKS.test(startOf(file)) ? [] : accentedWords(text, SAMPLE_WORDS);
  const note = `Its letters are read as ${encoding}. If one of these words is misspelt, name another encoding: ${words.join(", ")}.`;
  return words.length === 0 ? [] : [note];
}

/** The first bytes, each as one character. */
export function startOf(file: Uint8Array): string {
  return String.fromCodePoint(...file.subarray(0, 100));
}

/** A calendar may fold a line between the bytes of one letter (RFC 5545, 3.1). Any other file stays as it is. */
export function unfolded(file: Uint8Array): Uint8Array {
  if (!/^\s*BEGIN:VCALENDAR/i.test(startOf(file).replace(MARKS, ""))) return file;
  const kept = new Uint8Array(file.length);
  let length = 0;
  for (let at = 0; at < file.length; at++) {
    const next = at + (file[at] === CR && file[at + 1] === LF ? 2 : 1);
    const isFold = (file[at] === CR || file[at] === LF) && (file[next] === SPACE || file[next] === TAB);
    if (isFold) at = next;
    else kept[length++] = file[at] ?? 0;
  }
  return kept.subarray(0, length);
}

export function isWorkbook(file: Uint8Array | string): file is Uint8Array<ArrayBuffer> {
  return typeof file !== "string" && [0x50, 0x4b, 3, 4].every((byte, at) => file[at] === byte);
}
