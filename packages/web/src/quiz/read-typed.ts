// Reads a typed list. Letters give the structure where answers have them, and empty lines give it elsewhere.
import { applyKey, beginsKey } from "./answer-key.ts";
import { type Draft, type Line, quoted, type Reading, refusal, skipped } from "./draft.ts";
import { letteredDraft, letteredRuns, questionStart, repeats } from "./lettered.ts";
import { withoutMarks } from "./marks.ts";
import { bare, BULLET, HEADING, isSame, labelOf, numberOf, plain } from "./markup.ts";
import { NEEDS_HEADER } from "./sheet-columns.ts";
import { withoutStraySolutions } from "./stray-solutions.ts";
import { isAside, isQuestionLike, OFFER, solutionIn, typedLines } from "./typed-lines.ts";

const ITEM = /^(?:[-–•◦▪●○*] |\[[ x]\] |[☐☑☒])/i;
/** The head of a worksheet, or the rules of the evening. */
const FRONT_MATTER =
  /^(?:(?:name|date|class) ?:[ _.]*(?:$|_)|(?:rules|instructions|directions|scoring|how to play)\b[^?]{0,12}(?::|$))/i;
const TITLE_WORD = /\b(?:quiz|test|exam|trivia|round|part|section|chapter|unit|worksheet|questions)\b/i;
const SHORT_ANSWER = 40;

export function readTyped(text: string): Reading {
  const lines = typedLines(text);
  const runs = letteredRuns(lines);
  const list = new TypedList(runs.length > 0);
  let done = 0;
  for (const { from, to } of runs) {
    const gap = lines.slice(done, from);
    const start = questionStart(gap);
    list.readBetween(gap.slice(0, start));
    const run = lines.slice(from, to);
    // Below a solution, an explanation may go through the letters again.
    const isExplanation =
      start === gap.length && list.drafts.length > 0 && gap.some(({ text }) => text !== "");
    if (isExplanation) list.notes.push(...run.filter(({ text }) => text !== "").map(skipped));
    else list.drafts.push(letteredDraft(gap.slice(start), run, list.notes));
    done = to;
  }
  list.readBetween(lines.slice(done));
  return list.finish();
}

/** Collects the questions, and reads everything that stands outside the lettered ones. */
class TypedList {
  readonly drafts: Draft[] = [];
  readonly notes: Reading["notes"] = [];
  readonly #hasLetters: boolean;
  /** The questions before this one have had their answer key. */
  #keyFrom = 0;

  constructor(hasLetters: boolean) {
    this.#hasLetters = hasLetters;
  }

  readBetween(lines: readonly Line[]): void {
    const paragraphs = paragraphsOf(lines);
    for (let at = 0; at < paragraphs.length; at++) {
      const paragraph = paragraphs[at]!;
      const next = paragraphs[at + 1] ?? [];
      if (this.drafts.length > 0 && this.#isKey(paragraph)) {
        let end = at + 1;
        while (end < paragraphs.length && !isWholeQuestion(paragraphs[end]!)) end++;
        applyKey(paragraphs.slice(at, end).flat(), this.#questions(this.drafts.slice(this.#keyFrom)), this);
        this.#keyFrom = this.drafts.length;
        at = end - 1;
      } else if (this.#continues(paragraph, paragraph[0] === lines[0])) this.#readRemarks(paragraph);
      else if (paragraph.length === 1 && isQuestionLike(paragraph[0]!.text) && isAnswerList(next)) {
        this.#readParagraph([...paragraph, ...next]);
        at++;
      } else this.#readParagraph(paragraph);
    }
  }

  finish(): Reading {
    const drafts = this.#questions(this.drafts);
    const kept = new Set(drafts);
    const chat = this.drafts.filter((draft) => !kept.has(draft));
    this.notes.push(...chat.map(({ line, question }) => skipped({ number: line, text: question })));
    return { drafts: withoutStraySolutions(drafts, this.notes), notes: this.notes };
  }

  /** Before the first question and after the last, a lone "Ready?" or "Want more?" is only chat. */
  #questions(drafts: readonly Draft[]): Draft[] {
    const isReal = ({ answers, solutions, number, fault, question }: Draft): boolean =>
      answers.length + solutions.length > 0 || Boolean(number ?? fault) || /^true or false/i.test(question);
    return drafts.slice(Math.max(0, drafts.findIndex(isReal)), drafts.findLastIndex(isReal) + 1);
  }

  /** "Key" and "Solutions" may also be questions, whose answers follow. */
  #isKey(paragraph: readonly Line[]): boolean {
    const [first, second] = paragraph;
    const hasEntries =
      second === undefined || /\d|^\W*[a-h]\b|\|/i.test(second.text) || /key/i.test(first!.text);
    if (hasEntries && beginsKey(paragraph, this.#hasLetters)) return true;
    // Under any other heading, it has one numbered line for each question that still lacks its solution.
    const open = this.#questions(this.drafts.slice(this.#keyFrom));
    const entries = paragraph.slice(numberOf(first!.text) ? 0 : 1);
    return (
      this.#hasLetters &&
      entries.length > 1 &&
      entries.length === open.length &&
      !paragraph.some(({ text }) => text.includes("?")) &&
      entries.every(
        ({ text }, at) => numberOf(text)?.number === open[at]!.number && open[at]!.solutions.length === 0,
      )
    );
  }

  /** Whether these lines comment on the previous question. */
  #continues([first, ...rest]: readonly Line[], isAttached: boolean): boolean {
    const previous = this.drafts.at(-1);
    if (previous === undefined || first === undefined) return false;
    if (this.#solutionIn(first.text, previous) !== undefined) return true;
    if (isAside(first.text)) return !rest.some(({ text }) => text.endsWith("?")) && !isMarked(rest);
    return isAttached && !isQuestionLike(first.text);
  }

  #readRemarks(lines: readonly Line[]): void {
    const previous = this.drafts.at(-1)!;
    for (const line of lines) {
      const solution = this.#solutionIn(line.text, previous);
      if (solution !== undefined) previous.solutions.push(solution);
      else if (/^\*[^* ][^*]*$/.test(line.text))
        this.drafts.push(
          refusal(line.number, `${quoted(line.text)} is marked, but has no letter. Give it one.`),
        );
      else this.notes.push(skipped(line));
    }
  }

  #solutionIn(line: string, { answers }: Draft): string | undefined {
    const isLettered = answers.length > 0 && answers.every(labelOf);
    const isPointedAt = repeats(line, answers) || /^[^\p{L}\d]+[A-H]\W*$/u.test(line);
    return solutionIn(line, isLettered) ?? (isLettered && isPointedAt ? bare(line) : undefined);
  }

