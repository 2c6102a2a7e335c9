// @module-tag feature
// The headers are those of the providers' exports, and the rows are made up.
import { expect, it } from "vitest";
import { OLD, restored, verdictsOf } from "./restored.ts";

/** A CSV file with this header. A row names only its filled cells, and has those of `common` too. */
function csv(header: string, common: Record<string, string>, ...rows: Record<string, string>[]): string {
  const titles = header.split(",");
  for (const title of [common, ...rows].flatMap((row) => Object.keys(row))) expect(titles).toContain(title);
  const lines = [titles, ...rows.map((row) => titles.map((title) => row[title] ?? common[title] ?? ""))];
  return lines.map((cells) => `${cells.map((cell) => `"${cell}"`).join()}\r\n`).join("");
}

/** Rows as lists of the cells under `titles`, separated by bars. */
function rows(titles: string, ...lines: string[]): Record<string, string>[] {
  return lines.map((line) => {
    const cells = line.replaceAll("#", `${OLD}-`).split("|");
    return Object.fromEntries(titles.split("|").map((title, at) => [title, cells[at] ?? ""]));
  });
}

const containing = (...texts: string[]) => texts.map((text) => expect.stringContaining(text));

it("Stripe's balance transactions: fresh charges, refunds and disputes count, and fees and the house's payouts do not", async () => {
  const { enter } = await restored();
  const statement = csv(
    "id,Type,Source,Amount,Fee,Net,Currency,Created (UTC),Available On (UTC),Description,Status,Customer Facing Amount,Customer Facing Currency,Transfer,Transfer Group,lastingId (metadata),userId (metadata)",
    { Currency: "eur", "Created (UTC)": "2026-11-22 12:10", Status: "pending" },
    ...rows(
      "id|Type|Source|Amount|Fee|Description|lastingId (metadata)|userId (metadata)",
      "txn_8|payout|po_house|-900.00|0.00|STRIPE PAYOUT",
      "txn_7|stripe_fee||-2.00|0.00|Connect",
      "txn_6|adjustment|du_1|-50.00|20.00|Chargeback withdrawal|#2",
      "txn_5|refund|re_1|-15.00|0.00|REFUND FOR CHARGE ch_6",
      "txn_4|charge|ch_6|40.00|0.85||#6|bob",
      "txn_3|transfer|tr_3|-30.00|0.00||#3|ann",
      "txn_2|charge|ch_4|20.00|0.35||#4|bob",
      "txn_1|charge|in-2|50.00|1.00||#2|bob",
    ),
  );
  expect(await enter(statement)).toMatchObject({
    file: { format: "Stripe's balance transactions", skipped: 2 },
    verdicts: ["du_1 entered", "re_1 entered", "ch_6 entered", "tr_3 confirmed", "ch_4 confirmed"],
    balances: [7_000, 5_000 + 2_000 + 4_000 - 1_500 - 5_000],
    hold: null,
  });
});

it("Stripe's report: money that a won dispute brings back waits until a person has entered it", async () => {
  const { enter, admin } = await restored();
  const statement = csv(
    "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,charge_id,payment_intent_id",
    { currency: "eur", created_utc: "2026-11-22 12:10:00", charge_id: "in-2", payment_intent_id: "pi_2" },
    ...rows(
      "balance_transaction_id|reporting_category|source_id|gross|fee",
      "txn_1|charge|in-2|50.00|1.00",
      "txn_2|dispute|dp_1|-50.00|20.00",
      "txn_3|dispute_reversal|dp_1|50.00|0.00",
    ),
  );
  expect(await enter(statement)).toMatchObject({
    verdicts: containing(
      "dp_1 Row 4 is about the same payment",
      "txn_3 Money that was taken back has returned",
    ),
    balances: [7_000, 5_000],
  });
  await admin("payments", { userId: "bob", kind: "deposit", amount: 5_000, reference: "txn_3" });
  expect(await enter(statement)).toMatchObject({
    verdicts: ["dp_1 entered"],
    balances: [7_000, 5_000],
    hold: null,
  });
});

