// Finds the answers that are marked as correct. A mark that stayed in its answer would give it away to the room.
import { BOLD, BULLET, ITALIC, labelOf, plain } from "./markup.ts";

export interface Unmarked {
  readonly texts: readonly string[];
  /** The positions of the marked answers. */
  readonly marked: readonly number[];
  /** Stars and emphasis have other uses too, so a solution overrules them. It cannot overrule a tick. */
  readonly kind: "star" | "emphasis" | "tick" | "none";
}

/** A star before an answer, or after its letter: `*Paris`, `B) *Paris`. */
const STAR_BEFORE = /^(\(?\w[.)] )?\* ?(?=.)/;
const STAR_AFTER = /(.) ?(?:\*\*?|\(\*\))$/;
const BOLD_LABEL = /^\*\*(\(?\w[.):]?)\*\*(?=[.):]? .)/;
const EMPTY_BOX = /^(\w[.)] )?(?:\[ ?\]|\( \)|[☐□⬜]\uFE0F?) (?=.)/u;
const CORRECT =
  "(?:(?:the )?correct(?: answer)?|right answer|answer|richtig(?:e antwort)?|(?:respuesta |resposta |risposta |réponse )?(?:correct[aeo]|corrett?[ao])|(?:risposta )?esatta|bonne réponse|(?:juiste|goede?) antwoord|[✓✔✅]\\uFE0F?)";
/** Each leaves the answer as `$1`. What follows a mark at the end is its explanation. */
const TICKS = [
  /^(\w[.)] )?(?:\[[x✓✔]\] (?=.)|[✓✔✅☑☒]\uFE0F? ?(?=[^\uFE0F]))/iu,
  new RegExp(`(.) [([]${CORRECT}(?:[!.]?[)\\]](?: ?[-–—:] .*)?| ?[-–—:,] .*[)\\]])$`, "iu"),
  /^(?!\w[.)] ?[✓✔✅☑])(.*?\S) ?[✓✔✅☑]\uFE0F?(?: .*)?$/u,
  new RegExp(
    `(.) (?:(?:<[-=<]+|←|⬅\\uFE0F?|👈) ?(?:${CORRECT}|this(?: one)?)?|(?:[-–—→]|->) ${CORRECT})[!.]?$`,
    "iu",
  ),
];
/** These mark an answer only if no other one has them. */
const ODD_MARK = /^(.*[\p{L}\d]) (?:[⭐★]\uFE0F?|[([]X[)\]])$|^(\w[.)] )__(\p{Lu}.*)__$/u;
const CROSS = /^(\w[.)] )?[✗✘❌✖]\uFE0F? ?(?=[^\uFE0F])|(\S) ?[✗✘❌✖]\uFE0F?(?: .*)?$/u;
const WRONG = /(.) [([](?:incorrect|wrong)[)\]]$/i;
/** Before a letter, no symbol is part of the answer. */
const POINTER = /^(?:[>+=→➜➔⇒➡👉🟢⭐★]|[-=]>)\uFE0F? ?(?=\**\(?\w[.)] )/u;
/** Other spellings of the marks above. */
const SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/([✓✔✅☑])\uFE0E/u, "$1"],
  [/ (?:√|:(?:white|heavy)_check_mark:|CORRECT|\(ans\.?\)|\(ANS\))$/, " ✓"],
  [new RegExp(` ([*_])([([]${CORRECT}[)\\]])\\1$`, "iu"), " $2"],
  [/(^| )\*\*\*(?=[\p{L}\d])([^*]+)\*\*\*$/u, "$1**$2**"],
];
const OTHER_SYMBOL = /(?![✔✅☑⬅👈])[✗✘\p{Extended_Pictographic}]/u;

