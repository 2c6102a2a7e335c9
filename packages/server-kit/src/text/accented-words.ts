const ACCENT = /\P{ASCII}/gu;
/** Each side of a word is cut at this length. */
const SIDE_MAX = 20;
/** So many accents are looked at, which bounds the work for a large file. */
const ACCENTS_MAX = 10_000;
const WORD_END = /[\0-@[-`{-\x7f]/;

/** The first words that each show a new character outside ASCII. A person can tell by them whether an encoding is right. */
export function accentedWords(text: string, count: number): string[] {
  const words: string[] = [];
  let looked = 0;
  for (const { 0: accent, index } of text.matchAll(ACCENT)) {
    if (words.length === count || ++looked > ACCENTS_MAX) break;
    if (words.some((word) => word.includes(accent))) continue;
    const before = text
      .slice(Math.max(0, index - SIDE_MAX), index)
      .split(WORD_END)
      .at(-1);
    const [after] = text.slice(index, index + SIDE_MAX).split(WORD_END);
    words.push(`${before}${after}`.toWellFormed());
  }
  return words;
}
