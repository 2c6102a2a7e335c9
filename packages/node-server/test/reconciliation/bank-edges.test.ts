// @module-tag feature
// The boundaries of the rules that identify a transfer, and that find a bank's columns.
import { expect, test } from "vitest";
import { camt, entry, statementBody } from "../../../sources/test/statement-files.ts";
import { statementExtract } from "../../src/features/reconciliation/statement-extract.ts";
import { BankDesk } from "./bank-desk.ts";

const says = (words: string) => expect.stringContaining(words);
const plain = (...rows: string[]) => ["Date,Reference,Amount", ...rows, ""].join("\n");
const withIds = (...rows: string[]) => ["Date,ID,Description,Credit,Debit", ...rows, ""].join("\n");
const coded = (...rows: string[]) => ["Day,Code,Narrative,Sum", ...rows, ""].join("\n");
const wholeDay = (...entries: string[]) => camt(entry(0, -1, "Fee"), ...entries, entry(2, -1, "Fee"));

test.each([
  ["on the first day", camt(entry(1, 20, "@4"), entry(2, -1, "Fee")), 1],
  ["on the last day", camt(entry(0, -1, "Fee"), entry(1, 20, "@4")), 1],
  ["on a whole day", wholeDay(entry(1, 20, "@4")), undefined],
  ["with an id", camt(entry(1, 20, "@4", { id: "a1" })), undefined],
])(
  "a repeated row %s agrees, and is assumed only if it could be another transfer",
  async (_, file, count) => {
    const desk = new BankDesk();
    await desk.run(file);
    const { results, assumed } = await desk.run(file);
    expect([results, assumed?.length]).toEqual([[], count]);
  },
);

test("two credits with ids account for two rows without, and not for a third", async () => {
  const desk = new BankDesk();
  const { differences } = await desk.run(camt(...["a1", "a2"].map((id) => entry(1, 20, "@4", { id }))));
  desk.credit(differences[1]!);
  expect((await desk.run(wholeDay(entry(1, 20, "@4").repeat(3)))).differences).toMatchObject([
    { row: 5, earlier: [] },
  ]);
});

test.each(["D0,@4,35.00", "D1,@4,20.00"])(
  "a credit under the text does not cover the row %s",
  async (row) => {
    const desk = new BankDesk();
    desk.accept("confirmPayment", { paymentId: 4, reference: desk.fill("@4") });
    expect((await desk.run(plain(row))).differences).toMatchObject([
      { detail: says("used before"), earlier: [{ paymentId: 4 }] },
    ]);
  },
);

test("money that goes out under a deposit's id, or comes in under a paid withdrawal's reference, is shown", async () => {
  const desk = new BankDesk();
  desk.accept("confirmPayment", { paymentId: 3, reference: "sent" });
  const { results } = await desk.run(camt(entry(0, -50, "@2", { id: "in-2" }), entry(0, 30, "@3")));
  expect(results).toEqual([says("went out"), says("withdrawal 3")]);
});

test("a transfer that was credited without its pay reference is not doubled by an export that has it", async () => {
  const desk = new BankDesk();
  const { differences } = await desk.run(camt(entry(0, 20, "Bob")));
  desk.credit({ ...differences[0]!, userId: "bob" });
  expect((await desk.run(withIds("D9,t-1,@4,20.00,"))).results).toEqual([says("Payment 5")]);
});

test("a paid withdrawal, or a credit that has its own row, does not delay an equal deposit", async () => {
  const desk = new BankDesk();
  desk.request("withdrawal", "bob", 2_000, "out-1");
  desk.credit({ userId: "bob", amount: 2_000, reference: "t-0" });
  expect((await desk.run(withIds("D0,t-0,Bob,20.00,", "D0,t-1,@4,20.00,"))).results).toEqual(["confirmed"]);
});

test("the credit of the named deposit is listed first", async () => {
  const desk = new BankDesk();
  desk.credit({ userId: "bob", amount: 5_000, reference: "cash" });
  expect((await desk.run(camt(entry(0, 50, "@2")))).differences).toMatchObject([
    { detail: says("used before"), earlier: [{ paymentId: 2 }, { paymentId: 5 }] },
  ]);
});

