// The text of a file, and what lets a person check its encoding.
import { decodeText } from "@quorumbook/server-kit/text";

const ACCENTED_WORD = /\p{L}{0,20}[^\s!-~]\S{0,20}?(?=[\s!-@[-`{-~]|$)/u;

/** @returns with the text, a sample word if a person has named the encoding @throws InputError */
export function textOfFile(
  file: Uint8Array | string,
  encoding: string | undefined,
): { text: string; notes: string[] } {
  const text = decodeText(file, encoding);
  const at = encoding === undefined ? -1 : text.search(/[^\s!-~]/);
  const [word] = (at >= 0 && ACCENTED_WORD.exec(text.slice(Math.max(0, at - 20), at + 20))) || [];
  return {
    text,
    notes:
      word === undefined
        ? []
        : [`Its letters are read as ${encoding}. If ${word} is misspelt, name another encoding.`],
  };
}

export function isWorkbook(file: Uint8Array | string): file is Uint8Array<ArrayBuffer> {
  return typeof file !== "string" && [0x50, 0x4b, 3, 4].every((byte, at) => file[at] === byte);
}
