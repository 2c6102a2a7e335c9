// Finds the table and the amounts in a bank's file, mostly by content, because titles differ in every bank and language.
import { checkCells, findGrid, type GridRow, inSlices, titleKey } from "@quorumbook/server-kit";
import { type Answers, type Header, headerOf, PARTS } from "../header.ts";
import { cellOf, type Chosen } from "../lines.ts";
import { isCurrencyCode, isNothing, moneyOf } from "../money.ts";
import { isMovement } from "../read-statement.ts";
import { BALANCE_TITLE } from "../transfer.ts";
import { directionOf, isDate, type Part, typeOf } from "../words.ts";

export interface BankTable {
  readonly header: Header;
  readonly separator: string;
  readonly above: readonly GridRow[];
  readonly body: readonly GridRow[];
}

/** The header is the row of titles above the fullest dated row. Some banks export none. */
export async function bankTableOf(text: string, answers: Answers): Promise<BankTable | undefined> {
  const { above: top, separator } = findGrid(text, () => false);
  const filled = ({ cells }: GridRow): number => cells.filter(Boolean).length;
  const dated = top.filter(({ cells }) => cells.some(isDate));
  const [fullest] = dated.toSorted((one, other) => filled(other) - filled(one));
  if (fullest === undefined || filled(fullest) < 3) return undefined;
  const titled = top
    .slice(0, top.indexOf(fullest))
    .find(
      (row) =>
        filled(row) >= Math.max(3, filled(fullest) - 1) &&
        !row.cells.some((cell) => isDate(cell) || isDecimal(cell)),
    );
  const start = (titled ?? dated[0]!).cells.join();
  const { above, rows = [] } = findGrid(text, (cells, used) => used === separator && cells.join() === start);
  const all = await Array.fromAsync(inSlices(rows));
  const header = headerOf(titled ? all.shift()!.cells : fullest.cells.map(() => ""), answers);
  checkCells(header.titles.length * all.length);
  return { header, separator, above, body: all.filter(({ cells }) => isMovement(cells, header)) };
}

export function isDecimal(cell: string): boolean {
  return /\d[.,]\d/.test(cell) && moneyOf(cell, 3) !== undefined;
}

/**
 * Chooses the columns. Without a known title, the amount is where the requested amounts stand. Any column of amounts
 * that is filled only where that one is empty is read too, and has its own kinds of row.
 *
 * @param sample rows with the amount of the deposit that they name, if any
 * @param texts the columns that have pay references
 */
export function bankColumnsOf(
  { titles, keys, places, said, ignored }: Header,
  sample: readonly { readonly cells: readonly string[]; readonly requested: number | undefined }[],
  texts: ReadonlySet<number>,
  decimals: number,
): Chosen {
  const all = [...titles.keys()].filter((at) => !ignored.has(at));
  const filledIn = (at: number): string[] =>
    sample.map(({ cells }) => cellOf(cells, at)).filter((cell) => !isNothing(cell));
  const holds = (at: number, fits: (cell: string) => boolean): boolean =>
    2 * filledIn(at).filter(fits).length > filledIn(at).length;
  const chosen = Object.fromEntries(PARTS.map((part) => [part, places[part].slice(0, 1)])) as Record<
    Part,
    number[]
  >;
  chosen.customer = [];
  // A title such as "Reference" usually stands above the payer's text.
  chosen.reference = places.reference
    .filter((at) => !texts.has(at) && (said.has("reference") || keys[at]!.endsWith("id")))
    .slice(0, 1);
  const currencies = [
    ...places.currency.filter((at) => !holds(at, isDate)),
    ...all.filter((at) => holds(at, isCurrencyCode)),
  ];
  chosen.currency = currencies.slice(0, 1);
  if (chosen.amount.length > 0) return chosen;

  for (const [part, way] of [
    ["credit", "in"],
    ["debit", "out"],
  ] as const)
    if (chosen[part].length === 0)
      chosen[part] = all.filter((at) => wayOfTitle(titles[at]!) === way).slice(0, 1);
  if (chosen.credit.length > 0) return chosen;

  const hits = (at: number): number =>
    sample.filter(({ cells, requested }) => Math.abs(moneyOf(cellOf(cells, at), decimals) ?? 0) === requested)
      .length;
  const [best, ...others] = all
    .filter(
      (at) =>
        !BALANCE_TITLE.test(keys[at]!) && at !== chosen.debit[0] && (hits(at) > 0 || holds(at, isDecimal)),
    )
    .sort((one, other) => hits(other) - hits(one));
  if (best === undefined || (hits(best) === 0 && others.length > 0)) return chosen;
  const isApart = (at: number): boolean =>
    sample.every(({ cells }) => [at, best].some((one) => isNothing(cellOf(cells, one))));
  return { ...chosen, amount: [best, ...others.filter(isApart)] };
}

function wayOfTitle(title: string): string | undefined {
  const key = titleKey(title.normalize("NFD").replace(/\(.*\)/, ""));
  const kind = typeOf(key)?.kind;
  return directionOf(key) ?? (kind === "withdrawal" ? "out" : key.startsWith("deposit") ? "in" : undefined);
}
