import unhomoglyph from "unhomoglyph";
import { CHANGED_LOOKS } from "./look-alikes.ts";

/** Accents of Latin, Greek and Cyrillic, blanks, and characters without ink. The vowel signs of other scripts stay. */
const OVERLOOKED = /[\u0300-\u036F]|[\s\u2800]|\p{Default_Ignorable_Code_Point}/gu;

/**
 * Names that a reader could take for each other have one look: the skeleton of Unicode's TS 39, without case, accents
 * and blanks. A capital I looks like a small l, and case does not count, so i and l are one letter.
 */
export function lookOf(name: string): string {
  return lookBy((letter) => CHANGED_LOOKS.get(letter) ?? unhomoglyph(letter), name);
}

/** Releases up to 0.5.0 have stored a name with this look, which follows the table of Unicode 13. */
export function formerLookOf(name: string): string {
  return lookBy(unhomoglyph, name);
}

function lookBy(table: (letter: string) => string, name: string): string {
  const skeletonOf = (text: string): string =>
    Array.from(text.normalize("NFKD"), table)
      .join("")
      .normalize("NFKD")
      .toLowerCase()
      .replaceAll(OVERLOOKED, "");
  // The second pass finds letters that resemble another one only in lower case.
  return skeletonOf(skeletonOf(name)).replaceAll("i", "l");
}
