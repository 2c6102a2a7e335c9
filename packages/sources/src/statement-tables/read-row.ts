// What one row of a statement says, or why only a person can tell.
import { AMOUNT_MAX, type PaymentView } from "@quorumbook/betting-core";
import type { Movement } from "./book-payments.ts";
import type { Cells } from "./known-exports.ts";
import { currencyIn, isNothing, moneyOf } from "./money.ts";
import type { Naming } from "./naming.ts";
import { type Direction, directionOf, type RowType, statusOf, typeOf } from "./words.ts";

/** A row in the usual words, with what the book knows of it. */
export interface Line extends Pick<Naming, "typed"> {
  readonly cells: Cells;
  /** It was sent in another currency than it arrived in. */
  readonly isConverted?: boolean;
  /** The file lacks the bank's ids, so the transfer's text serves as its reference. */
  readonly hasTextAsReference?: boolean;
  readonly lastingId: string | undefined;
  readonly userId: string | undefined;
  readonly payment: PaymentView | undefined;
}

/** What holds for the whole file. */
export interface Conventions {
  readonly decimals: number;
  /** The parts that have a column. An empty cell there leaves its question open. */
  readonly hasStatus: boolean;
  readonly hasDirection: boolean;
  /** Whether money that leaves is negative in rows of this type. */
  isSigned(type: RowType): boolean;
  /** Whether amounts in this direction are known to be without their fee. */
  isFeeApart(direction: Direction | undefined): boolean;
  /** The book's currency by its code and its sign, and the one that the file names outside its rows. */
  readonly currency: { readonly own: readonly string[]; readonly ofFile: string | undefined };
}

export interface Reading extends Pick<Movement, "kind" | "amount" | "status"> {
  readonly isRefund: boolean;
  /** So much of this deposit was refunded or disputed, as its own row says. */
  readonly takenBack: number;
}

/** @returns what moved, why a person must look, or undefined if no customer's money moved */
export function readRow(line: Line, conventions: Conventions): Reading | string | undefined {
  const { cells } = line;
  const type = typeOf(cells.type);
  if (type?.isOwn) return undefined;
  const signed = amountOf(cells, conventions.decimals);
  if (signed === 0)
    return line.lastingId !== undefined && amountText(cells) === "" ? "It has no amount." : undefined;
  if (signed === undefined || Math.abs(signed) > AMOUNT_MAX)
    return `"${amountText(cells)}" is not an amount of this book.`;
  if (conventions.decimals > 0 && fitsInCents(line))
    return `"${amountText(cells)}" may be in cents, although the file is not.`;
  if (type === undefined) return `The type "${cells.type}" is not known.`;
  if (type.doubt !== undefined) return type.doubt;
  if (line.typed === "several") return "It has the references of several payments.";
  const doubt = currencyDoubt(cells, conventions);
  if (doubt !== undefined) return doubt;
  const takenBack = takenBackOf(cells, conventions.decimals);
  if (takenBack === undefined) return "It is marked as refunded or disputed, but not with an amount.";
  const status = conventions.hasStatus ? statusOf(cells.status) : "done";
  if (status === undefined) return `The status "${cells.status}" is not known.`;
  const said = directionOf(cells.direction);
  if (conventions.hasDirection && said === undefined)
    return `The direction "${cells.direction}" is not known.`;
  if (said === "in" && signed < 0) return `It is negative, but marked "${cells.direction}".`;
  const direction = signed < 0 ? "out" : (said ?? (conventions.isSigned(type) ? "in" : undefined));
  if (status === "failed" && line.lastingId === undefined && cells.reference === "") return undefined;
  const amount = withoutFee(line, Math.abs(signed), direction, conventions);
  if (amount === undefined) return `It is not clear whether the fee of ${cells.fee} is part of the amount.`;
  const kind = type.kind ?? (direction && ({ in: "deposit", out: "withdrawal" } as const)[direction]);
  return (
    referenceDoubt(cells.reference) ??
    directionDoubt(cells, type, direction) ?? {
      kind,
      amount,
      status: type.status !== undefined && status === "done" ? type.status : status,
      isRefund: type.isRefund === true,
      takenBack,
    }
  );
}

/** @returns signed minor units, or undefined if the cells hold no amount, or two */
export function amountOf({ amount, credit, debit }: Cells, decimals: number): number | undefined {
  const [plus, minus] = [amount || credit, debit].map((text) =>
    isNothing(text) ? 0 : moneyOf(text, decimals),
  );
  if (plus === undefined || minus === undefined || (plus !== 0 && minus !== 0)) return undefined;
  return plus - Math.abs(minus);
}

export function amountText({ amount, credit, debit }: Cells): string {
  return [amount, credit, debit].filter(Boolean).join(" ");
}

export function currenciesOf(cells: Cells | undefined): string[] {
  if (cells === undefined) return [];
  return [cells.currency.toUpperCase(), currencyIn(amountText(cells)) ?? ""].filter(Boolean);
}

/** Any amount can confirm a deposit that waits, also a hundred times the one that was asked for. */
function fitsInCents({ cells, payment }: Line): boolean {
  return (
    payment?.reference === null && /^\d+$/.test(amountText(cells)) && amountOf(cells, 0) === payment.amount
  );
}

function currencyDoubt(cells: Cells, { currency: { own, ofFile } }: Conventions): string | undefined {
  const named = currenciesOf(cells);
  const other = (named.length > 0 ? named : [ofFile]).find((one) => one !== undefined && !own.includes(one));
  return other && `It is in ${other}, and not in ${own[0]}.`;
}

function takenBackOf({ refunded, disputed }: Cells, decimals: number): number | undefined {
  const [one, other] = [refunded, disputed].map((text) =>
    isNothing(text) || /^(false|no)$/i.test(text) ? 0 : moneyOf(text, decimals),
  );
  return one === undefined || other === undefined ? undefined : Math.abs(one) + Math.abs(other);
}

function referenceDoubt(reference: string): string | undefined {
  if (!/^.{1,255}$/u.test(reference)) return "Its reference must have 1 to 255 characters.";
  return /^\d([.,]\d+)?e\+\d+$/i.test(reference)
    ? "A spreadsheet has rounded its reference. Use the file as the provider exported it."
    : undefined;
}

function directionDoubt(cells: Cells, type: RowType, direction: Direction | undefined): string | undefined {
  if (type.isRefund && direction === undefined)
    return "It is a refund, and nothing says whether it came or went.";
  const expected = type.kind === "deposit" || type.status === "failed" ? "in" : "out";
  if (type.kind === undefined || (direction ?? expected) === expected) return undefined;
  return `Its type is "${cells.type}", but the money ${direction === "in" ? "came in" : "went out"}.`;
}

/** Where the file leaves it open, only the book's own amount can tell. */
function withoutFee(
  { cells, payment }: Line,
  amount: number,
  direction: Direction | undefined,
  conventions: Conventions,
): number | undefined {
  if (isNothing(cells.fee) || conventions.isFeeApart(direction)) return amount;
  const fee = Math.abs(moneyOf(cells.fee, conventions.decimals) ?? 0);
  return [amount, direction === "out" ? amount - fee : amount + fee].find((one) => one === payment?.amount);
}
