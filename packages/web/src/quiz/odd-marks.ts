// Finds whatever else sets an answer apart from the others, once the common marks are gone: a tag, a symbol, a remark.
import { labelOf } from "./markup.ts";

/** A `sure` mark names the solution. A `likely` one may be decoration, and a `possible` one is often part of the text. */
type Certainty = "sure" | "likely" | "possible";

export interface OddMark {
  /** The decoration without its text. Questions that are marked alike have the same one. */
  readonly mark: string;
  readonly certainty: Certainty;
  /** The positions of the answers that are set apart. */
  readonly places: readonly number[];
  /** All answers, without this kind of decoration. */
  readonly texts: readonly string[];
}

interface Kind {
  /** Its groups are what stands before the text, the text, and what follows it. */
  readonly form: RegExp;
  /** `emoji` is likely in a lettered quiz, but only possible in what may be a poll. */
  readonly usually: Certainty | "emoji";
  readonly sure?: RegExp;
  readonly likely?: RegExp;
  /** Whether an answer stands out by being the only one without it. */
  readonly marksOthers?: boolean;
}

const LABEL = /^\(?\w[.):] /;
/** A longer answer is refused anyway. */
const LENGTH_MAX = 250;
const PICTURES = "(?:(?![°©®™])[\\p{So}\\p{Extended_Pictographic}←-⇿][\\uFE0F\\u200D\\p{Emoji_Modifier}]*)+";
const SIGNAL = /^[… ]*[🟢🟩🎯🔑👉👈←⬅◀◄►▶➡➔➜→]\uFE0F?[… ]*$/u;
/** Code, and emoji that say neither right nor wrong. Many lists have these in their answers for their own sake. */
const ORNAMENTS = [/`/, /(?![✔✅☑❌❎✖🚫⛔🔴🟥👍👎⭐🌟🏆💯])\p{Extended_Pictographic}/u];
const CROSSED_OUT = /~~|<(?:s|del)>|[✗✘❌❎✖🚫]|\((?:wrong|incorrect)\)/iu;
const TEXT = "(.*[\\p{L}\\d].*?)";
const between = (before: string, after: string): RegExp => new RegExp(`^(${before})${TEXT}(${after})$`, "iu");

const KINDS: readonly Kind[] = [
  {
    form: between("(?:<(?:[biu]|em|ins|strong|mark|span|font)\\b[^<>]*>)+", "(?:</\\w+>)+"),
    usually: "sure",
  },
  {
    form: between("\\[[biu]\\]|\\\\(?:textbf|underline)\\{|==|\\|\\|", "\\[/\\w\\]|\\}|==|\\|\\|"),
    usually: "sure",
  },
  {
    form: between("", " (?:[([](?:key|answer key|solution|ans\\.?)[)\\]]|[-–—] (?:key|solution))"),
    usually: "sure",
  },
  { form: between("`", "`"), usually: "likely" },
  { form: /^(__?)(?!_|[a-z]+__$)(.*[^_])(__?)$/, usually: "likely" },
  { form: between("~~|<(?:s|del)>", "~~|</\\w+>"), usually: "likely", marksOthers: true },
  { form: between("", " ?[✓✔✅]\\uFE0F?"), usually: "emoji" },
  {
    form: new RegExp(`^()(.*?[\\p{L}\\d].*?)( ?${PICTURES})$`, "u"),
    usually: "emoji",
    sure: SIGNAL,
    marksOthers: true,
  },
  { form: between(`${PICTURES} ?`, ""), usually: "emoji", sure: SIGNAL, marksOthers: true },
  {
    form: between("", " [([][^()[\\]]+[)\\]]"),
    usually: "possible",
    likely: /^… .(?:right|true|wrong|incorrect|false|yes|ok|this(?: one)?|[xv+*!]).$/i,
    marksOthers: true,
  },
  { form: between("", " (?:[-+=<>*^~#@]+|!!+)"), usually: "likely" },
  { form: between("(?:[-=]*>+|[+=^~#@!]+) (?=\\p{L})", ""), usually: "likely" },
  { form: /^()(.*[\p{L}\d])([+*^!<]+)$/u, usually: "possible" },
  { form: between("[+=>^~#@!]+(?=\\p{L})", ""), usually: "possible" },
  { form: between("[[{<]", "[\\]}>]"), usually: "possible" },
  // Shorter words in capitals are mostly abbreviations.
  { form: /^()(\p{Lu}{5}\P{Ll}*)()$/u, usually: "possible" },
];

/** The most certain of the decorations that divide these answers in two. */
export function oddMarkIn(answers: readonly string[]): OddMark | undefined {
  if (answers.some(({ length }) => length > LENGTH_MAX)) return undefined;
  const found = KINDS.flatMap((kind) => markOf(kind, answers) ?? []);
  const first = (wanted: Certainty) => found.find(({ certainty }) => certainty === wanted);
  return first("sure") ?? first("likely") ?? first("possible");
}

/** The pattern of the decoration, if it is one that answers often have without meaning anything. */
export function ornamentOf({ mark }: OddMark): RegExp | undefined {
  return ORNAMENTS.find((ornament) => ornament.test(mark));
}

/** Of two answers, one that is crossed out gives the other away. */
export function isCrossedOut({ mark }: OddMark): boolean {
  return CROSSED_OUT.test(mark);
}

function markOf(kind: Kind, answers: readonly string[]): OddMark | undefined {
  const parts = answers.map((answer) => {
    const [label = ""] = LABEL.exec(answer) ?? [];
    const [, before, text, after] = kind.form.exec(answer.slice(label.length)) ?? [];
    return text === undefined
      ? { mark: "", text: answer }
      : { mark: `${before}…${after}`, text: label + text };
  });
  const placesOf = (wanted: string): number[] =>
    parts.flatMap(({ mark, text }, at) => (text !== "" && mark === wanted ? at : []));
  const marks = [...new Set(parts.flatMap(({ mark, text }) => (text === "" ? [] : mark)))];
  // In "Red 🔴" next to "Green 🟢", neither stands out.
  if (marks.length !== 2 || marks.every((mark) => mark !== "" && placesOf(mark).length === 1))
    return undefined;
  const alone = marks.find((mark) => mark !== "" && placesOf(mark).length === 1);
  const mark = alone ?? marks.find(Boolean)!;
  const others = placesOf(marks.find((each) => each !== mark)!);
  const places = alone === undefined && kind.marksOthers && others.length === 1 ? others : placesOf(mark);
  const usual = kind.sure?.test(mark) ? "sure" : kind.likely?.test(mark) ? "likely" : kind.usually;
  // Several answers in backticks or with a remark are ordinary.
  if (places.length > 1 && usual !== "sure") return undefined;
  const isLettered = answers.every(labelOf);
  const certainty = usual === "emoji" ? (isLettered ? "likely" : "possible") : usual;
  return {
    mark,
    certainty: certainty === "sure" && alone === undefined ? "likely" : certainty,
    places,
    texts: parts.map(({ text }) => text),
  };
}
