// @module-tag feature
// What the rows and columns of a statement mean, before anything is planned.
import { AMOUNT_MAX } from "@quorumbook/betting-core";
import { expect, it } from "vitest";
import { type Answers, headerOf, isHeader, isUnclear } from "@quorumbook/sources/statement-tables";
import { RestoredDesk } from "./restored-desk.ts";

const desk = new RestoredDesk();
/** A slash stands for a line break. */
const read = (text: string, answers: Answers = {}, from = desk) =>
  from.read(text.replaceAll("/", "\n"), answers);

/** The row `x`, such as "deposit 100 done ann", or its doubt. */
async function rowIn(...given: Parameters<typeof read>): Promise<string> {
  const row = (await read(...given)).rows.find(({ reference }) => /^x?$/.test(reference));
  if (row === undefined) return "skipped";
  return "doubt" in row
    ? row.doubt
    : `${row.kind ?? "either"} ${row.amount} ${row.status} ${row.userId ?? "nobody"}, ${row.takenBack} back`;
}

type Case = [statement: string, words: string, answers?: Answers];
const check = async ([statement, words, answers]: Case) =>
  expect(await rowIn(statement, answers)).toContain(words);

it.for<Case>([
  ["id,amount,note/x,0.00,#4/", "skipped"],
  ["id,amount,note/a,1.00,/x,,/", "skipped"],
  ["id,amount,note/a,1.00,/x,,#4/", "It has no amount"],
  ["id,credit,debit/x,1.00,2.00/", "not an amount"],
  ["id,credit,debit/x,1.0.0,/", "not an amount"],
  ["id,credit,debit/x,,1.0.0/", "not an amount"],
  [`id,amount cents/x,${AMOUNT_MAX}/`, `either ${AMOUNT_MAX} `],
  [`id,amount cents/x,-${AMOUNT_MAX + 1}/`, "not an amount"],
  ["id,amount,note/x,2000,#4/", "either 2000 "],
  ["id,amount,note/x,20,#4/", "either 2000 "],
  ["id,amount/x,7/", "either 7 ", { units: "minor" }],
  ["id,amount,note/a,1.00,/x,2000,#4/", "may be in cents"],
  ["id,amount,note/x,2000.00,#4/", "either 200000 "],
  ["id,amount,note/a,1.00,/x,5000,#2/", "either 500000 "],
  ["id,amount,refunded,disputed/x,9.00,-1.00,-2.00/", "300 back"],
  ["id,amount,refunded,disputed/x,9.00,no,/", ", 0 back"],
  ["id,amount,refunded/x,9.00,yes/", "not with an amount"],
  ["id,amount,disputed/x,9.00,yes/", "not with an amount"],
])("an amount is never guessed: %s gives %s", check);

it.for<Case>([
  ["id,amount/a,-1.00/x,1.00/", "deposit"],
  ["id,amount/a,0.00/x,1.00/", "either"],
  ["id,credit/x,1.00/", "deposit"],
  ["id,debit/x,-1.00/", "withdrawal"],
  ["id,type,amount/a,fee,-1.00/b,chargeback,-1.00/x,,1.00/", "either"],
  ["id,type,amount/a,payout,-1.00/x,,1.00/", "deposit"],
  ["id,type,amount/a,chargeback,-1.00/x,chargeback,1.00/", "the money came in"],
  ["id,type,amount/x,deposit,-1.00/", "the money went out"],
  ["id,type,amount/x,payout,1.00/", "withdrawal"],
  ["id,type,amount/x,fee,1.00/", "skipped"],
  ["id,type,credit/x,payout returned,1.00/", "withdrawal 100 failed"],
  ["id,type,status,credit/x,payout returned,pending,1.00/", "withdrawal 100 pending"],
  ["id,direction,amount/x,sideways,1.00/", 'direction "sideways"'],
  ["id,direction,amount/x,in,-1.00/", "negative, but marked"],
  ["id,direction,amount/x,in,1.00/", "deposit"],
  ["id,direction,amount/x,out,1.00/", "withdrawal"],
  ["id,status,amount/,failed,1.00/", "skipped"],
  ["id,status,amount/x,failed,1.00/", "100 failed"],
  ["id,status,amount/,paid,1.00/", "1 to 255"],
  ["id,status,amount,note/,failed,1.00,#4/", "1 to 255"],
])("type, sign and status must fit each other: %s gives %s", check);

