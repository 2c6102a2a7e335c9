// Whether a column that is not read could change what a row means. It could, unless its title or its cells show otherwise.
import type { PaymentKind } from "@quorumbook/betting-core";
import type { KnownExport } from "./known-exports.ts";
import { isCurrencyCode, isNothing, moneyOf } from "./money.ts";
import { directionOf, isDate, LASTING_ID, statusOf, typeOf } from "./words.ts";

/** Under such a title, even a date, an id or a copy of the amount can say that money went back. */
const TAKES_BACK =
  /refund|disput|chargeback|revers|return|cancel|void|fail|storn|erstatt|rückb|rückl|rückz|retour/;
const ALARMING = /status|type|currency|währung|amount|betrag|direction/;
/** Texts for people, the parties, how they paid, and sums that follow from the amount. */
export const HARMLESS =
  /^(net|netto|netamount|note|notes|memo|text|subject|betreff|hinweis|payer|payee|counterparty|(running)?balance|saldo|kontostand|auftraggeber|empfänger|guthaben|postcode|country|countrycode|telefon|paymentmethod|cardbrand)$|description|beschreibung|verwendungszweck|reference$|referenz$|name$|email|address|adresse|phone|iban$|bic$|account(number)?$|konto(nummer)?$|invoice|rechnungsnummer|metadata/;
/** Ids, times, places and the means of payment. These are whole words of a title, because "paid" ends in "id" too. */
const LABEL =
  /(^| )(id|no|number|order|batch|receipt|balance|time ?zone|city|region|location|store|shop|channel|device|browser|language|ip|url|bank|issuer|brand|method|merchant|product|category|tags?|comments?|details|message)$|^(from|to|sender|recipient|card|zahlungsart|sort code|auth code|name .*)$/;
/** A "debit" card says nothing about the direction. */
const OF_THE_PAYER =
  /^(card|account|device|customer|paymentmethod)type$|^cardfunding$|^(card)?last(4|four)(digits)?$/;
/** Under these titles, a whole number counts rows, days or seconds. */
const COUNTS = /^(#|(lfd\W*)?nr\.?|row|line|pos\.?|index|created( at)?|timestamp|(\w+ )?(date|time)|datum)$/i;
/** A long number, or one word with letters and digits. A shorter number may be cents. */
const ID = /^(\d{12,}|#\d+|(?=.*\d)(?=.*[a-z])[\w-]{6,})$/i;
/** An address of mail, of a page or of a computer, or a masked card. */
const ADDRESS = /^([^\s@]+@[^\s@]+|https?:\S+|\d{1,3}(\.\d{1,3}){3}|[*•][*• ]*\d{4})$/;

interface Column {
  readonly title: string;
  /** Its title, as titles are compared. */
  readonly key: string;
  /** Its different cells. */
  readonly cells: readonly string[];
  /** It repeats a column that is read, numbers the rows, sums their amounts, or has pay references. */
  readonly isCopy: boolean;
  /** Its cell in each row that may move a customer's money. */
  readonly movements: readonly (Evidence & { readonly cell: string })[];
}

/** What a row and the book say about one movement. */
export interface Evidence {
  readonly kind: PaymentKind | undefined;
  /** The book has confirmed this payment, just as the row is read. */
  readonly isConfirmed: boolean;
}

export function isUnclear(column: Column, known: KnownExport | undefined): boolean {
  const { title, key, cells, isCopy } = column;
  const filled = cells.filter((cell) => !isNothing(cell));
  if (filled.length === 0 || known?.others.test(key) || OF_THE_PAYER.test(key)) return false;
  if (TAKES_BACK.test(key)) return !filled.every((cell) => /^(false|no|none)$/i.test(cell));
  if (isCopy || (isAsInConfirmedRows(column) && !filled.some(isWarning))) return false;
  if (ALARMING.test(key) && key !== "netamount") return true;
  if (HARMLESS.test(key)) return filled.every(isTelling);
  if (COUNTS.test(title.replaceAll("_", " ")) && filled.every((cell) => /^\d+$/.test(cell))) return false;
  if (LABEL.test(wordsOf(title))) return filled.some((cell) => isTelling(cell) || isWarning(cell));
  return !filled.every(
    (cell) =>
      isDate(cell) ||
      [LASTING_ID, ADDRESS].some((form) => form.test(cell)) ||
      (ID.test(cell) && (/^\d+$/.test(cell) || moneyOf(cell.replace(/[a-z]{3}/i, ""), 0) === undefined)),
  );
}

/** Whatever a cell means, it has not changed a payment that the book has confirmed. So the same cell changes no other. */
function isAsInConfirmedRows({ movements }: Column): boolean {
  const confirmed = movements.filter(({ isConfirmed }) => isConfirmed);
  const usual = new Map(confirmed.map(({ kind, cell }) => [kind, cell]));
  return (
    confirmed.length > 0 &&
    movements.every(({ kind, cell }) => cell === (usual.get(kind) ?? confirmed[0]?.cell))
  );
}

/** The cell says that money went back, or has not moved. */
function isWarning(cell: string): boolean {
  return TAKES_BACK.test(cell.toLowerCase()) || (statusOf(cell) ?? "done") !== "done";
}

function wordsOf(title: string): string {
  const words = title.replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, " ").match(/\p{L}+/gu) ?? [];
  return words.join(" ").toLowerCase();
}

/** Some exports say under `Description` or `Note` what others say under `Type` or `Status`. */
function isTelling(cell: string): boolean {
  return (statusOf(cell) ?? directionOf(cell) ?? typeOf(cell)?.kind) !== undefined || isCurrencyCode(cell);
}
