/** The text, or as many whole characters of it as fit before an ellipsis. */
export function shorten(text: string, most: number): string {
  // Firefox before version 125 has no Segmenter.
  const characters = Intl.Segmenter
    ? Array.from(new Intl.Segmenter().segment(text), ({ segment }) => segment)
    : Array.from(text);
  return characters.length <= most ? text : `${characters.slice(0, most - 1).join("")}…`;
}