it.for<Case>([
  ["x,9.00,1.00,", "whether the fee"],
  ["x,19.00,-1.00,#4", " 2000 "],
  ["x,-31.00,1.00,#3", " 3000 "],
  ["in-2,50.00,1.00,/x,9.00,1.00,", " 900 "],
  ["in-2,50.00,0.00,/x,9.00,1.00,", "whether the fee"],
  ["in-2,50.00,1.00,/in-1,99.00,1.00,/x,9.00,1.00,", "whether the fee"],
  ["in-2,50.00,1.00,/x,-9.00,1.00,", "whether the fee"],
  ["a,-30.00,1.00,#3/x,-9.00,1.00,", " 900 "],
])(
  "only known payments in its direction tell whether an amount has its fee: %s gives %s",
  async ([rows, words]) => {
    expect(await rowIn(`id,amount,fee,note/${rows}/`)).toContain(words);
    expect(await rowIn(`id,gross,fee,note/${rows}/`)).not.toContain("whether the fee");
  },
);

it.for<Case>([
  ["id,amount (GBP)/x,1.00/", "It is in GBP"],
  ["id,amount (£)/x,1.00/", "It is in £"],
  ["Account in CZK/id,amount/x,1.00/", "It is in CZK"],
  ["Account in CZK/id,amount/x,€1.00/", "100 done"],
  ["id,amount NET/x,1.00/", "100 done", { columns: { amount: "amount NET" } }],
  ["REF,amount,valuta/x,1.00,22.11.2026/", "100 done"],
  ["id,amount,valuta/x,1.00,usd/", "It is in USD"],
  ["id,amount,valuta/x,1.00,22.11.2026/", "It is in 22", { columns: { currency: "valuta" } }],
])("a currency may stand in a row, a title or above the header: %s gives %s", check);

it("a book without a currency has that of its confirmed payments, else that of the file", async () => {
  const unnamed = new RestoredDesk({ currency: { code: "XXX", exponent: 0 } });
  expect(await rowIn("id,amount,currency/x,1,USD/in-2,5000,GBP/", {}, unnamed)).toBe(
    "It is in USD, and not in GBP.",
  );
  for (const text of ["id,amount,currency/x,1,coins/", "id,amount (GBP)/x,£1/"])
    expect(await rowIn(text, {}, unnamed)).toContain(" 1 done");
  expect(await rowIn("id,amount/", {}, unnamed)).toBe("skipped");
});

it.for<Case>([
  ["in-2,50.00,ann/x,1.00,ann", "nobody"],
  ["in-2,50.00,/x,1.00,ann", "ann"],
  ["in-2,50.00,ann/in-1,100.00,ann/x,1.00,ann", "ann"],
])(
  "a column names customers if it is right about half of the known payments: %s gives %s",
  async ([rows, words]) => {
    expect(await rowIn(`id,amount,customer/${rows}/`)).toContain(words);
  },
);

it.for<Case>([
  ["id,amount,note/x,1.00", "ends in the middle"],
  ["id,amount,note/x,1.00,/a,1.00", "100 done"],
  ["id,amount/a,1.00/x,1.0", "ends in the middle"],
  ["id,amount/a,1.00/x,1.00", "100 done"],
  ["id,amount/a,1.00/b,1.0/x,1", "100 done"],
  ["amount,id/1.00,a/1,x", "100 done"],
  ["id,amount/x,1.00,more/", "more cells"],
  ["id,amount,note/,1.00,Total/", "skipped"],
  ["note,id,amount/Total,x,1.00/", "100 done"],
  ["x,amount/x,amount/a,1.00/", "skipped", { columns: { reference: "x" } }],
  ["id,amount,/x,1.00,/", "100 done"],
  ["reference,id,amount/a,in-2,50.00/b,x,1.00/", "100 done"],
])("only whole rows of movements count: %s gives %s", check);

it.each([
  ["in-2,deposit,49.00", true],
  ["in-2,payout,50.00", true],
  ["in-2,,50.00", false],
  ["in-2,chargeback,49.00", false],
  ["in-2,deposit,49.00/in-1,deposit,100.00", false],
  ["in-2,deposit,49.00/x,deposit,1.00", true],
])("a file is misread if most known payments differ: %s, %s", async (rows, isMisread) => {
  expect((await read(`id,type,amount/${rows}/`)).doubt?.includes("Check its units") ?? false).toBe(isMisread);
});

it.each([
  ["in-2,paid,50.00,odd/x,paid,1.00,odd", "ignore"],
  ["in-2,paid,50.00,odd/x,riddle,1.00,even", "ignore"],
  ["in-2,paid,50.00,odd/x,paid,1.00,even", null],
  ["in-2,paid,50.00,odd/x,paid,0.00,even", null],
  ["in-2,paid,50.00,odd/x,paid,-1.00,odd", "ignore"],
  ["in-2,pending,50.00,odd", null],
  ["x,paid,1.00,odd/y,paid,1.00,1.00", null],
  ["in-2,paid,49.00,odd", null],
  ["x,paid,0.00,odd", null],
])(
  "a strange column is harmless if it is the same as in a confirmed payment: %s, %s",
  async (rows, meaning) => {
    expect((await read(`id,status,amount,Strange/${rows}/`)).columns[3]).toEqual({
      name: "Strange",
      example: "odd",
      meaning,
    });
  },
);

