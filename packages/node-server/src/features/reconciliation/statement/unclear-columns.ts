// Whether a column that is not read could change what a row means. It could, unless its title or its cells show otherwise.
import type { KnownExport } from "./known-exports.ts";
import { isCurrencyCode, isNothing, moneyOf } from "./money.ts";
import { DATE, directionOf, LASTING_ID, statusOf, typeOf } from "./words.ts";

/** Under such a title, even a date, an id or a copy of the amount can say that money went back. */
const TAKES_BACK = /refund|disput|chargeback|revers|return|cancel|void|fail|storn|erstatt|rückb|rückl|rückz/;
const ALARMING = /status|type|currency|währung|amount|betrag|direction/;
/** Texts for people, the parties, how they paid, and sums that follow from the amount. */
const HARMLESS =
  /^(net|netto|netamount|note|notes|memo|text|subject|betreff|hinweis|payer|payee|counterparty|(running)?balance|saldo|guthaben|postcode|country|countrycode|telefon|paymentmethod|cardbrand)$|description|beschreibung|verwendungszweck|reference$|referenz$|name$|email|address|adresse|phone|iban$|bic$|account(number)?$|konto(nummer)?$|invoice|rechnungsnummer|metadata/;
/** A long number, or one word with letters and digits. A shorter number may be cents. */
const ID = /^(\d{12,}|(?=.*\d)(?=.*[a-z])[\w-]{6,})$/i;

interface Column {
  /** Its title, as titles are compared. */
  readonly key: string;
  /** Its different cells. */
  readonly cells: readonly string[];
  /** It has the same cells as a column that is read. */
  readonly isCopy: boolean;
}

export function isUnclear({ key, cells, isCopy }: Column, known: KnownExport | undefined): boolean {
  const filled = cells.filter((cell) => !isNothing(cell));
  if (filled.length === 0 || known?.others.test(key)) return false;
  if (TAKES_BACK.test(key)) return true;
  if (isCopy) return false;
  if (ALARMING.test(key) && key !== "netamount") return true;
  if (HARMLESS.test(key)) return filled.every(isTelling);
  return !filled.every(
    (cell) =>
      DATE.test(cell) ||
      LASTING_ID.test(cell) ||
      (ID.test(cell) && (/^\d+$/.test(cell) || moneyOf(cell.replace(/[a-z]{3}/i, ""), 0) === undefined)),
  );
}

/** Some exports say under `Description` or `Note` what others say under `Type` or `Status`. */
function isTelling(cell: string): boolean {
  return (statusOf(cell) ?? directionOf(cell) ?? typeOf(cell)?.kind) !== undefined || isCurrencyCode(cell);
}