test.each([
  ["Day,Narrative,Sum,Unit\nD0,@4,20.00,USD\n", [says("in USD")]],
  ["Day,Narrative,Withdrawal,Deposit\nD0,@4,20.00,\n", [says("went out")]],
  ["Day,Narrative,Débit,Crédit\nD0,@4,20.00,\n", [says("went out")]],
  ["Day,Narrative,Saldo,Kwota\nD0,@4,20.00,5.00\n", [says("another amount")]],
  ["Day,Narrative,Sent,Amount\nD0,@4,20.00,5.00\n", [says("another amount")]],
  [`${coded("D0,SO,Rent,-900.00")}D0,FPI,@4,20`, [says("Export the file again")]],
  [coded("D0,DR,@4,20.00"), [says("marked")]],
  [coded("D0,FPO,Bob,-50.00"), [says("went out")]],
  [
    coded("D0,INT,Interest,0.00", ",SO,Rent,-9.00", ",FPI,Bob,9.00", ",FPO,@3,-30.00"),
    [says("Bob"), says("FPO")],
  ],
])("even after a yes, %j credits nothing", async (file, results) => {
  const desk = new BankDesk();
  expect((await desk.run(file, await desk.yesTo(file))).results).toEqual(results);
});

test.each([
  ["Day,Reference,Sum\nD0,@4,20.00\n", "@4", "Hyvitys @4"],
  ["Day,Narrative,Sum,Balance\nD0,@4,20.00,70\n", ",70", ","],
])("the answer for %j does not cover a row with another mark", async (file, mark, other) => {
  const desk = new BankDesk();
  const { results } = await desk.run(file.replace(mark, other), await desk.yesTo(file));
  expect(results).toEqual([says("Nobody has confirmed")]);
});

test("a payer's own reference is not taken for the bank's id", async () => {
  const desk = new BankDesk();
  const file = "Day,Reference,Narrative,Sum\nD0,bob77,@4,20.00\n";
  const yes = await desk.yesTo(file);
  await desk.run(file, yes);
  expect((await desk.run(file, yes)).assumed).toHaveLength(1);
});

test.each([
  ["a refund", withIds("D0,t-1,Refund @4,20.00,")],
  ["another amount", camt(entry(0, 25, "@4"))],
  ["money that went out", camt(entry(0, -30, "@3"))],
])("a second admin's extract leaves out %s", async (_, file) => {
  const desk = new BankDesk();
  const { body, why } = await statementExtract(
    desk.services,
    await statementBody(Buffer.from(desk.fill(file))),
  );
  expect([body.statement!.trim().split("\n").length, why]).toEqual([1, says("lacks 1")]);
});

test("a second admin's extract of a provider's statement confirms the deposit that waits", async () => {
  const desk = new BankDesk();
  const statement = `Reference,Type,Amount,lastingId\nt-1,deposit,20.00,${desk.book.payment(4)!.lastingId}\n`;
  const { body } = await statementExtract(desk.services, { statement });
  expect((await desk.run(body.statement!, body)).results).toEqual(["confirmed"]);
});

test.each(["failed", "pending"])("a %s attempt does not use up its pay reference", async (status) => {
  const desk = new BankDesk();
  await desk.run(
    `Date,Reference,Type,Status,Amount\nD0,@4,deposit,${status},20.00\nD1,@4,deposit,paid,20.00\n`,
  );
  expect(desk.balance()).toBe(7_000);
});

test("a bank's row waits for an equal credit of any age, even if it has an id", async () => {
  const desk = new BankDesk();
  desk.request("deposit", "bob", 2_000, "by phone");
  expect((await desk.run(camt(entry(9, 20, "@4", { id: "a1" })))).results).toEqual([says("Payment 5")]);
});

test("a known layout is read as a bank's if the caller says so, and then needs an answer", async () => {
  const { results } = await new BankDesk().run(plain("D0,@4,20.00"), { incoming: [] });
  expect(results).toEqual([says("Nobody has confirmed")]);
});

test("an undated row with a typed lasting id waits, if other rows have dates", async () => {
  const desk = new BankDesk();
  const row = (day: string, id: string, payment: number, sum: string) =>
    `${day},${id},for ${desk.book.payment(payment)!.lastingId},${sum},`;
  const { results } = await desk.run(withIds(row("D0", "in-2", 2, "50.00"), row("", "t-1", 4, "20.00")));
  expect(results).toEqual([says("not booked")]);
});

test.each([
  ["types", "Day,Type,Narrative,Credit,Debit", "D0,WORD,REF,1.00,"],
  ["texts in a file without directions", "Day,Narrative,Sum", "D0,WORD REF,1.00"],
])("%s need an answer each, even if they differ for every payer", async (_, header, form) => {
  const desk = new BankDesk();
  const rows = Array.from("abcdefghijkl", (letter, at) => {
    desk.request("deposit", letter, 100);
    return form.replace("WORD", `Xq${letter}`).replace("REF", `@${at + 5}`);
  });
  expect((await desk.yesTo([header, ...rows, ""].join("\n"))).incoming).toHaveLength(12);
});