it.each([
  ["Refunded", "no|yes", true],
  ["Refunded", "no|none", false],
  ["Status note", "0.00|-", false],
  ["Card type", "debit", false],
  ["Status note", "2026-11-22", true],
  ["Net amount", "1.00", false],
  ["Note", "paid|out|charge|EUR", true],
  ["Note", "paid|Thanks", false],
  ["Category", "Food|paid", true],
  ["Category", "Food|A refund", true],
  ["salesChannel", "web", false],
  ["Strange", "123456789012|ab12345|2026-11-22", false],
  ["Strange", "ab12345|EUR1500", true],
  ["Strange", "1500", true],
  ["Strange", "14 Aug 2027|Aug 15, 2027|20270816|2027/08/17 10:00", false],
  ["Strange", "20279999", true],
  ["Strange", "20270814.00", true],
  ["Strange", "14 Aug 2027 bounced", true],
  ["Strange", "Bounced 14/08/2027", true],
  ["Created", "1798266480", false],
  ["Paid to date", "1500", true],
  ["Nr", "1|2", false],
  ["Kontostand", "1200.00|1231.50", false],
])("a column %s with %s could change an amount: %s", (title, cells, expected) => {
  const key = title.toLowerCase().replace(" ", "");
  expect(isUnclear({ title, key, cells: cells.split("|"), isCopy: false, movements: [] }, undefined)).toBe(
    expected,
  );
});

it.each([
  ["7 8 9 10 11", "ignore"],
  ["1 2", null],
  ["1 2 3 4 4", null],
  ["11.00 13.00 16.00", "ignore"],
  ["16.00 15.00 13.00", "ignore"],
  ["11.00 13.00 10.00", null],
])("a strange column is harmless if it numbers the rows or sums them: %s, %s", async (cells, meaning) => {
  const rows = cells.split(" ").map((cell, at) => `x${at},deposit,${at + 1}.00,${cell}/`);
  expect((await read(`id,type,amount,Strange/${rows.join("")}`)).columns[3]?.meaning).toBe(meaning);
});

it("a header has one reference and an amount, and no date or number", () => {
  const rows = ["id,amount", "id", "amount", "id,id,amount", "id,amount,1.00", "id,amount,2026-11-22"];
  expect(rows.filter((row) => isHeader(row.split(","), {}))).toEqual(["id,amount"]);
});

it.each<[Answers, number[]]>([
  [{}, [0]],
  [{ columns: { credit: "credit" } }, [1, 2]],
  [{ columns: { debit: "debit" } }, [1, 2]],
  [{ columns: { amount: "amount", credit: "credit" } }, [0]],
  [{ columns: { fee: "amount" } }, [1, 2]],
  [{ meanings: { amount: "ignore" } }, [1, 2]],
])("an amount stands in one column or in two: %j gives %j", (answers, expected) => {
  const { amount, credit, debit } = headerOf(["amount", "credit", "debit"], answers).places;
  expect([...amount, ...credit, ...debit]).toEqual(expected);
});

it("a file without a header is refused with its columns, if it has any", async () => {
  await expect(read("Nr,Sum,Who/a,1.00,ann/")).rejects.toThrow("Its columns are Nr");
  await expect(read("1/")).rejects.toThrow("for the amount. Say which");
});

const EXPORTS = {
  balance: "id,type,source,amount,currency,status,note",
  payments: "id,amount,amount refunded,status,captured,disputed amount,dispute status",
  paypal: "transaction id,gross,balance impact,status,note",
  german: "transaktionscode,brutto,auswirkung auf guthaben,status,typ",
  history:
    "id,direction,source amount after fees,source fee amount,source currency,target amount after fees,target currency",
  adyen: "psp reference,type,gross credit gc,gross debit gc,modification reference",
  revolut: "id,type,payment currency,amount,fee,customer",
};