/** @param isSolved whether a line, a key or a column names the correct answer as well */
export function withoutMarks(answers: readonly string[], isSolved: boolean): Unmarked {
  const isLettered = isEvery(answers, (answer) => labelOf(answer) !== undefined);
  const cells = withoutShared(isLettered ? respelled(answers) : answers, isLettered || isSolved);
  // Next to a letter or a solution, "*Hamlet*" is a title in italics.
  const isEmphasised = (cell: string): boolean =>
    BOLD.test(cell) || ((isLettered || isSolved) && ITALIC.test(cell));
  const others = cells.filter((cell) => !isEmphasised(cell));
  const star = [STAR_BEFORE, STAR_AFTER].find((each) => others.some((cell) => each.test(cell)));
  const shown = cells.map((cell) => (isEmphasised(cell) ? plain(cell) : cell));
  const unstarred = shown.map((cell, at) =>
    star && !isEmphasised(cells[at]!) ? cell.replace(star, "$1") : cell,
  );
  const hasTicks = !isDecorated(shown, isSolved);
  const isOdd = isLettered && unstarred.filter((cell) => /[⭐★]|[([]X[)\]]|__/.test(cell)).length === 1;
  const unticked = unstarred
    .map((cell) => (hasTicks ? withoutTicks(cell) : cell))
    .map((cell) => (isOdd ? cell.replace(ODD_MARK, "$1$2$3") : cell));
  const [starred, ticked] = [changed(shown, unstarred), changed(unstarred, unticked)];
  if (ticked.length > 0) {
    const texts = unticked.map((cell) => cell.replace(CROSS, "$1$2").replace(WRONG, "$1"));
    if (starred.length === 0) return { texts, marked: ticked, kind: "tick" };
    return { texts, marked: starred, kind: "star" };
  }
  if (starred.length > 0) return { texts: unstarred, marked: starred, kind: "star" };
  const emphasis = [BOLD, ITALIC]
    .map((style) => changed(cells, shown).filter((at) => style.test(cells[at]!)))
    .find(({ length }) => length > 0 && length < cells.filter(Boolean).length);
  return { texts: shown, marked: emphasis ?? [], kind: emphasis ? "emphasis" : "none" };
}

/** Writes a rare mark as a common one, if only one answer has it. */
function respelled(answers: readonly string[]): readonly string[] {
  return [[POINTER, "✓ "] as const, ...SPELLINGS].reduce(
    (cells, [pattern, common]) =>
      cells.filter((cell) => pattern.test(cell)).length === 1
        ? cells.map((cell) => cell.replace(pattern, common))
        : cells,
    answers,
  );
}

/** Removes what all answers have, because that marks none of them. */
function withoutShared(answers: readonly string[], isStarBullet: boolean): readonly string[] {
  const hasOtherMark = answers.some(
    (cell) => BOLD.test(cell) || withoutTicks(cell.slice(2)) !== cell.slice(2),
  );
  const shared: (readonly [RegExp, string])[] = [
    [isStarBullet || hasOtherMark ? /^\* / : BULLET, ""],
    [BOLD_LABEL, "$1"],
  ];
  return shared
    .reduce(
      (cells, [pattern, rest]) =>
        isEvery(cells, (cell) => pattern.test(cell))
          ? cells.map((cell) => cell.replace(pattern, rest))
          : cells,
      answers,
    )
    .map((cell) => cell.replace(EMPTY_BOX, "$1"));
}

/** In "Yes ✅" next to "No ❌", the tick is decoration. Next to several crosses, it is a mark. */
function isDecorated(answers: readonly string[], isSolved: boolean): boolean {
  const filled = answers.filter(Boolean);
  const rest = filled.filter((cell) => withoutTicks(cell) === cell);
  if (rest.every((cell) => CROSS.test(cell)) && rest.length > 0) return filled.length === 2 && !isSolved;
  const isTickAlone = filled.some((cell) => /[✓✔✅]/.test(cell) && !OTHER_SYMBOL.test(cell));
  return isTickAlone && rest.some((cell) => OTHER_SYMBOL.test(cell)) && !isSolved;
}

function withoutTicks(cell: string): string {
  return TICKS.reduce((text, tick) => text.replace(tick, "$1"), cell);
}

function isEvery(cells: readonly string[], test: (cell: string) => boolean): boolean {
  return cells.filter(Boolean).every(test);
}

function changed(before: readonly string[], after: readonly string[]): number[] {
  return before.flatMap((cell, at) => (cell === after[at] ? [] : at));
}
