// The titles and words that most statements use. All are compared without case, blanks and signs.
import type { PaymentKind } from "@quorumbook/betting-core";
import { titleKey } from "@quorumbook/server-kit";
import { findDate } from "@quorumbook/server-kit/text";
import type { Movement } from "./book-payments.ts";
import type { Meaning } from "./shapes.ts";

/** What a column can hold, other than `ignore`. */
export type Part = Exclude<Meaning, "ignore">;

/** Where a file has several of a list, the first one counts. */
export const TITLES: Readonly<Record<Part, string>> = {
  reference:
    "providerreference pspreference reference transactionid transferid transferwiseid payoutid sourceid actionid paymentid id ref referenz transaktionscode source",
  original:
    "original originalreference originaltransactionid referencetxnid zugehörigertransaktionscode relatedtransactionid",
  amount:
    "gross grossamount amount amountminor amountcents amountincents betrag bedrag brutto importe importo",
  credit: "grosscreditgc grosscredit credit creditamount paidin moneyin haben",
  debit: "grossdebitgc grossdebit debit debitamount paidout moneyout soll",
  direction:
    "direction debitcredit creditdebit debitcreditindicator creditdebitindicator drcr crdr dc cd sollhaben sollhabenkennzeichen sh afbij",
  currency: "currency grosscurrency currencycode währung waehrung moneda valuta",
  fee: "fee fees feeamount totalfees gebühr gebühren entgelt",
  refunded: "refunded amountrefunded refundedamount",
  disputed: "disputed disputedamount amountdisputed",
  type: "type kind transactiontype recordtype actiontype reportingcategory typ art tipo",
  status: "status state transactionstatus estado stato",
  customer:
    "userid useridmetadata metadatauserid paymentmetadatauserid transfermetadatauserid customerid customer user shopperreference customnumber zollnummer customfield kunde cliente",
};

export interface RowType {
  /** Without it, the word is used for money in both directions. */
  readonly kind?: PaymentKind;
  readonly status?: "failed";
  readonly isRefund?: true;
  /** The row is about the house's own money, such as a fee. */
  readonly isOwn?: true;
  /** Why a person must decide each such row. */
  readonly doubt?: string;
}

const TYPES: Words<RowType> = [
  [
    /^debitbegun$/,
    {
      doubt:
        "It may be a direct debit that has only begun. If the provider shows it as succeeded, have its event sent again, or confirm it.",
    },
  ],
  [
    /^(disputewon|(chargeback|dispute|refund)(revers(al|ed)|failure))$/,
    { doubt: "Money that was taken back has returned. Enter it as a deposit, unless the book has it." },
  ],
  [/^(\p{L}*fees?|\p{L}*gebühr(en)?|commission)$/u, { isOwn: true }],
  [/^(chargeback|dispute|(deposit)?chargedback|rückbuchung)$/, { kind: "chargeback" }],
  [/^((payment)?refund(ed)?|(rück)?erstattung|rückzahlung)$/, { kind: "chargeback", isRefund: true }],
  [
    /^((payout|withdrawal)(fail(ure|ed)|revers(al|ed)|return(ed)?|cancel(led)?)|return(ed)?)$/,
    { kind: "withdrawal", status: "failed" },
  ],
  [/^(payout(sent)?|withdraw(al)?|debit|disbursement|auszahlung|retiro|prelievo)$/, { kind: "withdrawal" }],
  [
    /^(deposit(arrived)?|charge|credit|payin|capture|sale|settled|topup|einzahlung|depósito|deposito)$/,
    { kind: "deposit" },
  ],
  [/^(|(?!.*(refund|revers|return|cancel|fail))\p{L}*payment|transfer|überweisung|zahlung)$/u, {}],
];

const STATUSES: Words<Movement["status"]> = [
  [
    /^(paid|succe(ss|ssful|eded)|completed?|settled|captured|confirmed|sent|arrived|available|booked|done|processed|executed|abgeschlossen|(umsatz)?gebucht)$/,
    "done",
  ],
  [
    /^(pending|processing|inprogress|intransit|requested|created|open|unclaimed|authori[sz]ed|uncaptured|ausstehend|offen|inbearbeitung|nichtabgeholt|(umsatz)?vorgemerkt)$/,
    "pending",
  ],
  [
    /^(failed|declined|refused|rejected|denied|cancell?ed|returned|reversed|reverted|expired|voided|storniert|abgelehnt)$/,
    "failed",
  ],
];

export type Direction = "in" | "out";

const DIRECTIONS: Words<Direction> = [
  [/^(in|incoming|credit|cr|c|crdt|haben|h|gutschrift|eingang|bij)$/, "in"],
  [/^(out|outgoing|debit|dr|db|d|dbit|soll|s|lastschrift|belastung|ausgang|af)$/, "out"],
];

type Words<Value> = readonly (readonly [RegExp, Value])[];

function readerOf<Value>(words: Words<Value>): (text: string) => Value | undefined {
  return (text) => {
    const key = titleKey(text);
    return words.find(([pattern]) => pattern.test(key))?.[1];
  };
}

export const typeOf = readerOf(TYPES);
export const statusOf = readerOf(STATUSES);
export const directionOf = readerOf(DIRECTIONS);

export const LASTING_ID = /(?<![0-9a-f])[0-9a-f]{16}-[1-9]\d{0,14}(?!\d)/i;

/** Whether the cell is a date or a time of day. A word after it may be a status. */
export function isDate(cell: string): boolean {
  const date = findDate(cell);
  if (date === undefined) return /^\d\d?:\d\d(?![\d,])/.test(cell);
  const mayBeAmount =
    /^\d{8}$/.test(date.text) && !/^20\d\d(0[1-9]|1[0-2])(0[1-9]|[12]\d|3[01])$/.test(date.text);
  return !mayBeAmount && !/^[.,]\d|^\W*\p{L}{4}/u.test(date.rest);
}