it.for<[keyof typeof EXPORTS, ...Case]>([
  ["balance", "t,payout,x,-1.00,,paid", "skipped"],
  ["balance", "t,payout,x,-1.00,,pending,#9", "withdrawal 100 pending"],
  ["balance", "t,charge,x,1.00,,pending", "deposit 100 done"],
  ["balance", "t,charge,x,1.00,,failed", "deposit 100 failed"],
  ["balance", "t,tax,x,-1.00,,paid", "skipped"],
  ["balance", "t,adjustment,x,1.00,,paid", '"adjustment" is not known'],
  ["balance", "x,adjustment,du_1,1.00,,paid", "has returned"],
  ["payments", "x,9.00,,requires_capture", "900 pending"],
  ["payments", "x,9.00,,Paid,false", "900 pending"],
  ["payments", "x,9.00,1.00,Failed,false", "900 failed"],
  ["payments", "x,9.00,,Refunded", 'status "Refunded"'],
  ["payments", "x,9.00,1.00,Refunded", "done nobody, 100 back"],
  ["payments", "x,9.00,,Disputed,true,9.00,lost", "done nobody, 900 back"],
  ["payments", "x,9.00,,Paid,true,,lost", "not with an amount"],
  ["paypal", "x,1.00,Memo,Completed", "skipped"],
  ["paypal", "x,1.00,Memo,Completed,#9", "100 pending"],
  ["german", "x,1.00,Memo,Abgeschlossen", "skipped"],
  ["german", "x,1.00,Haben,Abgeschlossen,Rätsel", "is not known"],
  ["paypal", "x,1.00,Memo,Denied", "100 failed"],
  ["paypal", "x,1.00,Credit,Completed", "deposit 100 done"],
  ["paypal", "x,1.00,Memo,Completed", "100 done", { meanings: { "balance impact": "ignore" } }],
  ["history", "x,OUT,9.00,1.00,EUR,8.00,GBP", "withdrawal 900"],
  ["history", "x,IN,9.00,,GBP,8.00,EUR", "deposit 800"],
  ["history", "x,IN,9.00,,EUR,,GBP", "deposit 900"],
  ["history", "x,IN,9.00,,EUR,8.00,", "deposit 900"],
  ["history", "x,IN,9.00,1.00,EUR", "whether the fee"],
  ["history", "x,IN,9.00,,GBP,8.00,EUR", "It is in GBP", { columns: { currency: "source currency" } }],
  ["adyen", "x,MerchantPayout,,1.00", "skipped"],
  ["adyen", "x,PaidOutReversed,1.00,", "withdrawal 100 failed"],
  ["adyen", "x,SecondChargeback,,1.00", "chargeback 100"],
  ["adyen", "p,ChargebackReversed,1.00,,x", "has returned"],
  ["revolut", "x,CARD_PAYMENT,EUR,-1.00,,ann", "withdrawal 100"],
  ["revolut", "x,TRANSFER,EUR,1.00,0.20", "deposit 100"],
])("in the export %s, the row %s gives %s", ([name, row, words, answers = {}]) =>
  check([`${EXPORTS[name]}/${row}/`, words, answers]),
);

it.each([
  [
    "transferwise id,amount,description,exchange to",
    "FEE-1,-1.00/a,-1.00,Wise Charges for a/BALANCE-1,-1.00,,GBP/CARD-1,-1.00",
    "BALANCE-2,-1.00/b,-1.00,,GBP/CARD-2,-1.00,#9",
  ],
  ["id,direction,source amount after fees,note", "CARD_1,OUT,1.00", "CARD_2,OUT,1.00,#9"],
])("under Wise's header %s, the house's own rows are skipped", async (header, own, customers) => {
  expect((await read(`${header}/${own}/`)).rows).toEqual([]);
  expect((await read(`${header}/${customers}/`)).skipped).toBe(0);
});

it("Stripe's payout counts if the book has its reference, and only a dispute's reversal takes the id of its row", async () => {
  const { rows } = await read(
    `${EXPORTS.balance}/t,payout,in-2,-1.00,,paid/t,dispute,du_1,1.00,,paid/t,adjustment,du_2,1.00,,paid/in-1,adjustment,du_3,100.00,,paid/`,
  );
  expect(rows).toMatchObject([
    { reference: "in-2", original: "" },
    { reference: "du_1" },
    { reference: "t" },
    { reference: "in-1", kind: "deposit", status: "done" },
  ]);
});

it("a strange column may differ between deposits and paid withdrawals, unless it warns", async () => {
  const paid = new RestoredDesk();
  const meaningOf = async (cell: string) =>
    (await read(`id,amount,Strange/in-2,50.00,odd/out-3,-30.00,${cell}/`, {}, paid)).columns[2]?.meaning;
  paid.accept("confirmPayment", { paymentId: 3, reference: "out-3" });
  expect([await meaningOf("even"), await meaningOf("pending")]).toEqual(["ignore", null]);
  paid.accept("failPayment", { paymentId: 3, reason: "Returned", despiteClaim: true });
  expect(await meaningOf("even")).toBeNull();
});

it("a column without a title is not taken for a part that the export lacks", () => {
  expect(headerOf(["TransferWise ID", "Amount", ""], {}).places.type).toEqual([]);
});