it("Stripe's payments: a refunded or disputed one needs a person, until the book has its chargeback", async () => {
  const { enter, cashier } = await restored();
  const statement = csv(
    "id,Created date (UTC),Amount,Amount Refunded,Currency,Captured,Converted Amount,Description,Fee,Status,Card ID,Customer ID,Disputed Amount,Dispute Status,userId (metadata)",
    {
      Currency: "eur",
      "Created date (UTC)": "2026-11-22 12:10:00",
      Captured: "true",
      "Customer ID": "cus_1",
      "userId (metadata)": "bob",
    },
    ...rows(
      "id|Amount|Amount Refunded|Fee|Status|Description|Disputed Amount|Dispute Status",
      "in-2|50.00|0.00|1.00|Paid|#2",
      "ch_4|20.00|15.00|0.55|Partially Refunded|#4",
      "ch_6|30.00|0.00|0.70|Paid|#6|30.00|lost",
      "ch_7|7.00|0.00|0.35|Paid|#7|7.00|won",
      "ch_8|8.00|0.00|0.00|Failed|#8",
      "|9.00|0.00|0.00|requires_payment_method|#9",
    ),
  );
  const open = containing("ch_4 It was refunded or disputed", "ch_6 It was refunded or disputed");
  expect(await enter(statement)).toMatchObject({
    verdicts: [...open, "ch_7 entered"],
    balances: [7_000, 5_700],
  });
  const report = (kind: string, id: number, reference: string, amount: number) =>
    cashier("payments/report", {
      userId: "bob",
      status: "done",
      lastingId: `${OLD}-${id}`,
      kind,
      reference,
      amount,
    });
  await report("deposit", 4, "ch_4", 2_000);
  await report("deposit", 6, "ch_6", 3_000);
  await report("chargeback", 4, "re_4", 1_500);
  expect((await enter(statement)).verdicts).toEqual(open);
  await report("chargeback", 6, "du_6", 3_000);
  expect(await enter(statement)).toMatchObject({ verdicts: [], balances: [7_000, 6_200], hold: null });
});

it.each([
  {
    format: "PayPal",
    header:
      "Date,Time,TimeZone,Name,Type,Status,Currency,Gross,Fee,Net,From Email Address,Transaction ID,Address Status,Item Title,Reference Txn ID,Invoice Number,Custom Number,Quantity,Balance,Balance Impact",
    common: {
      Date: "22/11/2026",
      TimeZone: "CET",
      Name: "B",
      Currency: "EUR",
      Quantity: "1",
      "Address Status": "Confirmed",
    },
    titles:
      "Transaction ID|Type|Status|Gross|Fee|Reference Txn ID|Invoice Number|Custom Number|Balance Impact",
    lines: [
      "in-2|Express Checkout Payment|Completed|50.00|-1.60||#2|bob|Credit",
      "A1|General Authorization|Completed|20.00|0.00||#4|bob|Memo",
      "P4|Website Payment|Completed|1,020.00|-0.85|A1|#4|bob|Credit",
      "R4|Payment Refund|Completed|-15.00|0.30|P4|#4|bob|Debit",
      "M3|Mass Pay Payment|Completed|-30.00|-0.60||#3|ann|Debit",
      "W1|General Withdrawal|Completed|-500.00|0.00||||Debit",
      "P6|Express Checkout Payment|Pending|60.00|-1.80||#6|bob|Memo",
    ],
  },
  {
    format: "PayPal in German",
    header:
      "Datum,Uhrzeit,Zeitzone,Name,Typ,Status,Währung,Brutto,Gebühr,Netto,Absender E-Mail-Adresse,Transaktionscode,Adress-Status,Artikelbezeichnung,Zugehöriger Transaktionscode,Rechnungsnummer,Zollnummer,Anzahl,Guthaben,PLZ,Land,Auswirkung auf Guthaben",
    common: {
      Datum: "22.11.2026",
      Zeitzone: "CET",
      Währung: "EUR",
      Anzahl: "1",
      "Adress-Status": "Bestätigt",
      PLZ: "10115",
      Land: "Deutschland",
    },
    titles:
      "Transaktionscode|Typ|Status|Brutto|Gebühr|Zugehöriger Transaktionscode|Rechnungsnummer|Zollnummer|Auswirkung auf Guthaben",
    lines: [
      "in-2|PayPal Express-Zahlung|Abgeschlossen|50,00|-1,60||#2|bob|Haben",
      "A1|Allgemeine Autorisierung|Abgeschlossen|20,00|0,00||#4|bob|Memo",
      "P4|Website-Zahlung|Abgeschlossen|1.020,00|-0,85|A1|#4|bob|Haben",
      "R4|Rückzahlung|Abgeschlossen|-15,00|0,30|P4|#4|bob|Soll",
      "M3|Allgemeine Zahlung|Abgeschlossen|-30,00|-0,60||#3|ann|Soll",
      "W1|Allgemeine Abbuchung|Abgeschlossen|-500,00|0,00||||Soll",
      "P6|PayPal Express-Zahlung|Ausstehend|60,00|-1,80||#6|bob|Memo",
    ],
  },
])("$format: a refund is taken back, and a pending payment that the book lacks is named", async (one) => {
  const { enter } = await restored();
  expect(await enter(csv(one.header, one.common, ...rows(one.titles, ...one.lines)))).toMatchObject({
    file: { format: one.format, skipped: 2 },
    verdicts: ["P4 confirmed", "R4 entered", "M3 confirmed", ...containing("P6 It is pending")],
    balances: [7_000, 5_000 + 102_000 - 1_500],
    hold: expect.any(String),
  });
});

