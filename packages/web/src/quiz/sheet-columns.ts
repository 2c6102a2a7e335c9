// What the columns of a sheet hold, by their whole titles. A column with an unknown title is never an answer.
import { placeOf, plain } from "./markup.ts";

export type Role = "question" | "answer" | "wrong" | "solution" | "time" | "type" | "number" | "unknown";

export const NEEDS_HEADER =
  "This looks like a table without a known header. Begin it with a row such as “Question, Answer 1, Answer 2, Answer 3, Correct”, with one title for each column, and remove any other header.";

const ANSWER =
  "(?:answers?|ans|options?|opt|choices?|alternative|antwort|respuesta|opci[oó]n|risposta|opzione|r[ée]ponse|choix|antwoord|optie|resposta|opção|alternativa)";
const COUNT = "(?: ?#?\\d+| ?[a-h]| one| two| three| four| five)?";
const TITLES: readonly (readonly [Role, RegExp])[] = [
  ["question", /^(?:questions?(?: ?text| title)?|frage|pregunta|domanda|vraag|pergunta)$/],
  ["number", /^(?:(?:question |q ?)?(?:#|no\.?|nr\.?|number|id))$/],
  ["type", /^(?:question )?type$/],
  ["unknown", /explanation|feedback|rationale|comment|image|count$/],
  ["wrong", new RegExp(`^(?:wrong|incorrect|distractors?|falsche?)(?: ?${ANSWER})?${COUNT}$`)],
  [
    "solution",
    /^(?:correct|right|solution|richtig|lösung|soluci|soluzi|bonne |juist|goede? |gabarito)|^(?:answer ?)?key$|^answer (?:letter|number)$| (?:correct[ae]|corrett?a|esatta)$/,
  ],
  ["answer", new RegExp(`^(?:${ANSWER}(?: ${ANSWER})?${COUNT}(?: text)?|[a-z][.)]?|[1-9])$`)],
  ["time", /^(?:time|seconds|countdown|zeit|sekunden)/],
];

export function isHeader(cells: readonly string[]): boolean {
  const roles = cells.map(roleOf);
  return roles.includes("question") && (roles.includes("answer") || roles.includes("wrong"));
}

export function rolesOf(titles: readonly string[]): Role[] {
  const roles = titles.map(roleOf);
  const words = titles.map(wordsOf);
  // Next to columns such as "A", "Option 1" or "Wrong 1", a lone "Answer" is the solution.
  const lone = words.flatMap((title, at) =>
    /^(?:answer|ans|antwort|respuesta|risposta|r[ée]ponse|antwoord|resposta)$/.test(title) ? at : [],
  );
  const hasFirst = words.some((title) => /(?:\b(?:a|one|options|choices)|(?:^|\D)1)\W?$/.test(title));
  if (lone.length === 1 && (hasFirst || roles.includes("wrong")))
    roles[lone[0]!] = roles.includes("solution") ? "unknown" : "solution";
  const questionAt = roles.indexOf("question");
  return roles.map((role, at) => {
    if (role === "answer" && at < questionAt && /^[i-z]$/.test(words[at]!)) return "unknown";
    const isRepeated = ["question", "solution", "time"].includes(role) && roles.indexOf(role) < at;
    return isRepeated ? "unknown" : role;
  });
}

/** The places that titles such as "Option C" or "Answer 3" give their answers, if those differ from the order of the columns. */
export function answerPlacesOf(titles: readonly string[], roles: readonly Role[]) {
  const words = roles.flatMap((role, at) => (role === "answer" ? wordsOf(titles[at] ?? "") : []));
  const counter = new RegExp(`^(?:${ANSWER}(?: ${ANSWER})?)? ?#?([a-h1-9])(?:[.)]| text)?$`);
  const counts = words.map((title) => counter.exec(title)?.[1] ?? "");
  const isLettered = counts.every((count) => /[a-h]/.test(count));
  if (!isLettered && !counts.every((count) => /\d/.test(count))) return undefined;
  const places = counts.map((count) => (isLettered ? placeOf(count) : Number(count) - 1));
  const isOdd = new Set(places).size === places.length && places.some((place, at) => place !== at);
  return isOdd ? { places, isLettered } : undefined;
}

/** The templates of Kahoot, Blooket and Quizizz always give the correct answer's position. */
export function holdsPositions(titles: readonly string[]): boolean {
  const all = titles.join("|");
  return /choose at least one|only include answer|time limit \(sec\)|question type\|option 1\|.*time in seconds/i.test(
    all,
  );
}

function roleOf(title: string): Role {
  const words = wordsOf(title);
  return TITLES.find(([, pattern]) => pattern.test(words))?.[0] ?? "unknown";
}

/** "Answer 1 - max 75 characters", "answer_1" and "answer1" are one title. */
function wordsOf(title: string): string {
  return plain(title)
    .replaceAll(/(\p{Ll})(?=\p{Lu})|[_/]/gu, "$1 ")
    .toLowerCase()
    .replace(/(.)(?: - .*| ?\(.*|[:?*])$/, "$1")
    .replaceAll(/["[\]]/g, " ")
    .replaceAll(/[- ]+/g, " ")
    .trim();
}