  #readParagraph(paragraph: readonly Line[]): void {
    const titles = paragraph.slice(0, titleCount(paragraph));
    const [first, ...rest] = paragraph.slice(titles.length) as [Line, ...Line[]];
    // One collection of trivia writes "#Q" before the question, and "^" before its solution.
    const solutionOf = ({ text }: Line): string | undefined =>
      first.text.startsWith("#Q ") && text.startsWith("^ ") ? text.slice(2) : solutionIn(text, false);
    const solutions = rest.flatMap((line) => solutionOf(line) ?? []);
    const others = rest.filter((line) => solutionOf(line) === undefined);
    const solvedAt = rest.findIndex((line) => solutionOf(line) !== undefined);
    const asideAt = others.findIndex(
      ({ text }, at) => at > 1 && isAside(text) && !others[0]!.text.includes(":"),
    );
    const end = Math.min(...[solvedAt, asideAt].filter((at) => at > 1), others.length);
    const answers = others.slice(0, end).filter(({ text }, at) => at > 0 || !/^hint:/i.test(bare(text)));
    const fault = faultOf(first, answers);
    const isSure = isQuestionLike(first.text) || solutions.length > 0 || isMarked(answers);
    if (this.#isProse(paragraph, isSure) && !isRows(paragraph)) {
      for (const line of paragraph) this.notes.push(skipped(line));
      return;
    }
    for (const line of titles) if (numberOf(line.text)?.text !== "") this.notes.push(skipped(line));
    for (const line of others.slice(end)) this.notes.push(skipped(line));
    if (answers.length < end) this.notes.push(skipped(others[0]!));
    this.drafts.push({
      line: first.number,
      question: plain(first.text.replace(/^#Q /, "")),
      answers: answers.map(({ text }) => text.replace(BULLET, "")),
      ...(!answers.every(({ text }) => ITEM.test(text)) && {
        answerLines: answers.map(({ number }) => number),
      }),
      solutions,
      number: [...titles, first].map(({ text }) => numberOf(text)?.number).find(Boolean),
      ...fault,
    });
  }

  /** @param isSure whether the paragraph has a question mark, a number, a mark or a solution */
  #isProse(paragraph: readonly Line[], isSure: boolean): boolean {
    const [first = "", ...rest] = paragraph.map(({ text }) => text);
    if (paragraph.some(({ text }, at) => (at === 0 || !isSure) && FRONT_MATTER.test(bare(text))))
      return !paragraph.some(({ text }) => text.endsWith("?"));
    if (rest.length === 0) return !isSure || (HEADING.test(first) && !first.includes("?"));
    const isSentence = (line: string): boolean => line.length > SHORT_ANSWER || /:|[.!?]\W*$/.test(line);
    if (!this.#hasLetters)
      return !isSure && rest.length === 1 && (TITLE_WORD.test(first) || HEADING.test(first));
    if (rest.some((line) => solutionIn(line, false) !== undefined)) return false;
    if (OFFER.test(bare(first))) return true;
    if (first.startsWith("|") || (HEADING.test(first) && !isQuestionLike(first))) return true;
    return !isSure && (rest.length === 1 || TITLE_WORD.test(first) || rest.some(isSentence));
  }
}

/** Empty lines end a paragraph. So does a new question after a solution or between bullets, and a key's heading. */
function paragraphsOf(lines: readonly Line[]): Line[][] {
  const paragraphs: Line[][] = [];
  for (const [at, line] of lines.entries()) {
    if (line.text === "") continue;
    const [before, after] = [lines[at - 1]?.text ?? "", lines[at + 1]?.text ?? ""];
    const number = numberOf(line.text)?.number ?? 0;
    const isAfterEnd = solutionIn(before, false) !== undefined || isAside(before);
    const isAboveItems = ITEM.test(after)
      ? ITEM.test(before) && !ITEM.test(line.text)
      : number > 1 && numberOf(after)?.number === 1;
    const isNew = (isAfterEnd || isAboveItems) && (line.text.includes("?") || number > 1);
    const isKey = /^answer key|^answers: 1/i.test(bare(line.text)) && /\d/.test(line.text + after);
    if (before === "" || isKey || (isNew && after !== "" && (paragraphs.at(-1)?.length !== 2 || number > 1)))
      paragraphs.push([]);
    paragraphs.at(-1)!.push(line);
  }
  return paragraphs;
}

/** The lines above an unlettered question that are headings, such as "Question 3". */
function titleCount(paragraph: readonly Line[]): number {
  const [first = "", second = "", third = ""] = paragraph.map(({ text }) => text);
  const isAboveQuestion = !/[?.,:;]/.test(first) && /^[\p{Lu}\d].*\?$/u.test(plain(second));
  const isHeading =
    numberOf(first)?.text === "" || isAboveQuestion || (HEADING.test(first) && !first.includes("?"));
  const standsOut =
    (/[?:.]$|__/.test(plain(second)) && !/[?:.]$/.test(third)) || (ITEM.test(third) && !ITEM.test(second));
  return isHeading && standsOut && paragraph.length > 3 ? 1 : 0;
}

function faultOf(first: Line, answers: readonly Line[]): Pick<Draft, "line" | "fault"> | undefined {
  if (isRows([first, ...answers])) return { line: first.number, fault: NEEDS_HEADER };
  // As an answer, the next question would be shown to the room too early.
  const stray = answers.slice(0, -2).find(({ text }) => /^[^-–•*].*\?(?: \[.*\])?$/.test(plain(text)));
  if (stray)
    return {
      line: stray.number,
      fault: "Put an empty line before a new question. If this is an answer, begin it with “- ”.",
    };
  // A solution in words that the reader does not know would be shown as an answer.
  const last = answers.at(-1);
  const [, value] = /^[\p{L} ]+: (.+)$/u.exec(bare(last?.text ?? "")) ?? [];
  const others = answers.slice(0, -1).map(({ text }) => text.replace(BULLET, ""));
  if (!last || value === undefined || others.some((other) => other.includes(":"))) return undefined;
  if (!/^[a-h]$/i.test(value) && !others.some((other) => isSame(other, value))) return undefined;
  return {
    line: last.number,
    fault: `${quoted(last.text)} looks like a solution. Write it as “Answer: ${value}”.`,
  };
}

/** Whether the lines are rows of a CSV file. In a sentence, a blank follows each comma. */
function isRows(lines: readonly Line[]): boolean {
  const [first = ""] = lines.map(({ text }) => text);
  if (/\?"?[,;].+[,;]/.test(first) && !first.endsWith("?")) return true;
  const hasCells = ({ text }: Line): boolean =>
    text.replaceAll(/\d,\d{3}\b/g, "").split(/[,;](?! )/).length > 2;
  return !/[?:]$/.test(first) && lines.slice(0, 2).every(hasCells);
}

function isMarked(answers: readonly Line[]): boolean {
  const texts = answers.map(({ text }) => text.replace(BULLET, ""));
  const { kind, marked } = withoutMarks(texts, false);
  return (kind === "star" || kind === "tick") && marked.length < answers.length;
}

function isAnswerList(lines: readonly Line[]): boolean {
  const isItem = ({ text }: Line, at: number): boolean =>
    ITEM.test(text) ||
    (numberOf(text)?.number === at + 1 && !text.includes("?")) ||
    /^\W*(?:true|false)\b/i.test(text);
  return lines.length > 1 && lines.slice(0, 2).every(isItem);
}

/** After an answer key, the list may go on with another round. */
function isWholeQuestion(paragraph: readonly Line[]): boolean {
  const [first, ...rest] = paragraph.slice(titleCount(paragraph));
  return (
    rest.length > 1 &&
    /\?\**$/.test(first!.text) &&
    !rest.some(({ text }) => isAside(text) || text.includes("?"))
  );
}
