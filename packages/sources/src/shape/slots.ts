// Names that point to a place in a plan, in whatever language: `Vítěz zápasu 12`, `Ganador B`, `QF1`.

/** A year or a number with a leading zero belongs to a club's name, as in `1860` and `04`. */
const SLOT =
  /(?<![\p{L}\p{N}.])[A-L](?![\p{L}.])|(?<!\p{Nd})(?!0)\p{Nd}{1,3}(?!\p{Nd})(?:st|nd|rd|th)?|(?<=\p{Script=Han})[A-L]|^[A-L](?=\p{Script=Han})/gu;

/** The name without its numbers and single letters, which its siblings share. Undefined if it has none. */
export function slotPatternOf(name: string): string | undefined {
  const pattern = name.replaceAll(SLOT, "#");
  return pattern === name ? undefined : pattern;
}