it("Wise's balance statement: a payout counts without its fee", async () => {
  const { enter } = await restored();
  const statement = csv(
    "TransferWise ID,Date,Date Time,Amount,Currency,Description,Payment Reference,Running Balance,Exchange From,Exchange To,Exchange Rate,Payer Name,Payee Name,Payee Account Number,Merchant,Card Last Four Digits,Note,Total fees,Exchange To Amount,Transaction Type,Transaction Details Type",
    {
      Date: "22-11-2026",
      Currency: "EUR",
      "Running Balance": "812.40",
      "Transaction Details Type": "TRANSFER",
    },
    ...rows(
      "TransferWise ID|Amount|Total fees|Transaction Type|Payment Reference|Description",
      "CARD-9|-4.20|0.00|DEBIT||Card transaction",
      "TRANSFER-7|-12.61|0.61|DEBIT|#7 id:ann|Sent money",
      "TRANSFER-6|40.00|0.00|CREDIT|Deposit #6 id:bob|Received money",
      "TRANSFER-3|-30.61|0.61|DEBIT|#3 id:ann|Sent money",
      "in-2|50.00|0.00|CREDIT|#2 id:bob|Received money",
    ),
  );
  expect(await enter(statement)).toMatchObject({
    file: { format: "Wise's balance statement", skipped: 1 },
    verdicts: [
      ...containing("TRANSFER-7 It is not clear whether the fee"),
      "TRANSFER-6 entered",
      "TRANSFER-3 confirmed",
    ],
    balances: [7_000, 9_000],
  });
});

it("Wise's history: money that goes out is no deposit, and what arrives counts in the currency it arrives in", async () => {
  const { enter } = await restored();
  const statement = csv(
    "ID,Status,Direction,Created on,Finished on,Source fee amount,Source fee currency,Target fee amount,Target fee currency,Source name,Source amount (after fees),Source currency,Target name,Target amount (after fees),Target currency,Exchange rate,Reference,Batch,Created by",
    {
      Status: "COMPLETED",
      "Created on": "2026-11-22 12:10:00",
      "Source name": "B",
      "Target currency": "EUR",
      "Exchange rate": "1.0",
    },
    ...rows(
      "ID|Direction|Source fee amount|Source amount (after fees)|Source currency|Target amount (after fees)|Reference",
      "in-2|IN||50.00|EUR|50.00|#2",
      "TRANSFER-2|OUT|0.61|50.00|EUR|50.00|Refund #2",
      "TRANSFER-3|OUT|0.61|30.00|EUR|30.00|#3",
      "TRANSFER-4|IN||500.00|CZK|20.50|#4",
      "BALANCE_TRANSACTION-1|NEUTRAL|0.40|100.00|GBP|115.00",
    ),
  );
  expect(await enter(statement)).toMatchObject({
    file: { format: "Wise's history", skipped: 1 },
    verdicts: ["TRANSFER-2 The book has it as a deposit.", "TRANSFER-3 confirmed", "TRANSFER-4 confirmed"],
    balances: [7_000, 7_050],
  });
});

