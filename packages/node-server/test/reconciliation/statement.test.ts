// @module-tag feature
// A restored book against statements of no known provider.
import { describe, expect, it } from "vitest";
import { moneyOf } from "@quorumbook/sources/statement-tables";
import { OLD, restored, verdictsOf } from "./restored.ts";

const HEAD = `id,type,status,amount,userId,description\nin-2,deposit,paid,50.00,bob,${OLD}-2\n`;

/** All say: withdrawal 3 was paid, deposit 4 arrived, and a payout of 80.00 to Ann is lost. */
const EXPORTS = {
  "with metadata and fees": `id,Type,Amount,Fee,Currency,Customer,userId (metadata),lastingId (metadata)
in-2,charge,50.00,0.95,eur,cus_9,bob,${OLD}-2
fee-1,stripe_fee,-2.00,0.00,eur,,,
po-3,payout,-30.00,0.00,eur,cus_4,ann,${OLD}-3
in-4,charge,20.00,0.50,eur,cus_9,bob,${OLD}-4
po-5,payout,-80.00,0.00,eur,cus_4,ann,${OLD}-5`,
  "of a balance, whose own ids stand before the cashier's": `id,Type,Source,Amount,Fee,Net,Currency,lastingId (metadata),userId (metadata)
txn_d,transfer,po-5,-80.00,0.00,-80.00,eur,${OLD}-5,ann
txn_c,charge,in-4,20.00,0.50,19.50,eur,${OLD}-4,bob
txn_b,transfer,po-3,-30.00,0.00,-30.00,eur,${OLD}-3,ann
txn_a,charge,in-2,50.00,0.95,49.05,eur,${OLD}-2,bob`,
  "of a wallet, which calls both directions a payment": `"Name","Type","Status","Currency","Gross","Fee","Transaction ID","Invoice Number","Custom Number"
"Bob","Express Checkout Payment","Completed","EUR","50.00","-0.35","in-2","${OLD}-2","bob"
"Ann","Mass Pay Payment","Completed","EUR","-30.00","-0.35","po-3","${OLD}-3","ann"
"Bob","Website Payment","Completed","EUR","20.00","-0.35","in-4","${OLD}-4","bob"
"Ann","Payment","Completed","EUR","-80.00","-0.35","po-5","${OLD}-5","ann"`,
  "of transfers, with both ids in one text": `"TransferWise ID",Amount,Currency,Customer,"Transaction Type"
po-5,-80.00,EUR,"${OLD}-5 ann",DEBIT
in-4,20.00,EUR,"bob ${OLD}-4",CREDIT
po-3,-30.00,EUR,"${OLD}-3 ann",DEBIT
in-2,50.00,EUR,"${OLD}-2 bob",CREDIT`,
  "with debit and credit, where the reference is ours": `Reference,Action ID,Gross Debit (GC),Gross Credit (GC),Shopper Reference
${OLD}-2,in-2,,50.00,bob
${OLD}-3,po-3,30.00,,ann
${OLD}-4,in-4,,20.00,bob
${OLD}-5,po-5,80.00,,ann`,
  "from a German spreadsheet, newest first": `\uFEFFKontoauszug;;;\r\n\r\nReferenz;Betrag;Kunde;Verwendungszweck\r
po-5;"-80,00 €";id:ann;Auszahlung ${OLD.toUpperCase()}-5\r
in-4;20,00 €;id:bob;Einzahlung ${OLD}-4.\r
po-3;-30,00 €;id:ann;${OLD}-3\r
in-2;50,00 €;id:bob;\r\n`,
  "in cents, with a row for each status and ids of its own for customers": `reference\tkind\tstate\tamount\tcustomer_id\tuser\tkey
in-2\tdeposit\tsucceeded\t5000\tann\tbob\t${OLD}-2
po-3\twithdrawal\tpending\t3000\tbob\tann\t${OLD}-3
po-3\twithdrawal\tpaid\t3000\tbob\tann\t${OLD}-3
in-4\tdeposit\tsucceeded\t2000\tann\tbob\t${OLD}-4
po-5\twithdrawal\tpaid\t8000\tbob\tann\t${OLD}-5`,
};

