// Which columns of a statement may hold what: by a person's answers, else by the known export, else by the usual titles.
import { InputError, placeAnswers, placeOfColumn, titleKey } from "@quorumbook/server-kit";
import { type GivenPeriod, type Meaning, MEANINGS } from "./shapes.ts";
import { type KnownExport, knownExportOf } from "./known-exports.ts";
import { currencyIn, isCurrencyCode } from "./money.ts";
import { isDate, type Part, TITLES } from "./words.ts";

export interface Answers {
  /** What columns hold, by their titles or places. */
  readonly meanings?: Readonly<Record<string, Meaning>> | undefined;
  /** The same, the other way round. */
  readonly columns?: Partial<Record<Part, string>> | undefined;
  /** The kinds of row in a bank's statement that are booked money coming in. */
  readonly incoming?: readonly string[] | undefined;
  readonly units?: "major" | "minor" | undefined;
  readonly period?: GivenPeriod | undefined;
}

export interface Header {
  readonly titles: readonly string[];
  /** The titles as they are compared. That of an ignored column is empty. */
  readonly keys: readonly string[];
  readonly known: KnownExport | undefined;
  /** The columns that may hold each part, the likeliest first. */
  readonly places: Readonly<Record<Part, readonly number[]>>;
  /** The parts that a person has named. */
  readonly said: ReadonlySet<Part>;
  readonly ignored: ReadonlySet<number>;
}

export const PARTS = Object.keys(TITLES) as Part[];

/** A row is the header if it has titles for a reference and an amount. Answers that do not fit it are left out. */
export function isHeader(cells: readonly string[], answers: Answers): boolean {
  if (cells.some((cell) => isDate(cell) || /^-?\d+[.,]\d+$/.test(cell))) return false;
  const said = pairsOf(answers)
    .map(([name, meaning]) => [placeOfColumn(cells, name), meaning] as const)
    .filter(([place]) => cells[place]);
  const { reference, amount, credit, debit } = place(cells, said).places;
  return reference.length > 0 && amount.length + credit.length + debit.length > 0;
}

/** @throws InputError if an answer names no column of this header */
export function headerOf(titles: readonly string[], answers: Answers): Header {
  const said = [...placeAnswers(titles, answers.meanings ?? {}, MEANINGS)];
  for (const [part, title] of Object.entries(answers.columns ?? {})) {
    const at = placeOfColumn(titles, title);
    if (at < 0) throw new InputError(`the header has no column "${title}"`);
    said.push([at, part as Part]);
  }
  return place(titles, said);
}

function pairsOf({ meanings = {}, columns = {} }: Answers): (readonly [string, Meaning])[] {
  return [
    ...Object.entries(meanings),
    ...Object.entries(columns).map(([part, title]) => [title, part as Part] as const),
  ];
}

function place(titles: readonly string[], answers: readonly (readonly [number, Meaning])[]): Header {
  const all = titles.map(keyOf);
  const known = knownExportOf(all);
  const placesOf = (meaning: Meaning): number[] =>
    answers.flatMap(([at, its]) => (its === meaning ? [at] : []));
  const ignored = new Set(placesOf("ignore"));
  const keys = all.map((key, at) => (ignored.has(at) ? "" : key));
  const isFree = (at: number): boolean => at >= 0 && answers.every(([taken]) => taken !== at);
  const usual = (part: Part): number[] =>
    (known?.titles?.[part] ?? TITLES[part])
      .split(" ")
      // Of two columns with one title, only a person can choose.
      .map((title) =>
        title !== "" && keys.indexOf(title) === keys.lastIndexOf(title) ? keys.indexOf(title) : -1,
      )
      .filter(isFree);
  const said = new Set(PARTS.filter((part) => placesOf(part).length > 0));
  const places = Object.fromEntries(
    PARTS.map((part) => [part, said.has(part) ? placesOf(part) : usual(part)]),
  );
  const [amount, credit, debit] = (["amount", "credit", "debit"] as const).map((part) => said.has(part));
  // An amount stands in one column or in two.
  if (!amount && (credit || debit)) places["amount"] = [];
  if (places["amount"]?.length) Object.assign(places, { credit: [], debit: [] });
  return { titles, keys, known, places: places as Record<Part, number[]>, said, ignored };
}

/** The currency that a title names, as in `Amount (GBP)`. */
export function currencyOfTitle(title: string): string | undefined {
  const found = currencyIn(title);
  return found?.length === 1 || isCurrencyCode(found ?? "") ? found : undefined;
}

function keyOf(title: string): string {
  return titleKey(title.replace(currencyOfTitle(title) ?? "", "")) || titleKey(title);
}
