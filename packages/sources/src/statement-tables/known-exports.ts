// What is particular to each provider's export. An entry translates a row into the usual words of `words.ts`, and names the
// columns that are known to change nothing. Any further column is judged like that of an unknown file.
import { titleKey } from "@quorumbook/server-kit";
import { isNothing } from "./money.ts";
import { type Part, statusOf } from "./words.ts";

export type Cells = Readonly<Record<Part, string>>;

export interface KnownExport {
  readonly name: string;
  /** Its rows are transfers, whose texts people type. */
  readonly isOfBank?: true;
  /** The title of the currency in which a transfer was sent. */
  readonly sentIn?: string;
  /** A header with all of these titles is of this export. */
  readonly marks: string;
  /** These take the place of the usual titles. */
  readonly titles?: Partial<Record<Part, string>>;
  /** The titles that `translate` reads, and those that change nothing. */
  readonly others: RegExp;
  /** The amounts may have the fee in them. Otherwise they are what the customer paid or got. */
  readonly mayIncludeFees?: true;
  /** @returns the cells that change, or "own" if no customer's money moves */
  translate(cells: Cells, row: RawRow): Partial<Cells> | "own";
}

export interface RawRow {
  /** The cell under a title. It is empty if the file lacks the column. */
  cell(title: string): string;
  /** The row has a lasting id, a customer, or a reference that the book knows. */
  readonly isCustomers: boolean;
  isBooked(reference: string): boolean;
}

const STRIPE_BALANCE: Omit<KnownExport, "marks"> = {
  name: "Stripe's balance transactions",
  titles: {
    reference: "source sourceid paymentintentid id balancetransactionid",
    original: "chargeid",
    type: "reportingcategory type",
  },
  others:
    /^(type|object|customer|destinationplatformfee|transfer(group)?$|automaticpayout|exchangerate|feedetails|balancetype|card|paymentmethod|statementdescriptor|disputereason|(dispute|refund)id$)/,
  translate({ type, reference, original, status, amount }, row) {
    const key = titleKey(type);
    // A payout goes to the house's own bank, and a top-up comes from there.
    if (/^(payout|topup)/.test(key) && !row.isCustomers) return "own";
    if (/^(networkcost|tax|contribution)$/.test(key)) return "own";
    // Both rows of a dispute that was won have its id. Only a person can tell whether the book has the second under another.
    if (/^d[pu]_/.test(reference) && /^(adjustment|disputereversal)$/.test(key) && /^\d/.test(amount)) {
      const id = row.cell("id") || row.cell("balancetransactionid");
      return { reference: id, type: row.isBooked(id) ? "deposit" : "dispute won", status: status && "paid" };
    }
    // A direct debit gets its row when it begins, and can bounce days later. Only a card's charge has been paid by then.
    const isDebit = key === "payment" || (key === "charge" && reference.startsWith("py_"));
    if (isDebit && !row.isBooked(reference)) return { type: "debit begun" };
    const types: Record<string, string> = {
      ...(/^d[pu]_/.test(reference) && { adjustment: "chargeback" }),
      transferrefund: "payout returned",
      transferreversal: "payout returned",
    };
    return {
      type: types[key] ?? type,
      original: original || (/\b(ch|py)_\w+/.exec(row.cell("description"))?.[0] ?? ""),
      // Here "pending" means that the house cannot draw the funds yet. The customer has paid.
      status: titleKey(status) === "pending" && !key.startsWith("payout") ? "paid" : status,
    };
  },
};

const STRIPE_PAYMENTS: Omit<KnownExport, "marks"> = {
  name: "Stripe's payments",
  titles: { reference: "id paymentintentid checkoutsessionid" },
  others:
    /^(captured|converted|dispute|refunded|card|customer|checkout|shipping|decline|sellermessage|statementdescript|tax|mode$|islink|linkfunding|paymentsourcetype|destination|transfer|interchangecosts|merchantservicecharge|applicationfee|applicationid|clientreferenceid|paymentlink|utm)/,
  translate({ status, refunded, disputed }, row) {
    // The customer has opened the page, and has not paid.
    if (/^(requires(?!.capture)|incomplete)/i.test(status)) return "own";
    const dispute = row.cell("disputestatus");
    // A warning takes no money, and a dispute that is won has brought it back.
    const lost = /^(won|warning)/i.test(dispute) ? "" : isNothing(disputed) ? dispute : disputed;
    const isTakenBack = /refund|disput/i.test(status) && !(isNothing(refunded) && isNothing(disputed));
    const isPaid = isTakenBack || statusOf(status) === "done";
    const isReserved = /^requires/i.test(status) || (isPaid && /^false$/i.test(row.cell("captured")));
    return { type: "charge", status: isReserved ? "pending" : isPaid ? "paid" : status, disputed: lost };
  },
};

/** Transfers from and to the house's own bank or card, conversions, and what only reserves money. */
const PAYPAL_OWN =
  /^(general(card)?withdrawal|userinitiated(withdrawal|currencyconversion)|generalcarddeposit|generalcreditcard|bankdeposit|generalcurrencyconversion|generalauthori[sz]ation|voidofauthori[sz]ation|accountholdforopen|reversalofgeneralaccounthold|shoppingcartitem|allgemeine(abbuchung|gutschriftauf|währungsumrechnung|autorisierung)|vonnutzereingeleiteteabbuchung|währungsumrechnungdurch|bankgutschrift|stornierungderautorisierung|einbehaltungfüroffene|rückbuchungallgemeinereinbehaltung|warenkorbartikel)/;
const PAYPAL_PAYMENT =
  /^(paypalexpress|express|website|webseiten|allgemeine|handy|spenden|sammel|massen)zahlung$|^zahlungimeinzugsverfahren/;