it("Revolut Business: another currency needs a person, and a declined transfer goes back", async () => {
  const { enter } = await restored();
  const statement = csv(
    "Date started (UTC),Date completed (UTC),ID,Type,State,Description,Reference,Payer,Card number,Card state,Orig currency,Orig amount,Payment currency,Amount,Total amount,Exchange rate,Fee,Fee currency,Balance,Account,Beneficiary IBAN,MCC,Related transaction id,Spend program",
    { "Date started (UTC)": "2026-11-22", "Fee currency": "EUR", Balance: "812.40", Account: "EUR Main" },
    ...rows(
      "ID|Type|State|Payment currency|Amount|Fee|Total amount|Reference",
      "in-2|TOPUP|COMPLETED|EUR|50.00|0.00|50.00|#2",
      "r-3|TRANSFER|DECLINED|EUR|-30.00|-0.20|-30.20|#3",
      "r-4|TOPUP|COMPLETED|CZK|500.00|0.00|500.00|#4",
      "r-5|TRANSFER|COMPLETED|EUR|-80.00|-0.20|-80.20|#5 id:ann",
      "r-6|CARD_PAYMENT|COMPLETED|EUR|-4.20|0.00|-4.20",
      "r-7|FEE|COMPLETED|EUR|-25.00|0.00|-25.00",
    ),
  );
  expect(await enter(statement)).toMatchObject({
    file: { format: "Revolut Business", skipped: 2 },
    verdicts: ["r-3 failed", "r-4 It is in CZK, and not in EUR.", "r-5 entered"],
    balances: [2_000, 5_000],
  });
});

it("Adyen's settlement details: a refund counts under its own reference", async () => {
  const { enter } = await restored();
  const statement = csv(
    "Company Account,Merchant Account,Psp Reference,Merchant Reference,Payment Method,Creation Date,TimeZone,Type,Modification Reference,Gross Currency,Gross Debit (GC),Gross Credit (GC),Exchange Rate,Net Currency,Net Debit (NC),Net Credit (NC),Commission (NC),Markup (NC),Batch Number",
    {
      "Company Account": "Co",
      "Merchant Account": "Shop",
      "Payment Method": "visa",
      TimeZone: "CET",
      "Gross Currency": "EUR",
      "Net Currency": "EUR",
      "Batch Number": "7",
    },
    ...rows(
      "Psp Reference|Type|Modification Reference|Gross Debit (GC)|Gross Credit (GC)|Net Debit (NC)|Merchant Reference",
      "in-2|Settled|M2||50.00||#2",
      "PSP4|Settled|M4||20.00||#4",
      "PSP4|Refunded|M5|15.00||15.00|#4",
      "in-2|Chargeback|M6|50.00||57.50|#2",
      "PSP3|PaidOut|M3|30.00||30.10|#3",
      "|Fee||||0.44",
      "|MerchantPayout||||900.00",
    ),
  );
  expect(await enter(statement)).toMatchObject({
    file: { format: "Adyen's settlement details", skipped: 2 },
    verdicts: ["PSP4 confirmed", "M5 entered", "M6 entered", "PSP3 confirmed"],
    balances: [7_000, 500],
    hold: null,
  });
});

it("a bank's column for debit and credit gives the direction", async () => {
  const { enter } = await restored();
  const statement = csv(
    "Date,Reference,Description,Debit/Credit,Amount,Currency",
    { Date: "2026-11-22", Currency: "EUR" },
    ...rows(
      "Reference|Description|Debit/Credit|Amount",
      "in-2|#2|Credit|50.00",
      "b-2|Return #2|Debit|50.00",
      "b-5|#5 id:ann|Debit|80.00",
      "b-6|#6 id:bob|Credit|40.00",
    ),
  );
  expect(await enter(statement)).toMatchObject({
    verdicts: ["b-2 The book has it as a deposit.", "b-5 entered", "b-6 entered"],
    balances: [-1_000, 9_000],
    debtors: [{ userId: "ann", debt: 1_000 }],
  });
});