it.each(Object.entries(EXPORTS))(
  "a statement %s enters what the book lost, once",
  async (_name, statement) => {
    const { reconcile, balances } = await restored();
    const verdicts = (answer: Record<string, unknown>) =>
      (answer["differences"] as Record<string, string>[])
        .map((each) => `${each["reference"]} ${each["verdict"]}`)
        .toSorted();
    const expected = ["in-4 confirmed", "po-3 confirmed", "po-5 entered"];
    const dry = await reconcile(statement, {}, "?dryRun=true");
    expect([verdicts(dry), dry["hold"] === null, balances()]).toEqual([expected, false, [7_000, 5_000]]);
    const done = await reconcile(statement);
    expect(verdicts(done)).toEqual(expected);
    expect(done).toMatchObject({
      agreeing: 1,
      hold: null,
      debtors: [{ userId: "ann", debt: 1_000 }],
      restore: { inDoubt: [] },
    });
    expect(await reconcile(statement)).toMatchObject({ agreeing: 4, differences: [] });
    expect(balances()).toEqual([-1_000, 7_000]);
  },
);

it("a withdrawal that the statement lacks stays in doubt, and a pending one counts as sent", async () => {
  const { reconcile, admin, balances } = await restored();
  expect(await reconcile(HEAD)).toMatchObject({ hold: null, restore: { inDoubt: [{ id: 3 }] } });
  expect(await reconcile(`${HEAD}po-3,payout,in_transit,30.00,,${OLD}-3`)).toMatchObject({
    differences: [{ row: 3, verdict: "sent", paymentId: 3, userId: "ann" }],
    restore: { inDoubt: [] },
  });
  expect((await admin("payments/3")).body).toMatchObject({
    state: "requested",
    claim: { providerReference: "po-3" },
  });
  await reconcile(`${HEAD}po-3,payout,paid,30.00,,\npo-3,payout_failure,paid,30.00,,`);
  expect(balances()).toEqual([10_000, 5_000]);
});

