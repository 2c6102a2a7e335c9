// Search by words, without regard to order, case and accents. It uses the runtime's Unicode tables, so `apply` may
// fold only characters that all versions of these treat alike.

/** Letters that Unicode does not split into a base letter and an accent. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = {
  ß: "ss",
  æ: "ae",
  œ: "oe",
  ø: "o",
  ł: "l",
  đ: "d",
  ð: "d",
  þ: "th",
  ħ: "h",
  ı: "i",
  ς: "σ",
  "’": "'",
};
const SPECIAL_LETTER = new RegExp(`[${Object.keys(PLAIN_LETTERS).join("")}]`, "g");

/**
 * Only Latin, Greek and Cyrillic letters, accents and dashes are folded, because all versions of Unicode fold them
 * alike.
 */
const FOLDABLE = /[ -\u024f\u0386-\u03ce\u0400-\u04ff\u1e00-\u1eff\u2010-\u2019]+|[\u0300-\u036f]+/g;

/** A test whether some texts together contain every word of the query. A part of a word is enough. */
export function wordSearch(query: string): (texts: readonly string[]) => boolean {
  const words = fold(query).match(/\S+/g);
  if (words === null) return () => true;
  return (texts) => {
    const folded = fold(texts.join(" "));
    return words.every((word) => folded.includes(word));
  };
}

/** Like `fold`, but the same on every machine, so that `apply` may use it. */
export function foldAlike(text: string): string {
  return text.replace(FOLDABLE, fold);
}

/** The text without case and accents. */
export function fold(text: string): string {
  // A search folds thousands of texts, and most need no more than this.
  if (/^[ -~]*$/.test(text)) return text.toLowerCase();
  return text
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/[\u0300-\u036f]/g, "")
    .replaceAll(/\p{Dash}/gu, "-")
    .replaceAll(SPECIAL_LETTER, (letter) => PLAIN_LETTERS[letter] ?? letter);
}