/** The reader has no entry for these. In each, Bob's deposit 4 arrives, and one row looks like a deposit but is none. */
const STRANGERS = {
  Monzo: {
    statement: csv(
      "Transaction ID,Date,Time,Type,Name,Emoji,Category,Amount,Currency,Local amount,Local currency,Notes and #tags,Address,Receipt,Description,Category split,Money Out,Money In",
      { Date: "22/11/2026", Time: "12:10:00", Type: "Faster payment", Name: "B", Category: "Income" },
      ...rows(
        "Transaction ID|Amount|Currency|Money In|Money Out|Description",
        "in-2|50.00|EUR|50.00||#2",
        "in-4|20.00|EUR|20.00||#4",
        "x|40.00|GBP|40.00||#6 id:bob",
        "y|-50.00|EUR||-50.00|Back #2",
      ),
    ),
    meanings: { Category: "ignore", "Money In": "ignore", "Money Out": "ignore" },
  },
  Mollie: {
    statement: csv(
      "ID,Date,Payment method,Currency,Amount,Status,Description,Consumer name,Consumer bank account,Consumer BIC,Settlement currency,Settlement amount,Settlement reference,Amount refunded",
      {
        Date: "2026-11-22 12:10:00",
        "Payment method": "ideal",
        Currency: "EUR",
        "Settlement currency": "EUR",
      },
      ...rows(
        "ID|Amount|Settlement amount|Status|Amount refunded|Description",
        "in-2|50.00|50.00|paid|0.00|#2",
        "in-4|20.00|20.00|paid|0.00|#4",
        "x|40.00|40.00|paid|40.00|#6 id:bob",
        "y|70.00||expired||#7 id:bob",
      ),
    ),
    meanings: { "Payment method": "ignore", "Settlement amount": "ignore" },
  },
  Square: {
    statement: csv(
      "Date,Time,Time Zone,Gross Sales,Discounts,Net Sales,Tax,Tip,Partial Refunds,Total Collected,Source,Card,Fees,Net Total,Transaction ID,Payment ID,Card Brand,Description,Event Type,Location,Customer ID,Customer Name",
      {
        Date: "2026-11-22",
        "Time Zone": "Dublin",
        Source: "Online",
        "Card Brand": "Visa",
        Fees: "-€0.75",
        Discounts: "€0.00",
      },
      ...rows(
        "Transaction ID|Total Collected|Partial Refunds|Event Type|Description",
        "in-2|€50.00|€0.00|Payment|#2",
        "in-4|€20.00|€0.00|Payment|#4",
        "x|-€15.00|-€15.00|Refund|#9 id:bob",
      ),
    ),
    meanings: {
      "Total Collected": "amount",
      "Event Type": "type",
      "Partial Refunds": "refunded",
      "Time Zone": "ignore",
      "Card Brand": "ignore",
    },
  },
  Venmo: {
    statement: `Account Statement - (@house) ,,,\nAccount Activity,,,\n${csv(
      ",ID,Datetime,Type,Status,Note,From,To,Amount (total),Amount (tip),Amount (fee),Funding Source,Destination,Beginning Balance,Ending Balance",
      { Datetime: "2026-11-22T12:10:00", Type: "Payment", Status: "Complete", From: "B", To: "House" },
      ...rows(
        "ID|Amount (total)|Note",
        "in-2|+ €50.00|#2",
        "in-4|+ €20.00|#4",
        "x|+ $40.00|#6 id:bob",
        "y|- €50.00|#2",
      ),
    )}`,
    meanings: { "Amount (total)": "amount", From: "ignore", To: "ignore" },
  },
  Sparkasse: {
    statement: csv(
      "Auftragskonto,Buchungstag,Valutadatum,Buchungstext,Verwendungszweck,Glaeubiger ID,Mandatsreferenz,Kundenreferenz (End-to-End),Sammlerreferenz,Lastschrift Ursprungsbetrag,Auslagenersatz Ruecklastschrift,Beguenstigter/Zahlungspflichtiger,Kontonummer/IBAN,BIC (SWIFT-Code),Betrag,Waehrung,Info",
      { Buchungstag: "22.11.26", Buchungstext: "GUTSCHR. UEBERWEISUNG", Waehrung: "EUR" },
      ...rows(
        "Kundenreferenz (End-to-End)|Betrag|Info|Verwendungszweck",
        "in-2|50,00|Umsatz gebucht|#2",
        "in-4|20,00|Umsatz gebucht|#4",
        "x|40,00|Umsatz vorgemerkt|#6 id:bob",
        "y|-50,00|Umsatz gebucht|#2",
      ),
    ).replaceAll('","', '";"'),
    meanings: {
      "Kundenreferenz (End-to-End)": "reference",
      Info: "status",
      Waehrung: "currency",
      Buchungstext: "ignore",
    },
  },
  ING: {
    statement: csv(
      "Datum,Naam / Omschrijving,Rekening,Tegenrekening,Code,Af Bij,Bedrag (EUR),Mutatiesoort,Mededelingen",
      { Datum: "20261122", Code: "OV", Mutatiesoort: "Overschrijving" },
      ...rows(
        "Naam / Omschrijving|Af Bij|Bedrag (EUR)|Mededelingen",
        "in-2|Bij|50,00|#2",
        "in-4|Bij|20,00|#4",
        "x|Af|50,00|#2",
      ),
    ),
    meanings: {
      "#2": "reference",
      "Bedrag (EUR)": "amount",
      "Af Bij": "direction",
      Datum: "ignore",
      Code: "ignore",
      Mutatiesoort: "ignore",
    },
  },
  Rabobank: {
    statement: csv(
      "IBAN/BBAN,Munt,BIC,Volgnr,Datum,Rentedatum,Bedrag,Saldo na trn,Tegenrekening IBAN/BBAN,Naam tegenpartij,Naam uiteindelijke partij,Naam initiërende partij,BIC tegenpartij,Code,Batch ID,Transactiereferentie,Machtigingskenmerk,Incassant ID,Betalingskenmerk,Omschrijving-1,Omschrijving-2,Omschrijving-3,Reden retour,Oorspr bedrag,Oorspr munt,Koers",
      { Datum: "2026-11-22", BIC: "RABONL2U", Code: "cb", "Naam tegenpartij": "B" },
      ...rows(
        "Volgnr|Munt|Bedrag|Saldo na trn|Omschrijving-1",
        "in-2|EUR|+50,00|+150,00|#2",
        "in-4|EUR|+20,00|+170,00|#4",
        "x|USD|+40,00|+40,00|#6 id:bob",
        "y|EUR|-50,00|+120,00|Terug #2",
      ),
    ),
    meanings: { Volgnr: "reference", Munt: "currency", "Saldo na trn": "ignore" },
  },
  Starling: {
    statement: csv(
      "Date,Counter Party,Reference,Type,Amount (EUR),Balance (EUR),Spending Category,Notes",
      { Date: "22/11/2026", "Counter Party": "B" },
      ...rows(
        "Reference|Type|Amount (EUR)|Balance (EUR)|Spending Category|Notes",
        "in-2|FASTER PAYMENT|50.00|150.00|INCOME|#2",
        "in-4|FASTER PAYMENT|20.00|170.00|REVENUE|#4",
        "x|FASTER PAYMENT REVERSAL|40.00|210.00|GENERAL|#6 id:bob",
        "y|FASTER PAYMENT|-50.00|160.00|GENERAL|#2",
      ),
    ),
    meanings: {},
  },
  "Shopify Payments": {
    statement: csv(
      "Transaction Date,Type,Order,Card Brand,Card Source,Payout Status,Payout Date,Payout ID,Available On,Amount,Fee,Net,Checkout,Payment Method Name,Presentment Amount,Presentment Currency,Currency",
      { "Card Source": "online", "Payout Status": "paid", "Payout ID": "7001", Fee: "1.00", Currency: "EUR" },
      ...rows(
        "Order|Type|Amount|Net|Presentment Amount|Presentment Currency|Checkout",
        "in-2|charge|50.00|49.00|50.00|EUR|#2",
        "in-4|charge|20.00|19.00|500.00|CZK|#4",
        "x|adjustment|40.00|39.00|40.00|EUR|#6 id:bob",
        "y|refund|-70.00|-71.00|70.00|EUR|#7 id:bob",
      ),
    ),
    meanings: { Order: "reference", "Presentment Amount": "ignore", "Presentment Currency": "ignore" },
  },
  "Cash App": {
    statement: csv(
      "Transaction ID,Date,Transaction Type,Currency,Amount,Fee,Net Amount,Asset Type,Asset Price,Asset Amount,Status,Notes,Name of sender/receiver,Account",
      { Date: "2026-11-22 12:10:00 EST", "Transaction Type": "P2P", Fee: "0", Account: "Your Cash" },
      ...rows(
        "Transaction ID|Currency|Amount|Status|Notes|Name of sender/receiver",
        "in-2|EUR|€50.00|COMPLETE|#2|Bob",
        "in-4|EUR|€20.00|COMPLETE|#4|Robert",
        "x|USD|$40.00|COMPLETE|#6 id:bob|Bob",
        "y|EUR|€70.00|PAYMENT REFUNDED|#7 id:bob|Bob",
      ),
    ),
    meanings: { "Transaction Type": "ignore" },
  },
  "M-Pesa": {
    statement: csv(
      "Receipt No.,Completion Time,Initiation Time,Details,Transaction Status,Paid In,Withdrawn,Balance,Balance Confirmed,Reason Type,Other Party Info,Linked Transaction ID,A/C No.",
      { "Completion Time": "2026-11-22 12:10:00", "Balance Confirmed": "true", "Reason Type": "Pay Bill" },
      ...rows(
        "Receipt No.|Transaction Status|Paid In|Withdrawn|A/C No.",
        "in-2|Completed|50.00||#2",
        "in-4|Completed|20.00||#4",
        "x|Cancelled|40.00||#6 id:bob",
        "y|Completed||-50.00|#2",
      ),
    ),
    meanings: { "Receipt No.": "reference", Withdrawn: "debit" },
  },
  Fio: {
    statement: csv(
      "ID pohybu,Datum,Objem,Měna,Protiúčet,Název protiúčtu,Kód banky,KS,VS,SS,Poznámka,Zpráva pro příjemce",
      { Datum: "22.11.2026", Protiúčet: "1234567", "Kód banky": "0800" },
      ...rows(
        "ID pohybu|Objem|Měna|VS|Zpráva pro příjemce",
        "in-2|50,00|EUR|2|#2",
        "in-4|20,00|EUR|4|#4",
        "x|500,00|CZK|6|#6 id:bob",
        "y|-50,00|EUR|2|#2",
      ),
    ).replaceAll('","', '";"'),
    meanings: { "ID pohybu": "reference", Objem: "amount", Měna: "currency", VS: "ignore" },
  },
};

it.each(Object.entries(STRANGERS))(
  "%s's export moves no wrong amount, and the right one once its columns are named",
  async (_name, { statement, meanings }) => {
    const { enter, preview, reconcile, balances } = await restored();
    await reconcile(statement);
    expect(balances()).toEqual([7_000, Object.keys(meanings).length === 0 ? 7_000 : 5_000]);
    // Whichever answer is left out, nothing else moves.
    for (const left of Object.keys(meanings)) {
      const others = Object.fromEntries(Object.entries(meanings).filter(([name]) => name !== left));
      const planned = await preview(statement, { meanings: others });
      expect(verdictsOf(planned).filter((text) => /^[xy] (entered|confirmed)/.test(text))).toEqual([]);
    }
    expect(await enter(statement, { meanings })).toMatchObject({
      warning: null,
      balances: [7_000, 7_000],
      hold: expect.any(String),
    });
  },
);
