// Finds a member's name among the words of a pasted line.

export interface Member {
  readonly id: string;
  readonly username: string;
  readonly shownName?: string;
}

/** The name is in the words from `from` until before `to`. It may fit no member, or several. */
export interface FoundName {
  readonly from: number;
  readonly to: number;
  readonly members: readonly Member[];
}

export type NameFinder = (words: readonly string[]) => FoundName;

const NAMES = new Intl.Collator("en", { sensitivity: "base" });

/** A name must cover all words that have letters. The longest wins, so that "Ben 2" is not taken for "Ben". */
export function nameFinder(members: readonly Member[]): NameFinder {
  const names = members
    .flatMap((member) =>
      [member.username, member.shownName ?? ""].map((name) => ({ member, parts: wordsOf(name) })),
    )
    .map((name) => ({ ...name, lead: name.parts.findIndex(hasLetter) }))
    .filter(({ lead }) => lead >= 0)
    .sort((one, other) => other.parts.length - one.parts.length);
  return (words) => {
    const [first, last] = [words.findIndex(hasLetter), words.findLastIndex(hasLetter)];
    if (first < 0) return { from: 0, to: words.length, members: [] };
    const fitting = names.filter(
      ({ parts, lead }) =>
        first - lead + parts.length > last &&
        parts.every((part, at) => NAMES.compare(part, words[first - lead + at] ?? "") === 0),
    );
    const [longest] = fitting;
    if (longest === undefined) return { from: first, to: last + 1, members: [] };
    const { length } = longest.parts;
    const best = fitting.flatMap(({ member, parts }) => (parts.length === length ? member : []));
    return { from: first - longest.lead, to: first - longest.lead + length, members: [...new Set(best)] };
  };
}

/** A comma between digits is a decimal one. A lone emoji is no word. */
export function wordsOf(text: string): string[] {
  return text.split(/,?[\s;:|"]+/).filter((word) => /[\p{L}\p{N}\p{P}]/u.test(word));
}

export function hasLetter(word: string): boolean {
  return /\p{L}/u.test(word);
}