describe("withdrawals go on waiting", () => {
  it.each([
    ["an empty statement", "id,amount\n"],
    ["an old statement", `id,type,amount\nin-1,deposit,100.00\n`],
    ["a statement with other references", "id,type,amount,user\ntxn-1,deposit,99.00,ann\n"],
  ])("after %s", async (_name, statement) => {
    const { reconcile, balances } = await restored();
    expect(await reconcile(statement)).toMatchObject({
      warning: expect.stringContaining("lacks payment 2 (in-2)"),
      hold: expect.any(String),
    });
    expect(balances()).toEqual([7_000, 5_000]);
  });

  const DOUBTFUL = [
    ["x,riddle,paid,1.00,ann,", 'type "riddle"'],
    ["x,refund,paid,1.00,ann,", "whether it came or went"],
    ["x,refund,paid,-1.00,ann,", "neither the book nor the statement"],
    [`x,refund,paid,-50.01,bob,${OLD}-2`, "more than its deposit"],
    ["x,deposit,pending,1.00,ann,", "It is pending"],
    [`x,deposit,paid,2000,bob,${OLD}-4`, "may be in cents"],
    ["x,deposit,paid,1.00 CZK,ann,", "It is in CZK"],
    ["x,deposit,paid,1,000.00,ann,text", "more cells than the header"],
    ["1.2E+15,deposit,paid,1.00,ann,", "rounded its reference"],
    ["x,deposit,paid,1.0", "ends in the middle"],
    [`${"x".repeat(256)},deposit,paid,1.00,ann,`, "1 to 255"],
    ["x,charge,paid,-1.00,ann,", "the money went out"],
    ["x,deposit,held,1.00,ann,", 'status "held"'],
    ["x,deposit,paid,1.500,ann,", "not an amount"],
    [",deposit,paid,1.00,ann,", "1 to 255"],
    ["x,payout,paid,1.00,,", "no customer"],
    ["x,,paid,1.00,ann,", "type is not known"],
    ["x,payout,paid,30.00,ann,", "may be this payment"],
    ["x,deposit,paid,100.00,ann,", "may be this payment"],
    [`x,deposit,paid,100.00,ann,${OLD}-1`, "with the reference in-1"],
    ["in-1,deposit,declined,100.00,ann,", "has credited it"],
    ["in-1,chargeback,paid,100.00,ann,", "reference of its deposit"],
    [`x,payout,paid,31.00,ann,${OLD}-3`, "another amount"],
  ] as const;

  it("until a person accepts each row that is in doubt", async () => {
    const { reconcile, balances } = await restored();
    for (const [row, words] of DOUBTFUL) {
      const differences = [{ row: 3, verdict: "conflict", detail: expect.stringContaining(words) }];
      expect(await reconcile(HEAD + row), row).toMatchObject({ differences, hold: expect.any(String) });
    }
    for (const [row] of DOUBTFUL)
      expect(await reconcile(HEAD + row, { accept: "Checked" })).toMatchObject({
        differences: [{ verdict: "conflict" }],
        hold: null,
      });
    expect(balances()).toEqual([7_000, 5_000]);
  });

  it("while a column could change an amount, and nothing is entered", async () => {
    const { enter, preview, reconcile } = await restored();
    const withColumn = (title: string, known: string, cell: string): string =>
      `id,type,amount,text,${title}\nin-2,deposit,50.00,,${known}\nin-4,deposit,20.00,${OLD}-4,${cell}\n`;
    const unclear = [
      ["Paid back", "0.00", "15.00"],
      ["Sum refunded", "50.00", "20.00"],
      ["Reversed on", "", "2026-11-23"],
      ["Unit", "EUR", "CZK"],
      ["Note", "paid", "declined"],
      ["", "", "x"],
      ["Paid", "true", "false"],
      ["Stav", "Provedeno", "Čeká"],
      ["Outcome", "refunded", "refunded"],
      ["Category", "Income", "Customer refund"],
      ["Refund ID", "", "re_123456"],
    ] as const;
    for (const [title, known, cell] of unclear)
      expect(await reconcile(withColumn(title, known, cell)), title).toMatchObject({
        differences: [{ verdict: "conflict" }],
        hold: expect.any(String),
      });
    const harmless = [
      ["Paid back", "0.00", ""],
      ["Total", "50.00", "20.00"],
      ["When", "2026-11-22", "22.11.2026 12:10"],
      ["Batch", "b-20261122", "8815302345678901"],
      ["Note", "Thanks", "For the cup"],
      ["Stav", "Provedeno", "Provedeno"],
      ["Exchange rate", "1.00", "1.00"],
      ["Is refunded", "no", "no"],
      ["Card type", "credit", "debit"],
      ["Sales channel", "web", "app"],
      ["orderId", "1041", "1042"],
      ["Contact", "ann@example.org", "bob@example.org"],
    ] as const;
    for (const [title, known, cell] of harmless)
      expect(verdictsOf(await preview(withColumn(title, known, cell))), title).toEqual(["in-4 confirmed"]);

    const payoutApart = "id,paid in,withdrawn\nin-2,50.00,\nout-5,,30.00\n";
    expect((await preview(payoutApart)).warning).toContain('"withdrawn" (30.00)');

    const statement = withColumn("Paid back", "0.00", "15.00");
    expect(await enter(statement, { accept: "Checked" })).toMatchObject({
      warning: expect.stringContaining('"Paid back" (15.00)'),
      balances: [7_000, 5_000],
    });
    expect((await enter(statement, { meanings: { "paid back": "refunded" } })).balances).toEqual([
      7_000, 5_000,
    ]);
    expect((await enter(statement, { meanings: { "#5": "ignore" } })).balances).toEqual([7_000, 7_000]);
  });

  it("if the payments that the book knows show that the file is misread", async () => {
    const statement = `id,type,amount,text\nin-2,deposit,5000,\nin-4,deposit,2000,${OLD}-4\n`;
    expect(await (await restored()).enter(statement, { units: "major" })).toMatchObject({
      warning: expect.stringContaining("Check its units"),
      balances: [7_000, 5_000],
    });
  });

  it("if the file ends amid an amount, or its refunds add up to more than their deposit", async () => {
    const { preview, enter } = await restored();
    const cut = `id,type,lastingId,amount\nin-2,deposit,,50.00\nin-4,deposit,${OLD}-4,2`;
    expect(verdictsOf(await preview(cut))).toEqual([expect.stringContaining("ends in the middle")]);
    for (const rest of ["\n", "0.00"])
      expect(verdictsOf(await preview(cut + rest))).toEqual(["in-4 confirmed"]);
    const refunds = (second: string): string =>
      `id,type,amount,original\nin-2,deposit,50.00,\nr1,refund,-30.00,in-2\nr2,refund,-${second},in-2\n`;
    expect((await enter(refunds("20.01"))).balances).toEqual([7_000, 5_000]);
    expect((await enter(refunds("20.00"))).balances).toEqual([7_000, 0]);
  });

  it("if two transfers have one reference that the customer has typed", async () => {
    const twice = `${OLD}-4,deposit,paid,20.00,bob,\n`.repeat(2);
    expect((await (await restored()).enter(HEAD + twice)).verdicts).toEqual(
      Array(2).fill(expect.stringContaining("has the same reference")),
    );
  });

  it("while more of the statement is to come", async () => {
    expect(await (await restored()).reconcile(HEAD, { keepHeld: true })).toMatchObject({
      hold: expect.any(String),
    });
  });
});

