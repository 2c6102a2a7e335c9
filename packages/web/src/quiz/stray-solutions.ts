// Finds solutions that stand among a typed question's answers, where the room would see them.
import { type Draft, type Note, quoted, refusal } from "./draft.ts";
import { withoutMarks } from "./marks.ts";
import { bare, isSame, labelOf, numberOf } from "./markup.ts";
import { solutionIn } from "./typed-lines.ts";
import { isCode } from "./untitled-columns.ts";

/** "2" or "B" can be the honest answer to such a question. */
const ASKS_FOR_NUMBER =
  /\d ?[-+*/×÷] ?\d|\bhow (?:many|much|often|old)\b|\b(?:number|digit|wie ?viele?|cu[aá]nt[oa]s|quant[ie]|combien)\b/i;
const ASKS_FOR_LETTER =
  /letter|lettre|letra|buchstabe|vitamin|\b(?:grade|blood|group|language|note|key|major|minor|plan|class|symbol|variable)\b/i;
/** So many questions are not alike by chance. */
const PATTERN_MIN = 3;

/** Refuses each question whose solution would become an answer. A line that may well be an answer gets a note. */
export function withoutStraySolutions(drafts: readonly Draft[], notes: Note[]): Draft[] {
  // Polls often begin with "0" or "1", but always with the same.
  const isAbove =
    holdsSolutions(drafts, 0) && new Set(drafts.flatMap((one) => codeIn(one, 0) ?? [])).size > 1;
  const isBelow = holdsSolutions(drafts, -1);
  return drafts.map((draft) => {
    const place = isAbove ? 0 : -1;
    const code = codeIn(draft, place);
    const solution =
      code !== undefined && (isAbove || isBelow || isUnderNumbers(draft)) ? code : repeatedIn(draft);
    const advice = (value: string): string =>
      `${quoted(draft.answers.at(place)!)} looks like the solution. Write it as “Answer: ${value}”.`;
    const line = draft.answerLines?.at(place) ?? draft.line;
    if (solution !== undefined)
      return refusal(
        line,
        `${advice(solution)} If it is an answer, give all answers letters, such as “A) ”.`,
      );
    if (code !== undefined && standsOut(draft, place))
      notes.push({ line, note: `${advice(code)} Otherwise the room sees it as an answer.` });
    return draft;
  });
}

/** Whether most questions have a code in this place, and that cannot be put down to honest answers such as "2" or "C". */
function holdsSolutions(drafts: readonly Draft[], place: number): boolean {
  const coded = drafts.filter((draft) => codeIn(draft, place) !== undefined);
  const odd = coded.filter((draft) => standsOut(draft, place));
  // A poll may offer the same answers again and again.
  const unasked = new Set(odd.flatMap((draft) => (mayAskFor(draft, place) ? [] : draft.answers.join())));
  return (
    2 * coded.length > drafts.length &&
    (unasked.size >= PATTERN_MIN || odd.some((draft) => isWrittenApart(draft, place)))
  );
}

/** The letter or position that a question without a solution has in this place, such as "b" for "(b)". */
function codeIn({ answers, answerLines, solutions }: Draft, place: number): string | undefined {
  if (!answerLines || solutions.length > 0 || answers.length < 3) return undefined;
  const code = answers
    .at(place)!
    .replace(/^(?:[-=]+>|[=→]) ?|^[([]/, "")
    .replace(/[.)\]]$/, "");
  const isMarked = withoutMarks(answers, false).marked.length > 0;
  return !isMarked && isCode(code, answers.length - 1) ? code : undefined;
}

/** Whether that code is unlike the other answers. "2" does not stand out next to "10". */
function standsOut(draft: Draft, place: number): boolean {
  const code = codeIn(draft, place);
  if (code === undefined) return false;
  const others = draft.answers.toSpliced(place, 1).map(bare);
  if (!/\d/.test(code)) return others.every(({ length }) => length > 1);
  return isUnderNumbers(draft) || others.every((other) => !/^\d{1,2}\b/.test(other));
}

function isUnderNumbers({ answers }: Draft): boolean {
  return answers
    .slice(0, -1)
    .every((answer, at) => numberOf(answer)?.number === at + 1 && numberOf(answer)?.text);
}

function mayAskFor(draft: Draft, place: number): boolean {
  return (/\d/.test(codeIn(draft, place) ?? "") ? ASKS_FOR_NUMBER : ASKS_FOR_LETTER).test(draft.question);
}

/** Nobody writes an answer as "(2)" or "b" next to "Rhine" and "Danube". */
function isWrittenApart(draft: Draft, place: number): boolean {
  return (
    !mayAskFor(draft, place) &&
    !/^[A-Z\d]+\.?$/.test(draft.answers.at(place)!) &&
    draft.answers.toSpliced(place, 1).every((other) => /^[\p{Lu}\d]/u.test(other))
  );
}

/** The answer that a last line such as "B) Danube", "(Danube)" or "The answer is Danube" repeats. */
function repeatedIn({ answers, answerLines }: Draft): string | undefined {
  if (!answerLines || answers.length < 3) return undefined;
  const last = answers.at(-1)!;
  const others = answers.slice(0, -1);
  const { place = (numberOf(last)?.number ?? 0) - 1, text = numberOf(last)?.text } = labelOf(last) ?? {};
  const named = others[place];
  if (named !== undefined && text && isSame(named, text)) return text;
  const pointedAt = /^(?:[-=]+>|[=→]) (.+)$/.exec(last)?.[1] ?? solutionIn(last, true) ?? "";
  return (
    others.find((other) => [pointedAt, pointedAt.replace(/\.$/, "")].some((each) => isSame(other, each))) ??
    others.find((other) => /\p{L}{3}/u.test(other) && isSame(`(${other})`, last))
  );
}
