/** The first few texts of a list, for a message. */
export function someOf(texts: readonly string[], most = 12, length = 40): string {
  const shown = texts.slice(0, most).map((text) => text.slice(0, length));
  return `${shown.join(", ")}${texts.length > most ? ", …" : ""}`;
}