it.each(["no_leader", "outcome_unknown"] as const)(
  "a comparison that meets %s keeps the hold, and its repeat ends it",
  async (code) => {
    const { node, admin, reconcile, balances } = await restored();
    const statement = `${HEAD}po-5,payout,paid,80.00,ann,${OLD}-5`;
    // Neither the opening of the admin's account nor the leader's own entry may take the failure.
    await admin("restore");
    await expect.poll(() => node.node.services.machine.book.history.saltedFrom).toBeDefined();
    node.log.failNext({ code });
    expect(await reconcile(statement)).toMatchObject({ status: 503, code });
    expect((await admin("restore")).body["hold"]).not.toBeNull();
    expect([(await reconcile(statement))["hold"], balances()]).toEqual([null, [-1_000, 5_000]]);
  },
);

it("rows without lasting ids are entered by customer and reference", async () => {
  const { reconcile, balances, admin } = await restored();
  const rows =
    "a,deposit,paid,20.00,bob,\nb,deposit,paid,20.00,bob,\nc,payout,paid,5.00,ann,\nd,chargeback,paid,1.00,ann,\ne,payout,failed,9.00,ann,";
  for (const agreeing of [2, 6]) expect(await reconcile(HEAD + rows)).toMatchObject({ agreeing, hold: null });
  expect([balances(), (await admin("payments/4")).body["reference"]]).toEqual([[6_400, 9_000], "a"]);
});

it.each([
  ["is on its way", "pending", 4_000],
  ["was paid", "paid", 4_000],
  ["has failed", "failed", 7_000],
])("a lost payout is not taken for another of the same amount that %s", async (_, status, balance) => {
  const { enter } = await restored();
  const known = `${HEAD}po-3,payout,${status},30.00,ann,${OLD}-3\n`;
  await enter(known);
  expect(await enter(`${known}po-5,payout,paid,30.00,ann,\n`)).toMatchObject({
    verdicts: ["po-5 entered"],
    balances: [balance, 5_000],
  });
});

