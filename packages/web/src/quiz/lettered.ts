// Where answers have letters, these give a list its structure: the text above "A)" is the question.
import { type Draft, type Line, type Note, quoted, skipped } from "./draft.ts";
import { BOLD, BULLET, HEADING, labelOf, numberOf, plain } from "./markup.ts";
import { isAside, isQuestionLike, solutionIn, type TypedLine } from "./typed-lines.ts";

/** The lines of one question's answers, from `from` up to but not including `to`. */
export interface Run {
  readonly from: number;
  readonly to: number;
}

/** How many lines may stand between two answers. */
const GAP_MAX = 3;
const TITLE_WORDS_MAX = 5;

export function letteredRuns(lines: readonly Line[]): Run[] {
  const places = lines.map(({ text }) => labelOf(text)?.place);
  const runs: Run[] = [];
  for (let from = places.indexOf(0); from >= 0;) {
    let last = from;
    for (let at = from + 1; at < lines.length && at <= last + 1 + GAP_MAX; at++) {
      const [place, { text }] = [places[at], lines[at]!];
      if (place === undefined) {
        if (isQuestionLike(text) || solutionIn(text, true) !== undefined) break;
      } else if (place === places[last]! + 1) last = at;
      else if (at === last + 1 && last > from && isMislettered(lines.slice(from, at), text)) last = at;
      else break;
    }
    // In "J. Austen", "A. Christie" and "B. Stoker", the letters are initials.
    const isInitials = /^\*?[A-HJ-PR-Z]\. [^?]*$/.test(lines[from - 1]?.text ?? "") && lines[from - 2]?.text;
    if (last > from && (!isInitials || runs.at(-1)?.to === from)) runs.push({ from, to: last + 1 });
    from = places.indexOf(0, last + 1);
  }
  return runs;
}

/** A letter that was skipped or typed twice still labels an answer, unless the line repeats an earlier one. */
function isMislettered(answers: readonly Line[], line: string): boolean {
  const label = labelOf(line);
  return (
    label?.place !== 0 &&
    !/^\W*Q[.:]|\?\**$/.test(line) &&
    !repeats(
      line,
      answers.map(({ text }) => text),
    )
  );
}

/** Whether a line such as "✅ B) Danube" repeats one of the answers, and so names the solution. */
export function repeats(line: string, answers: readonly string[]): boolean {
  const { place, text = "" } = labelOf(line) ?? {};
  return answers
    .map(labelOf)
    .some((answer) => answer && answer.place === place && text.startsWith(answer.text));
}

/** Where the question begins in the lines between two runs. What stands before it belongs to the previous one. */
export function questionStart(gap: readonly TypedLine[]): number {
  const isText = ({ text }: Line): boolean => text !== "" && !isRemark(text);
  const last = gap.findLastIndex(isText);
  if (last < 0) return gap.length;
  const floor = gap.findLastIndex(({ text }, at) => at < last && solutionIn(text, true) !== undefined) + 1;
  const paragraphStart = (end: number): number =>
    gap.findLastIndex((line, at) => at < end && !isText(line)) + 1;
  const start = paragraphStart(last);
  const numbered = gap.findLastIndex(({ text }, at) => at >= floor && at <= last && numberOf(text));
  const isAlone = !gap[numbered - 1]?.text && !(gap[numbered + 1] && isText(gap[numbered + 1]!));
  if (numbered >= start || (numbered >= 0 && isAlone)) return numbered;
  // Code in a fence belongs to the question above it.
  const opening = gap.findLastIndex(({ isFence }, at) => isFence && at < last);
  const above = gap.findLastIndex((line, at) => at >= floor && at < opening && isText(line));
  if (above >= 0 && gap.slice(last).some(({ isFence }) => isFence)) return paragraphStart(above);
  return start;
}

export function letteredDraft(above: readonly Line[], run: readonly Line[], notes: Note[]): Draft {
  const solutions = above.flatMap(({ text }) => solutionIn(text, true) ?? []);
  notes.push(...[...above, ...run].filter(({ text }) => isAside(text)).map(skipped));
  const texts = above.filter(({ text }) => text !== "" && !isRemark(text));
  const from = texts.findIndex(({ text }, at) => !isTitle(text, texts[at + 1]?.text));
  const [titles, lines] = [texts.slice(0, from), texts.slice(from)];
  notes.push(...titles.filter(({ text }) => numberOf(text)?.text !== "").map(skipped));
  const line = (lines[0] ?? run[0]!).number;
  if (lines.length > 1) notes.push({ line, note: `Joined ${lines.length} lines into one question.` });
  const stray = run.find(({ text }) => text !== "" && !labelOf(text) && !isAside(text));
  return {
    line: stray?.number ?? line,
    question: lines
      .map(({ text }) => plain(text))
      .join(" ")
      .replace(/^_+ (?=\d+[.)] )/, ""),
    answers: run.flatMap(({ text }) => (labelOf(text) ? text.replace(BULLET, "") : [])),
    solutions,
    number: texts.map(({ text }) => numberOf(text)?.number).find(Boolean),
    fault: stray && `${quoted(stray.text)} has no letter. Write each answer in one line, with its letter.`,
  };
}

function isRemark(line: string): boolean {
  return isAside(line) || solutionIn(line, true) !== undefined;
}

/** Whether a line is a title such as "Question 3" or "Geography", rather than the start of the question below it. */
function isTitle(line: string, next: string | undefined): boolean {
  if (next === undefined) return false;
  const words = numberOf(line)?.text ?? plain(line);
  if (words === "") return true;
  if (/[.,:;?]["”)]?$/.test(words) || /^\p{Ll}/u.test(plain(next))) return false;
  const isSetOff = HEADING.test(line) || BOLD.exec(line)?.[0] === line;
  const goesOn = /\b(?:the|of|in|is|by|to|an?)$|\b(?:wh(?:at|ich|o|ere|en|y)|how)\b/i.test(words);
  return !goesOn && (isSetOff || words.split(" ").length <= TITLE_WORDS_MAX);
}
