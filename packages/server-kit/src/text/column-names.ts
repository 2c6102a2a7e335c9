// How a person names a column, and says what it holds: `Hosts=home`, or by its place, `#4=ignore`.
import { InputError } from "./input-error.ts";
import { someOf } from "./some-of.ts";

/** `Starts at`, `starts_at` and `startsAt` are one title. */
export function titleKey(title: string): string {
  return title.toLowerCase().replaceAll(/[^\p{L}\p{N}<>]/gu, "");
}

/** A column is called by its title, unless it has none of its own. */
export function columnNames(header: readonly string[]): string[] {
  const keys = header.map(titleKey);
  return keys.map((key, place) =>
    key !== "" && keys.indexOf(key) === keys.lastIndexOf(key) ? (header[place] ?? "") : `#${place + 1}`,
  );
}

/** @returns the place of the column with this title or number, counted from 0, or -1 */
export function placeOfColumn(header: readonly string[], name: string): number {
  if (!/^#\d+$/.test(name)) return header.findIndex((title) => titleKey(title) === titleKey(name));
  const place = Number(name.slice(1)) - 1;
  return place < header.length ? place : -1;
}

/**
 * @param answers meanings by the names of their columns
 * @returns the meanings by place
 * @throws InputError if a column or a meaning does not exist, or if two columns have one meaning other than `ignore`
 */
export function placeAnswers<Meaning extends string>(
  header: readonly string[],
  answers: Readonly<Record<string, string>>,
  meanings: readonly Meaning[],
): Map<number, Meaning> {
  const said = new Map<number, Meaning>();
  for (const [name, word] of Object.entries(answers)) {
    const meaning = meanings.find((one) => titleKey(one) === titleKey(word));
    if (meaning === undefined)
      throw new InputError(`a column cannot hold "${word}". Choose from: ${meanings.join(", ")}`);
    const place = placeOfColumn(header, name);
    if (place < 0) throw new InputError(`the sheet has no column "${name}". It has ${someOf(header, 30)}`);
    if (meaning !== "ignore" && [...said.values()].includes(meaning))
      throw new InputError(`only one column can hold ${meaning}`);
    said.set(place, meaning);
  }
  return said;
}