describe("rows about one payment", () => {
  const attempt = (reference: string, status: string) =>
    `${reference},deposit,${status},20.00,bob,${OLD}-4\n`;

  it("do not fail a deposit that a later attempt has paid", async () => {
    expect(
      await (await restored()).enter(HEAD + attempt("a", "failed") + attempt("b", "paid")),
    ).toMatchObject({
      verdicts: ["b confirmed"],
      balances: [7_000, 7_000],
    });
  });

  it("are entered in turn, so that a lost deposit is credited before it is charged back", async () => {
    const { enter, node } = await restored();
    await enter(`${HEAD}a,deposit,paid,90.00,bob,${OLD}-9\nb,chargeback,paid,90.00,bob,${OLD}-9\n`);
    const { body } = await node.get("/api/transactions?limit=2", { as: "bob" });
    expect(body["items"]).toMatchObject([{ amount: -9_000 }, { amount: 9_000 }]);
  });

  it("do not count as one if they differ only in their kind", async () => {
    const rows = `a,chargeback,paid,20.00,bob,${OLD}-4\n${attempt("a", "paid")}`;
    expect(await (await restored()).enter(HEAD + rows)).toMatchObject({
      differences: [{ verdict: "conflict" }, { verdict: "conflict" }],
      balances: [7_000, 5_000],
    });
  });
});

it("a payout that was paid twice, or paid although it failed, is named", async () => {
  const { reconcile, admin } = await restored();
  const paid = (reference: string) => `${reference},payout,paid,30.00,ann,${OLD}-3\n`;
  expect((await reconcile(HEAD + paid("po-a") + paid("po-b")))["differences"]).toMatchObject([
    { verdict: "conflict", detail: expect.stringContaining("paid twice") },
    { verdict: "conflict", detail: expect.stringContaining("paid twice") },
  ]);
  await admin("payments/3/confirm", { reference: "po-a" });
  await admin("payments/3/fail", { reason: "Returned", returned: true });
  expect((await reconcile(HEAD + paid("po-a") + paid("po-b")))["differences"]).toMatchObject([
    { reference: "po-b", detail: expect.stringContaining("given the money back") },
  ]);
});

it("a statement with other references than the cashier's credits nothing that a webhook would credit again", async () => {
  const { reconcile, cashier, balances } = await restored();
  const statement = `id,type,amount,userId,description
txn-2,charge,50.00,bob,${OLD}-2
txn-4,charge,20.00,bob,${OLD}-4
txn-5,payout,-10.00,ann,${OLD}-5
txn-6,charge,7.00,bob,${OLD}-6`;
  const answer = await reconcile(statement);
  const other = { verdict: "conflict", detail: expect.stringContaining("other references") };
  expect(answer["differences"]).toMatchObject([
    { verdict: "conflict" },
    other,
    { verdict: "entered" },
    other,
  ]);
  expect((await reconcile(statement))["differences"]).toMatchObject([{ verdict: "conflict" }, other, other]);
  const deposit = { userId: "bob", kind: "deposit", status: "done" };
  await cashier("payments/report", { ...deposit, lastingId: `${OLD}-4`, reference: "in-4", amount: 2_000 });
  await cashier("payments/report", { ...deposit, lastingId: `${OLD}-6`, reference: "in-6", amount: 700 });
  expect(balances()).toEqual([6_000, 7_700]);
});

it("a negative fee does not make a deposit of a transfer without a sign", async () => {
  const { reconcile, balances } = await restored();
  const answer = await reconcile(`${HEAD}fee-1,fee,paid,-0.35,,\npo-5,transfer,paid,80.00,ann,${OLD}-5`);
  expect(answer["differences"]).toMatchObject([{ reference: "po-5", verdict: "conflict" }]);
  expect(balances()).toEqual([7_000, 5_000]);
});

