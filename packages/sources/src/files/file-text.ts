// The text of a file. Excel's plain "CSV" is not UTF-8: in western countries it is Windows-1252.
import { decodeText } from "@quorumbook/server-kit/text";

/** Copies from these two sources come in Windows-1252 too. Their languages leave no doubt about its letters. */
const WESTERN_SOURCES = /^Div,Date,|"matchID"/;
/**
 * What other encodings look like when they are read as Windows-1252: signs and rare letters where they have letters
 * of their own, or whole words without a plain letter.
 */
const NOT_WESTERN = /[^\t\n\r -~À-ÏÑ-ÖØ-Üß-ïñ-öø-ü\u00A0ºª£€–—‘’“”…´°§„•«»]|[À-ü]{3}|[ÂÃÄÅ][^ -~À-ü]/;
/** A western list may name a referee from abroad. Another encoding has odd letters far more often. */
const USUAL_PER_ODD = 20;
const ODD_LETTERS_MAX = 100;
const ACCENTED_WORD = /\p{L}{0,20}[^\s!-~]\p{L}{0,20}/u;

/** @returns with the text, a note if a person should check its letters @throws InputError */
export function textOfFile(file: Uint8Array | string): { text: string; notes: string[] } {
  try {
    return { text: decodeText(file), notes: [] };
  } catch (error) {
    if (typeof file === "string") throw error;
    const western = new TextDecoder("windows-1252").decode(file);
    if (WESTERN_SOURCES.test(western.slice(0, 200))) return { text: decodeText(western), notes: [] };
    const [before = "", ...odd] = western.split(NOT_WESTERN, ODD_LETTERS_MAX + 2);
    const needed = odd.length * USUAL_PER_ODD;
    if (odd.length > ODD_LETTERS_MAX || western.split(/[À-ü]/, needed + 1).length <= needed) throw error;
    const [example] = ACCENTED_WORD.exec(western.slice(odd.length > 0 ? before.lastIndexOf(" ") + 1 : 0)) ?? [
      "a name",
    ];
    const note = `Its letters are read as Windows-1252. If ${example} is misspelt, save the file as UTF-8.`;
    return { text: decodeText(western), notes: [note] };
  }
}

export function isWorkbook(file: Uint8Array | string): file is Uint8Array<ArrayBuffer> {
  return typeof file !== "string" && [0x50, 0x4b, 3, 4].every((byte, at) => file[at] === byte);
}
