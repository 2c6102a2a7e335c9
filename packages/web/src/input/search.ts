// Search by words, in any order, whatever the case and the accents.

/** Letters that Unicode does not split into a base letter and an accent. */
const LETTERS: Record<string, string> = {
  ß: "ss",
  æ: "ae",
  œ: "oe",
  ø: "o",
  ł: "l",
  đ: "d",
  ð: "d",
  ı: "i",
  ς: "σ",
};
/** Short names that are no part of the full name. */
const SHORT_NAMES = new Map([
  ["utd", /united/],
  ["spurs", /hotspur|tottenham/],
  ["wolves", /wolverhampton/],
  ["barca", /barcelona/],
  ["munich", /munchen/],
  ["cologne", /koln/],
  ["psg", /paris s/],
]);

/** Whether the text has every word of the query: "man city" finds "Manchester City", "koeln" and "koln" find "Köln". */
export function matchesWords(text: string, query: string): boolean {
  const words = fold(query).match(/[\p{L}\p{N}]+/gu);
  if (words === null) return true;
  const folded = fold(`${text} ${text.normalize("NFD").replaceAll("\u0308", "e")}`);
  return words
    .filter((word, position) => position === 0 || !/^vs?$/.test(word))
    .every((word) => folded.includes(word) || SHORT_NAMES.get(word)?.test(folded));
}

function fold(text: string): string {
  return text
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[\p{M}'’]/gu, "")
    .replace(/\P{ASCII}/gu, (letter) => LETTERS[letter] ?? letter);
}
