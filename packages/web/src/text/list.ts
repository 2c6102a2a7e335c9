const format = new Intl.ListFormat();

/** `Alpha, Bravo and Charlie`, as the reader's language has it. */
export function formatList(items: readonly string[]): string {
  return format.format(items);
}
