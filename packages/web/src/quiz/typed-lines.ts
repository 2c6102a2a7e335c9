// Splits a typed list into lines, and tells what a line is by its own words.
import { cleanText } from "@quorumbook/server-kit/text";
import type { Line } from "./draft.ts";
import { bare, FENCE, labelOf, numberOf, plain, RULE, splitAtLetters } from "./markup.ts";

export interface TypedLine extends Line {
  /** A fence, like a rule, has no text and ends a paragraph. */
  readonly isFence?: boolean;
}

/** Ten times the longest question. It bounds the work of the patterns. */
export const LINE_LENGTH_MAX = 2_000;

const SOLUTION_WORDS =
  "(?:the )?(?:(?:correct|right) (?:answers?|option|choice)|answer(?:s|\\(s\\))?|ans|correct|solution|(?:richtige )?antwort|lösung|richtig|respuesta(?: correcta)?|risposta(?: corretta| esatta)?|(?:bonne )?réponse(?: correcte)?|resposta(?: correta)?|(?:juiste |goede? )?antwoord)";
const SOLUTION = new RegExp(`^${SOLUTION_WORDS}(?: is)?\\.? ?: ?(.*)$`, "iu");
/** Without letters, such a line might be an answer. */
const LOOSE_SOLUTION = new RegExp(
  `^(?:${SOLUTION_WORDS}|key)(?: is | ?[-–—=→.:]+>? ?| (?=\\(?[a-h]\\b(?! \\p{L})))(.+)$`,
  "iu",
);
const INLINE_SOLUTION = new RegExp(`^(.+?) (?:[-–—→|] )?([*([]*${SOLUTION_WORDS}: ?.+)$`, "iu");
const ASIDE =
  /^(?:explanation|rationale|reason(?:ing)?|why[^:]*|feedback|(?:fun|bonus) fact|hint|tip|note|source|reference|category|topic|difficulty|points?|marks?|erklärung|begründung|explicación|spiegazione|explication) ?:/i;
/** How a chat assistant ends its reply. */
export const OFFER = /^(?:(?:would you like|do you want|want|if you)\b.* (?:me|I)\b|let me know|feel free)/i;
const FILLER =
  /^(?:(?:options|choices|answer (?:options|choices)):?|(?:(?:click to )?(?:show|reveal|see) (?:the )?answer)?)$/i;
const SPOILER = /^(?:<details> ?)?<summary>[^<]*\b(?:answer|solution|reveal)\b(?! key)[^<]*<\/summary> ?/i;

export function typedLines(text: string): TypedLine[] {
  const texts = withoutSpoilers(text.split("\n").map((line) => cleanText(line.slice(0, LINE_LENGTH_MAX))));
  // Among answers such as "..." and ".-", three dashes are an answer too.
  const isSigns = (line = ""): boolean =>
    /^[^\p{L}\d]+$/u.test(line) && !RULE.test(line) && !FENCE.test(line);
  const lines = texts.flatMap((line, at): TypedLine[] => {
    const number = at + 1;
    if (FENCE.test(line)) return [{ number, text: "", isFence: true }];
    if (RULE.test(line) && !isSigns(texts[at - 1]) && !isSigns(texts[at + 1])) return [{ number, text: "" }];
    if (/^(?:<\/?details>|<summary>[^<]*<\/summary>| )+$/.test(line)) return [];
    if (/\p{L}.*:/u.test(line) && FILLER.test(bare(line))) return [];
    return splitLine(line).map((part) => ({ number, text: part }));
  });
  return withoutBrokenSolutions(withoutColumns(lines));
}

/** What a line such as "**Answer:** B" names. */
export function solutionIn(line: string, hasLetters: boolean): string | undefined {
  const isBracketed = /^[*_ ]*[([]/.test(line);
  const words = isBracketed ? bare(line).replace(/[)\]]$/, "") : bare(line);
  const loose = LOOSE_SOLUTION.exec(words)?.[1];
  const isSure = loose !== undefined && !words.endsWith("?") && (hasLetters || /^[a-h]$/i.test(loose));
  return SOLUTION.exec(words)?.[1] ?? (isSure ? loose : undefined);
}

/** An explanation, a hint or the like, which the room must not see. */
export function isAside(line: string): boolean {
  return ASIDE.test(bare(line)) && !bare(line).endsWith("?");
}

export function isQuestionLike(line: string): boolean {
  return /\?|^true or false/i.test(bare(line)) || Boolean(numberOf(line)?.text);
}

/** The first text that is folded under "Show answer" is a solution. */
function withoutSpoilers(texts: readonly string[]): string[] {
  let isFolded = false;
  return texts.map((line) => {
    isFolded ||= SPOILER.test(line);
    if (!isFolded) return line;
    const text = line.replace(SPOILER, "");
    const words = bare(text).trim();
    isFolded = words === "" && !text.includes("</details>");
    if (words === "") return line;
    const isNamed = solutionIn(text, true) !== undefined || isAside(text) || numberOf(text) !== undefined;
    return isNamed ? text : `Answer: ${text.replace(/ ?<\/details>$/, "")}`;
  });
}

/** A line may hold a question, its answers and its solution. */
function splitLine(line: string): string[] {
  if (solutionIn(line, true) !== undefined || isAside(line)) return [line];
  if (/^(?:true ?(?:\/|or) ?false|\(true ?\/ ?false\))$/i.test(line)) return ["True", "False"];
  const [, before = line, solution = ""] = INLINE_SOLUTION.exec(line) ?? [];
  const parts = splitAtLetters(before);
  const isAfterText = /\?\**$/.test(before) || /^\**[([]/.test(solution) || parts.length > 1;
  if (solution && (isAfterText || (labelOf(before) && /: ?\w\W*$/.test(solution))))
    return [...parts, solution];
  const [, question, letter] = /^(.+\?) [([]([A-H])[)\]]$/.exec(plain(line)) ?? [];
  return question ? [question, `Answer: ${letter}`] : splitAtLetters(line);
}

/** A worksheet may print "a." next to "c.", above "b." next to "d.". */
function withoutColumns(lines: TypedLine[]): TypedLine[] {
  for (const [at, line] of lines.entries()) {
    const [, a, c] = /^(\(?a[.)] .+) (\(?c[.)] .+)$/i.exec(line.text) ?? [];
    const [, b, d] = /^(\(?b[.)] .+?)(?: (\(?d[.)] .+))?$/i.exec(lines[at + 1]?.text ?? "") ?? [];
    if (a && b) lines.splice(at, 2, ...[a, b, c, d].flatMap((text) => (text ? { ...line, text } : [])));
  }
  return lines;
}

/** "Answer:" may have its value in the next line. Above the answers, it is only their heading. */
function withoutBrokenSolutions(lines: TypedLine[]): TypedLine[] {
  for (const [at, line] of lines.entries()) {
    if (solutionIn(line.text, false) !== "") continue;
    const [next, after] = [lines[at + 1]?.text ?? "", lines[at + 2]?.text ?? ""];
    const isHeading = /\?\**$/.test(lines[at - 1]?.text ?? "") && after !== "";
    if (isHeading) lines.splice(at, 1);
    else if (next && !isQuestionLike(next) && !/(?:s|en)\W*$/i.test(line.text))
      lines.splice(at, 2, { ...line, text: `Answer: ${next}` });
  }
  return lines;
}