const PAYPAL: Omit<KnownExport, "name" | "marks"> = {
  // The monthly statement has the type under "Description".
  titles: { reference: "transactionid transaktionscode", type: "type typ description beschreibung" },
  others:
    /^(balanceimpact|auswirkungaufguthaben|timezone|zeitzone|(shipping)?address|adress|item|artikel|shippingand|postageand|versand|insurance|versicherung|salestax|vat$|umsatzsteuer|option\d|quantity|anzahl|receiptid|empfangsnummer|town|stateprovince|county|bundesland|ort$|zip|plz|land$|ländervorwahl|counterpartystatus|statusgegenpartei|bank)/,
  translate({ type, status }, row) {
    const key = titleKey(type);
    const isMemo = /^memo$/i.test(row.cell("balanceimpact") || row.cell("auswirkungaufguthaben"));
    if (PAYPAL_OWN.test(key) || (isMemo && statusOf(status) === "done" && !row.isCustomers)) return "own";
    return {
      type: PAYPAL_PAYMENT.test(key) ? "payment" : type,
      // A memo has not changed the balance, whatever its status says.
      ...(isMemo && statusOf(status) === "done" && { status: "pending" }),
    };
  },
};

const WISE_STATEMENT: KnownExport = {
  name: "Wise's balance statement",
  isOfBank: true,
  sentIn: "exchangefrom",
  marks: "transferwiseid amount",
  titles: { reference: "transferwiseid", direction: "transactiontype", type: "" },
  others: /^(exchange|merchant|card|attachment|transactiondetailstype)/,
  mayIncludeFees: true,
  translate({ reference }, row) {
    // A fee's row may have the id of its transfer.
    const isFee =
      reference.startsWith("FEE-") || /^(Transfer)?Wise Charges for/i.test(row.cell("description"));
    const isConversion = reference.startsWith("BALANCE-") && row.cell("exchangeto") !== "";
    return isFee || isConversion || (reference.startsWith("CARD-") && !row.isCustomers) ? "own" : {};
  },
};

const WISE_HISTORY: KnownExport = {
  name: "Wise's history",
  isOfBank: true,
  sentIn: "sourcecurrency",
  marks: "id direction sourceamountafterfees",
  titles: {
    reference: "id",
    amount: "sourceamountafterfees",
    currency: "sourcecurrency",
    fee: "sourcefeeamount",
  },
  others: /^(target|sourcefeecurrency|exchangerate|batch|createdby|category)/,
  mayIncludeFees: true,
  translate({ reference, direction }, row) {
    if (/^neutral$/i.test(direction) || (reference.startsWith("CARD_") && !row.isCustomers)) return "own";
    // What leaves is given without its fee. What arrives may have been sent in another currency.
    if (!/^in$/i.test(direction)) return { fee: "" };
    const [amount, currency] = [row.cell("targetamountafterfees"), row.cell("targetcurrency")];
    return amount === "" || currency === "" ? {} : { amount, currency };
  },
};

const REVOLUT: KnownExport = {
  name: "Revolut Business",
  isOfBank: true,
  sentIn: "origcurrency",
  marks: "id type paymentcurrency amount",
  titles: { reference: "id", currency: "paymentcurrency" },
  others:
    /^(orig(amount|currency)|totalamount|exchangerate|feecurrency|card|beneficiary|sender|mcc|spendprogram)/,
  translate: ({ type }, row) => (/^(card_|exchange$|atm$)/i.test(type) && !row.isCustomers ? "own" : {}),
};

const ADYEN: KnownExport = {
  name: "Adyen's settlement details",
  marks: "pspreference type grosscreditgc grossdebitgc",
  titles: { reference: "pspreference" },
  others:
    /^(modification|paymentmethod|timezone|exchangerate|net(currency|debit|credit)|commission|markup|schemefees|interchange|paymentfees|batch|acquirer|reserved|store|shopper)/,
  translate({ type, reference }, row) {
    const key = titleKey(type);
    if (
      /^(merchantpayout|depositcorrection|invoicededuction|balancetransfer|reserveadjustment|paymentcost|misccosts)$/.test(
        key,
      )
    )
      return "own";
    if (key === "paidout") return { type: "payout" };
    if (key === "paidoutreversed") return { type: "payout returned" };
    if (!/refund|chargeback/.test(key)) return {};
    // All rows of a payment have its reference. What takes money back has one of its own besides.
    return {
      type: key === "secondchargeback" ? "chargeback" : type,
      reference: row.cell("modificationreference") || reference,
      original: reference,
    };
  },
};

const KNOWN_EXPORTS: readonly KnownExport[] = [
  { ...STRIPE_BALANCE, marks: "id type source amount currency" },
  { ...STRIPE_BALANCE, marks: "balancetransactionid reportingcategory gross" },
  { ...STRIPE_PAYMENTS, marks: "id amount amountrefunded status createddateutc" },
  { ...STRIPE_PAYMENTS, marks: "id amount amountrefunded status createdutc" },
  { ...STRIPE_PAYMENTS, marks: "id amount amountrefunded status captured" },
  { ...PAYPAL, name: "PayPal", marks: "transactionid gross fee net referencetxnid" },
  { ...PAYPAL, name: "PayPal", marks: "transactionid gross balanceimpact" },
  { ...PAYPAL, name: "PayPal in German", marks: "transaktionscode brutto" },
  WISE_STATEMENT,
  WISE_HISTORY,
  REVOLUT,
  ADYEN,
];

export function knownExportOf(titles: readonly string[]): KnownExport | undefined {
  return KNOWN_EXPORTS.find(({ marks }) => marks.split(" ").every((mark) => titles.includes(mark)));
}
