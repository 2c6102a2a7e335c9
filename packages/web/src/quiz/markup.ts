// The decoration around a list's texts: Markdown, bullets, and the letters and numbers that label them.

export const BOLD = /(^|[^\p{L}\d*])\*\*(?=[^\s*])(.+?)\*\*(?!\*)/u;
export const ITALIC = /(^|[^\p{L}\d*])\*(?=[\p{L}\d])([^*]*[^\s*])\*(?![\p{L}\d*])/u;
const EMPHASES = [BOLD, ITALIC].map((style) => new RegExp(style, "gu"));
export const BULLET = /^[-–•◦▪●○] /;
export const HEADING = /^#{1,6} /;
export const FENCE = /^(?:```|~~~)[\w -]*$/;
export const RULE = /^(?:[-_*=—─━⸻] ?){3,}$|^[—⸻]$/;
/** Bullets, tags, marks and emoji, which may stand before an answer's letter. */
const BEFORE_LABEL = /^(?:<\w+>|\[[ x✓]?\] |\( ?\) |[^\p{L}\d([])*/iu;
const LABEL = /^[([]?([a-z])(?:\.?\)|\]|[.:](?= |\p{Lu}\p{Ll})| [-–—](?= )) ?(?=.)/iu;
const NUMBER =
  /^(?:(?:question|frage|pregunta|domanda|q)\.? ?#?(\d{1,3})\b(?: of \d+)?[.):]?|\(?(\d{1,3})(?:\.?\)|[.:](?!\d)|\uFE0F?\u20E3| [-–](?= \p{L})))/iu;

/** The text that a reader of the rendered Markdown would see. */
export function plain(text: string): string {
  const styles = text.includes("*") ? EMPHASES : [];
  return styles
    .reduce((rest, style) => rest.replaceAll(style, "$1$2"), text.replace(HEADING, ""))
    .replace(/^(\d+)\\\./, "$1.");
}

/** A line's words, without the symbols and tags around them. */
export function bare(text: string): string {
  const shown = plain(text.replaceAll(/<\/?(?:details|summary|b|strong|p)>/g, " ").trim());
  const [before = ""] = /^[^\p{L}\d]*/u.exec(shown) ?? [];
  const words = shown.slice(before.length);
  return /[*_|]$/.test(before) ? words.replace(/([^\s*_|])[*_|]+$/, "$1") : words;
}

/** Splits "B) Danube" into its letter, counted from 0, and its text. */
export function labelOf(answer: string): { readonly place: number; readonly text: string } | undefined {
  const text = plain(answer).replace(BEFORE_LABEL, "");
  const [label, letter] = LABEL.exec(text) ?? [];
  return label && letter ? { place: placeOf(letter), text: text.slice(label.length) } : undefined;
}

/** The screens give each answer its letter, so a list's own would show twice. */
export function withoutLetters(answers: readonly string[]): readonly string[] {
  // "A Mars" has only a blank behind its letter. The keys of music, such as "A minor", need theirs.
  const isBare = answers.every(
    (answer, place) =>
      /^[A-H] (?!(?:[Mm]ajor|[Mm]inor|[Ff]lat|[Ss]harp)\b)\S/.test(answer) && placeOf(answer) === place,
  );
  const isLettered =
    isBare || answers.every((_, place) => answers.some((answer) => labelOf(answer)?.place === place));
  const texts = answers.map((answer) => (isBare ? answer.slice(2) : answer.replace(LABEL, "")));
  const areDistinct = new Set(texts.map((text) => text.toLowerCase())).size === texts.length;
  return isLettered && areDistinct ? texts : answers;
}

export function placeOf(letter: string): number {
  return letter.toLowerCase().charCodeAt(0) - "a".charCodeAt(0);
}

/** Splits "Question 3: Why?" or "3. Why?" into its number and its text. */
export function numberOf(line: string): { readonly number: number; readonly text: string } | undefined {
  const text = plain(line).replace(/^[^\p{L}\d(]+/u, "");
  const [label, named, counted] = NUMBER.exec(text) ?? [];
  if (label === undefined) return undefined;
  return { number: Number(named ?? counted), text: text.slice(label.length).trim() };
}

/** Splits "Why? A) This B) That" before each letter. Other lines come back whole. */
export function splitAtLetters(line: string): string[] {
  const labels = [...line.matchAll(/(?:^| )[*✓✔✅]{0,2}\(?([a-h])([.)])(?:\*\*)?(?= )/giu)];
  const [first] = labels;
  const from = placeOf(first?.[1] ?? "a");
  const before = line.slice(0, first?.index).trim();
  const isRun = labels.every((label, at) => placeOf(label[1]!) === from + at && label[2] === first?.[2]);
  // "A. B. Smith" and "A) Both B) and C)" are one answer each.
  const between = before === "-" || before === "*" ? / [-*]$/ : /(?: [|/•]|[,;])$/;
  const answers = labels.map(({ index }, at) => {
    const next = labels[at + 1];
    return (next ? line.slice(index, next.index).replace(between, "") : line.slice(index)).trim();
  });
  const hasTexts = answers.every((answer) => !/^(?:and|or|&|both)?$/i.test(labelOf(answer)?.text ?? ""));
  if (labels.length < 2 || !isRun || !hasTexts) return [line];
  if (!/[\p{L}\d]/u.test(before)) return answers;
  if (from === 0 && /^\W*(?:options|choices)\W*$/i.test(before)) return answers;
  return from === 0 && /[?:.]\**$/.test(before) ? [before, ...answers] : [line];
}

export function isSame(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase();
}