describe("a report that a failed withdrawal was paid", () => {
  const payout = {
    lastingId: `${OLD}-3`,
    userId: "ann",
    kind: "withdrawal",
    amount: 3_000,
    reference: "po-3",
  };

  it("needs a person if a person has failed it", async () => {
    const { admin, cashier } = await restored();
    await admin("payments/3/fail", { reason: "In no statement", despiteClaim: true });
    expect((await cashier("payments/report", { ...payout, status: "done" })).body).toMatchObject({
      code: "payment_differs",
      detail: expect.stringContaining("given the money back"),
    });
  });

  it("is only late if the provider has failed it", async () => {
    const { reconcile, cashier, balances } = await restored();
    const statement = `${HEAD}po-3,payout,returned,30.00,ann,${OLD}-3`;
    for (const query of ["?dryRun=true", ""])
      expect(await reconcile(statement, {}, query)).toMatchObject({ differences: [{ verdict: "failed" }] });
    expect((await cashier("payments/report", { ...payout, status: "done" })).body["changed"]).toBe(false);
    expect(balances()).toEqual([10_000, 5_000]);
  });
});

it("a file that cannot be read is refused with its cause, and columns and units can be named", async () => {
  const { reconcile, admin, balances } = await restored();
  const odd = `Nr,Summe,Wer,Text\nin-2,50.00,bob,\nin-9,-1.00,ann,${OLD}-9`;
  const whole = `id,type,amount,user,text\nin-9,deposit,700,ann,${OLD}-8`;
  expect((await reconcile(odd))["detail"]).toContain("no header with a column for the provider's reference");
  expect((await reconcile(HEAD, { columns: { status: "Lage" } }))["detail"]).toContain('no column "Lage"');
  expect((await reconcile(whole))["detail"]).toContain("no amount has decimals");
  const wide = `id,amount${",c".repeat(998)}\n${"a,1.00\n".repeat(2_001)}`;
  expect((await reconcile(wide))["detail"]).toContain("more than 2 million cells");
  expect((await admin("payments/reconcile", {})).status).toBe(400);
  expect((await reconcile("id,amount,currency\nin-2,50.00,USD"))["differences"]).toMatchObject([
    { detail: "It is in USD, and not in EUR." },
  ]);
  expect(balances()).toEqual([7_000, 5_000]);
  await reconcile(odd, { columns: { reference: "Nr", amount: "Summe", customer: "Wer" } });
  await reconcile(whole.replace("in-9", "in-8"), { units: "minor" });
  expect(balances()).toEqual([7_600, 5_000]);
});

it("amounts are read in the forms of many countries, and never guessed", () => {
  const read = (texts: string, decimals: number) => texts.split("|").map((text) => moneyOf(text, decimals));
  expect(read("1,234.50|1.234,50 €|EUR 1 234,5|1'234.5000|+1234.50", 2)).toEqual(Array(5).fill(123_450));
  expect(read("(0.50)|−0,50|0.50-|-$0.5", 2)).toEqual(Array(4).fill(-50));
  expect(read("1.500|1,500|0.505|1.234.50|abc||1e3", 2)).toEqual(Array(7).fill(undefined));
  expect([...read("1,500|1500.00|1.500.000", 0), ...read("1.500|0.500", 3)]).toEqual([
    1_500, 1_500, 1_500_000, 1_500, 500,
  ]);
});

it("a report and a row may have a reference of 255 characters", async () => {
  const deposit = { userId: "bob", kind: "deposit", status: "done", amount: 2_000, lastingId: `${OLD}-4` };
  const [reference, other] = ["a", "b"].map((letter) => letter.repeat(255));
  const { cashier, enter } = await restored();
  for (const refused of ["", `${reference}a`])
    expect((await cashier("payments/report", { ...deposit, reference: refused })).status).toBe(400);
  expect((await cashier("payments/report", { ...deposit, reference })).body).toMatchObject({
    payment: { reference },
  });
  expect(await enter(`${HEAD}${other},payout,paid,30.00,ann,${OLD}-3`)).toMatchObject({
    verdicts: [`${other} confirmed`],
  });
});
