// @module-tag long
// Ordinary banks' statements, and transfers that come twice.
import { describe, expect, test } from "vitest";
import { daysOf } from "@quorumbook/sources/statement-tables";
import { camt, enterStatement, entry, statementBody } from "../../../sources/test/statement-files.ts";
import { statementExtract } from "../../src/features/reconciliation/statement-extract.ts";
import { BankDesk, DAY } from "./bank-desk.ts";
import { OLD } from "./restored-desk.ts";

const under =
  (header: string) =>
  (...rows: string[]) =>
    [header, ...rows, ""].join("\n");
const plain = under("Date,Reference,Amount,Balance");
const withIds = under("Date,Transaction ID,Description,Money in,Money out");
const described = under("Date,Reference,Description,Amount");
const coded = under("Day,Code,Narrative,Sum");
const RENT = "D0,SO,Rent,-900.00";
const says = (words: string) => expect.stringContaining(words);
const [UNBOOKED, USED, ASKS] = [says("not booked"), says("used before"), says("Nobody has confirmed")];

describe("a reference that is used again", () => {
  test("goes to a person, who sees the earlier credit and credits it once", async () => {
    const desk = new BankDesk();
    const [first, second] = ["D0,@4,20.00,20.00", "D7,@4,20.00,40.00"];
    expect((await desk.run(plain(first))).differences).toMatchObject([
      { reference: desk.fill("@4"), change: 2_000 },
    ]);
    const { differences } = await desk.run(plain(second));
    expect(differences).toMatchObject([{ detail: USED, userId: "bob", earlier: [{ paymentId: 4 }] }]);
    expect([desk.credit(differences[0]!), desk.credit(differences[0]!)]).toEqual([5, 5]);
    expect([await desk.run(plain(second, first)), desk.balance()]).toMatchObject([
      { agreeing: 2, results: [] },
      9_000,
    ]);
  });

  test("holds back no other row, unless its amount suggests other units", async () => {
    const desk = new BankDesk();
    const held = await desk.run(plain("D0,@1,1.00,", "D0,@4,0.20,"));
    expect([held.warning, held.differences[0]?.earlier, desk.balance()]).toEqual([
      says("units"),
      undefined,
      5_000,
    ]);
    expect((await desk.run(plain("D0,@1,30.00,", "D1,@4,20.00,", "D0,@4,20.00,"))).results).toEqual([
      USED,
      USED,
      "confirmed",
    ]);
  });

  test.each(["Bob @4", `${OLD}-4`, `${OLD}-4 id:bob`, "my bets", "bob77"])(
    "what was booked under the text %s covers one row",
    async (text) => {
      const desk = new BankDesk();
      desk.accept("confirmPayment", { paymentId: 4, reference: desk.fill(text) });
      expect((await desk.run(plain(`D0,${text},20.00,`))).results).toEqual([]);
      const later = plain(`D${text === "bob77" ? 5 : 1},${text},20.00,`);
      const { differences } = await desk.run(later);
      expect(differences).toMatchObject([{ verdict: "conflict" }]);
      desk.credit({ ...differences[0]!, userId: "bob" });
      expect([(await desk.run(later)).results, desk.balance()]).toEqual([[], 9_000]);
    },
  );

  test.each([plain("D0,@4,20.00,"), withIds("D0,t-1,@4,20.00,"), camt(entry(0, 20, "@4"))])(
    "an entry by hand is not doubled by file %#",
    async (file) => {
      const desk = new BankDesk();
      desk.credit({ userId: "bob", amount: 2_000, reference: "by phone" });
      expect((await desk.run(file)).differences).toMatchObject([
        { verdict: "conflict", earlier: [{ paymentId: 5 }] },
      ]);
    },
  );

  test("credits from before the request, of other amounts or under other references do not delay a deposit", async () => {
    const desk = new BankDesk();
    desk.credit({ userId: "ann", amount: 700, reference: "cash" });
    desk.now++;
    for (let id = 6; id <= 8; id++) desk.request("deposit", "ann", 700);
    desk.credit({ userId: "ann", amount: 701, reference: "more cash" });
    desk.accept("confirmPayment", { paymentId: 6, reference: desk.fill("@6") });
    for (const text of ["@7", "@8"])
      expect((await desk.run(camt(entry(0, 7, text)))).results).toEqual(["confirmed"]);
  });

  test("with the bank's ids, equal deposits and a second transfer in one file need no person", async () => {
    const desk = new BankDesk();
    desk.request("deposit", "bob", 2_000, "t-0");
    expect(
      (await desk.run(withIds("D0,t-0,@5,20.00,", "D0,t-1,@4,20.00,", "D0,t-2,@4,20.00,"))).results,
    ).toEqual(["confirmed", "entered"]);
    const again = await desk.run(camt(entry(0, 20, "@4", { id: "t-2" })));
    expect([again.results, again.assumed]).toEqual([[], undefined]);
  });

  test("another export agrees on whole days, and asks about its first and last", async () => {
    const desk = new BankDesk();
    const [before, transfer, after] = [
      entry(0, -1, "Fee"),
      entry(1, 20, "@4", { id: "a1" }),
      entry(2, -1, "Fee"),
    ];
    await desk.run(coded("D1,FPI,@4,20.00"), await desk.yesTo(coded("D1,FPI,@4,20.00")));
    const { results, assumed } = await desk.run(camt(before, transfer, after));
    expect([results, assumed]).toEqual([[], undefined]);
    for (const other of [before, after])
      expect((await desk.run(camt(other, transfer))).results).toEqual([USED]);
    expect((await desk.run(camt(before, transfer, entry(1, 20, "@4", { id: "a2" }), after))).results).toEqual(
      [USED],
    );
  });

  test("a credit under the text accounts for only one of two equal rows", async () => {
    const desk = new BankDesk();
    desk.accept("confirmPayment", { paymentId: 4, reference: desk.fill("@4") });
    const { differences } = await desk.run(plain("D0,@4,20.00,", "D0,@4,20.00,"));
    expect(differences).toMatchObject([{ row: 3, detail: USED, earlier: [] }]);
  });

  test("an entry by hand is found behind many newer payments", async () => {
    const desk = new BankDesk();
    for (let count = 0; count < 60; count++)
      desk.credit({ userId: "bob", amount: 2_000 + count, reference: `cash ${count}` });
    expect((await desk.run(plain("D0,@4,20.00,"))).results).toEqual([says("Payment 5")]);
  });

  test("two ids are two transfers, also on a whole day", async () => {
    const desk = new BankDesk();
    const file = (id: string) => camt(entry(0, -1, "Fee"), entry(1, 20, "@4", { id }), entry(2, -1, "Fee"));
    await desk.run(file("a1"));
    expect([(await desk.run(file("a1"))).assumed, (await desk.run(file("b1"))).results]).toEqual([
      undefined,
      [USED],
    ]);
  });

  test.each([10, 60])("a deposit that was cancelled %i days ago is credited once", async (days) => {
    const desk = new BankDesk();
    desk.accept("cancelPayment", { actor: "bob", paymentId: 4 });
    desk.tick(desk.now + days * DAY);
    await desk.run(camt(entry(days, 20, "@4", { id: "a1" })));
    expect([(await desk.run(plain(`D${days},@4,20.00,`))).results, desk.balance()]).toEqual([[USED], 7_000]);
  });

  test("a refund does not confirm, and a failure after the credit is shown", async () => {
    const desk = new BankDesk();
    const file = under("Date,Reference,Amount,Status");
    expect((await desk.run(file("D0,Refund @4,20.00,completed"))).results).toEqual([says("refund")]);
    expect((await desk.run(withIds("D0,t-1,Returned @4,20.00,"))).results).toEqual([says("refund")]);
    await desk.run(file("D0,@4,20.00,completed"));
    expect((await desk.run(file("D0,@4,20.00,reverted"))).results).toEqual([says("has credited it")]);
  });

  test.each([
    "D0,@4,Returned payment,20.00",
    "D0,@4,ACH_RETURN 17,20.00",
    "D0,Chargeback @4,,20.00",
    "D0,Rückgabe @4,,20.00",
    "D0,Returned @3,,30.00",
  ])("the row %s confirms nothing", async (row) => {
    expect((await new BankDesk().run(described(row))).results).toEqual([says("a return")]);
  });

  test.each([
    [withIds, "D0,t-1,@4,20.00,"],
    [described, "D0,t-1,@4,20.00"],
  ])("a repeated row in file %# is shown, but not offered as new money", async (file, row) => {
    const desk = new BankDesk();
    await desk.run(file(row));
    const { results, differences } = await desk.run(file(row, row));
    expect([results, differences[0]!.earlier]).toEqual([[says("same reference")], undefined]);
  });

  test("a placeholder is no id", async () => {
    const desk = new BankDesk();
    const results = async (day: number) => (await desk.run(withIds(`D${day},NOTPROVIDED,@4,20.00,`))).results;
    expect([await results(0), await results(0), await results(7)]).toEqual([["confirmed"], [], [USED]]);
  });

  test("a second transfer under a text that looks like an id is shown, and can be credited", async () => {
    const desk = new BankDesk();
    const [first, second] = ["D0,bob77,@4,20.00", "D2,bob77,@4,20.00"];
    await desk.run(described(first));
    const { assumed } = await desk.run(described(second));
    desk.credit((await desk.run(described(first, second))).differences[0]!);
    const { results } = await desk.run(described(first, second));
    expect([assumed, results, desk.balance()]).toEqual([[{ row: 2, paymentId: 4 }], [], 9_000]);
  });

  test.each([
    plain("D0,@4,20.00,"),
    plain("D9,@4,20.00,"),
    withIds("D4,t-1,@4,20.00,"),
    withIds(`D0,t-1,${OLD}-4,20.00,`),
  ])(
    "a transfer with which a person has confirmed another deposit is not doubled by file %#",
    async (file) => {
      const desk = new BankDesk();
      desk.request("deposit", "bob", 2_000, "t-7");
      expect((await desk.run(file)).results).toEqual([says("Payment 5")]);
    },
  );

  test("a second equal deposit that waits is credited by the overlap that its message advises", async () => {
    const desk = new BankDesk();
    desk.request("deposit", "bob", 2_000);
    const [first, second] = ["D0,t-0,@4,20.00,", "D1,t-1,@5,20.00,"];
    await desk.run(withIds(first));
    expect((await desk.run(withIds(second))).results).toEqual([says("five days of overlap")]);
    expect([(await desk.run(withIds(first, second))).results, desk.balance()]).toEqual([
      ["confirmed"],
      9_000,
    ]);
  });

  test("with the bank's ids, a deposit that was confirmed five days earlier had its own transfer", async () => {
    const desk = new BankDesk();
    desk.request("deposit", "bob", 2_000, "t-0");
    expect((await desk.run(withIds("D5,t-1,@4,20.00,"))).results).toEqual(["confirmed"]);
  });

  test.each([
    [camt(entry(0, 20, "@4", { id: "a1" })), "2027-08-14/2000/pee3bfe7aa140/if55ff16f/1"],
    [plain("D0,@4,20.00,70.00"), "2027-08-14/2000/pee3bfe7aa140/be60d2ea7/1"],
    [plain("D0 09:15,@4,20.00,70.00"), "2027-08-14/2000/pee3bfe7aa140/b05100e48/1"],
    [camt(entry(0, -30, "Ann", { id: "a1" })), "2027-08-14/-3000/t639eacf2a436/if55ff16f/1"],
  ])("books store the derived reference of file %#, so it never changes", async (file, reference) => {
    expect((await new BankDesk().file(file.replace("D0", "2027-08-14"))).rows).toMatchObject([{ reference }]);
  });

  test("the time of day tells equal transfers apart", async () => {
    const desk = new BankDesk();
    const results = async (time: string) => (await desk.run(plain(`D0 ${time},@4,20.00,`))).results;
    expect([await results("09:15"), await results("09:15"), await results("16:40")]).toEqual([
      ["confirmed"],
      [],
      [USED],
    ]);
  });

  test.each([
    [plain(",@4,20.00,"), [UNBOOKED]],
    [plain(`,${OLD}-4,20.00,`, "D0,x,0.00,"), [UNBOOKED]],
    [plain(",@3,-30.00,"), [UNBOOKED]],
    [plain(",@4,20.00,", "D0,@4,20.00,"), [UNBOOKED, "confirmed"]],
    ["Value date,Booking date,Reference,Amount\nD0,,@4,20.00\n", [UNBOOKED]],
    ["Fecha,ID,Description,Amount\nD0,in-2,@2,50.00\n,t-1,@4,20.00\n", [UNBOOKED]],
    ["Date,Reference,Amount,Status\n,@4,20.00,completed\n", ["confirmed"]],
    [`Date,ID,Amount,lastingId\n,t-1,20.00,${OLD}-4\n`, ["confirmed"]],
    ["Reference,Amount\n@4,20.00\n", ["confirmed"]],
    [withIds(",in-2,@2,50.00,"), []],
  ])(
    "an empty date marks a pending transfer, unless the file or the book says otherwise: %j",
    async (file, results) => {
      expect((await new BankDesk().run(file)).results).toEqual(results);
    },
  );

  test("only the first row under a reference confirms, even if that one waits", async () => {
    const { results } = await new BankDesk().run(camt(entry(0, 35, "@4"), entry(1, 20, "Hyvitys @4")));
    expect(results).toEqual([says("another amount"), USED]);
  });

  test("an extract with the bank's ids is checked again, and leaves an assumed row to a person", async () => {
    const desk = new BankDesk();
    const extract = (file: string) => statementExtract(desk.services, { statement: desk.fill(file) });
    const { body } = await extract(withIds("D0,t-1,@4,20.00,"));
    desk.credit({ userId: "bob", amount: 2_000, reference: desk.fill("@4") });
    expect((await desk.run(body.statement!, body)).results).toEqual([says("Payment 5")]);
    expect((await extract(plain("D0,@4,20.00,"))).why).toContain("lacks 1");
  });

  test.each([false, true])(
    "a second admin's extract credits once; entered by hand meanwhile: %s",
    async (byHand) => {
      const desk = new BankDesk();
      const file = coded("D0,FPI,Jones @4,20.00", "D0,FPI,Jones,9.00");
      const { body } = await statementExtract(desk.services, {
        statement: desk.fill(file),
        ...(await desk.yesTo(file)),
      });
      expect(body.statement).not.toContain("Jones");
      if (byHand) desk.credit({ userId: "bob", amount: 2_000, reference: "by phone" });
      await desk.run(body.statement!, body);
      expect(desk.balance()).toBe(7_000);
      expect((await desk.run(file, await desk.yesTo(file))).agreeing).toBe(byHand ? 0 : 1);
    },
  );
});

describe("an unknown layout", () => {
  test.each([
    ["Date,Transaction Type,Description,Debit Amount,Credit Amount,Balance", "D0,FPI,WHO REF,,SUM,520.00"],
    ["Date,Type,Reference,Amount", "D0,Credit Transfer,REF,SUM"],
    [
      "Konto;123\nStand;D0;9,00\n\nTag;Auftraggeber;Vorgang;VWZ1;Betrag;Währung",
      "D0;WHO;Gutschrift;REF;SUM;EUR",
    ],
    ["Monn.;Date;Libellé;N° de transaction;Débit;Crédit;Solde", "EUR;D0;REF;ZT2000SUM;;SUM;SUM"],
    ["Date,Status,Description,Withdrawal,Deposit", "D0,Posted,REF,,SUM"],
    ["Data;Tytuł;Saldo;Opłata;Kwota", "D0;REF;SUM;0,10;SUM"],
    ["", "D0,SUM,*,,WHO REF"],
  ])("%j needs one answer, which holds for the next file", async (header, form) => {
    const desk = new BankDesk();
    desk.request("deposit", "ann", 750);
    const row = (who: string, ref: string, sum: string) =>
      form.replace("WHO", who).replace("REF", ref).replaceAll("SUM", sum);
    desk.request("deposit", "cy", 100);
    const rent = header === "" ? "D0,-9.00,*,,Rent\n" : "";
    const first = await desk.run(under(header)(row("Bob", "@4", "20.00"), row("Cy", "@6", "1.00")) + rent);
    expect([first.results, first.file.kinds]).toMatchObject([
      [ASKS, ASKS],
      [{ rows: 2, example: says("20.00"), isIncoming: false }],
    ]);
    const incoming = [first.file.kinds![0]!.id];
    expect((await desk.run(under(header)(row("Ann", "@5", "7.50")), { incoming })).differences).toMatchObject(
      [{ userId: "ann", change: 750 }],
    );
  });

  test.each([
    ["D0,ZWR,@4,20.00", "Nobody has confirmed"],
    ["D0,FPI,Hyvitys/17 @4,20.00", "Nobody has confirmed"],
    ["D0,FPI,@4返金,20.00", "Nobody has confirmed"],
    ["D0,,@4,20.00", "Nobody has confirmed"],
    ["D0,FPI,Rückbuchung @4,20.00", "a return"],
    ["D0,Dispute,@4,20.00", "marked"],
    ["D0,Debit,@4,20.00", "marked"],
    ["D0,Failed,@4,20.00", "marked"],
    ["D0,vorgemerkt,@4,20.00", "a pending row"],
    [",FPI,@4,20.00", "not booked"],
    ["D0,FPI,@4,-20.00", "went out"],
    ["D0,FPI,@4,20.01", "another amount"],
    ["D0,FPI,@4,20.00 USD", "in USD"],
    ["D0,FPI,@4,20,00", "more or fewer cells"],
    ["D0,FPI,@4 @1,20.00", "several"],
    ["D0,FPI,@3,30.00", "withdrawal 3"],
    ["D0,FPI,Bob Roe,20.00", "Bob Roe"],
    ["D0,FPO,Ann Lee,-30.00", "went out"],
    ["D0,FPO,Returned,-1.23", "went out"],
  ])("the row %s goes to a person, and its neighbour is confirmed", async (row, why) => {
    const desk = new BankDesk();
    desk.request("deposit", "ann", 750);
    const good = "D0,FPI,@5,7.50";
    const { results, file } = await desk.run(coded(good, row, RENT), await desk.yesTo(coded(good)));
    expect([results, file.skipped, desk.balance()]).toEqual([["confirmed", says(why)], 1, 5_000]);
  });

  test("an answer covers neither the other column of amounts, nor a row without its balance", async () => {
    const desk = new BankDesk();
    const file = under("Data,Opis,Wn,Ma,Saldo");
    const yes = await desk.yesTo(file("D0,@4,,20.00,90.00"));
    expect(
      (await desk.run(file("D0,@4,20.00,,70.00", "D0,@4,,20.00,", "D0,Bob,,5.00,9.00"), yes)).results,
    ).toEqual([ASKS, ASKS, says("names no deposit")]);
    expect((await desk.run(file("D0,Bob,1.00,,8.00", "D0,Bob,,5.00,9.00"), yes)).warning).toContain(
      "which column",
    );
  });

  test("a column that differs for every payer is free text, also in later files", async () => {
    const desk = new BankDesk();
    const rows = "abcdefgh"
      .split("")
      .map((name, at) => (desk.request("deposit", name, 100), `D0,Pan ${name},@${at + 5},1.00`));
    expect((await desk.yesTo(coded(RENT, ...rows.slice(1)))).incoming).toHaveLength(7);
    const yes = await desk.yesTo(coded(RENT, ...rows));
    expect([yes.incoming.length, (await desk.run(coded("D0,Bob,@4,20.00"), yes)).results]).toEqual([
      1,
      ["confirmed"],
    ]);
  });

  test("the words around a reference are free text only if they vary, and the file shows directions", async () => {
    const desk = new BankDesk();
    const names = "abcdefghijklmnopqrst".split("");
    for (const name of names) desk.request("deposit", name, 100);
    const asked = async (texts: string[], more = [RENT], answers = {}) => {
      const rows = texts.map((text, at) => `D0,FPI,${text} @${at + 5},1.00`);
      const { kinds } = await desk.file(coded(...rows, ...more), answers);
      return kinds!.map(({ example }) => /Narrative: (.*), Sum/.exec(example)?.[1]);
    };
    expect(await asked(["Lee", "Roe"])).toEqual(['anything, such as "LEE" "ROE"']);
    expect(await asked(["Lee", "Roe"], [])).toEqual(["LEE (reference)", "ROE (reference)"]);
    expect(await asked(["Lee", "Roe"], [], { meanings: { Narrative: "ignore" } })).toEqual([undefined]);
    expect(await asked(["", "Hyvitys"])).toEqual(["(reference)", "HYVITYS (reference)"]);
    expect(await asked(["Hyvitys", "Maksu 1", "maksu: 2", "MAKSU"])).toEqual([
      "MAKSU (reference)",
      "HYVITYS (reference)",
    ]);
    expect(await asked(names.map((name, at) => (at < 7 ? name : "")))).toEqual([says("anything")]);
  });

  test("an answer covers a reference however it is typed", async () => {
    const desk = new BankDesk();
    const typed = desk
      .fill("@4")
      .toLowerCase()
      .replaceAll("1", "l")
      .replaceAll(/.{3}\B/g, "$&-");
    const yes = await desk.yesTo(coded("D0,FPI,@4,20.00"));
    expect((await desk.run(coded(`D0,FPI,${typed},20.00`), yes)).results).toEqual(["confirmed"]);
  });

  test("what a person has booked agrees, and a return holds back its deposit", async () => {
    const desk = new BankDesk();
    const file = camt(
      entry(0, -30, "@3"),
      entry(0, 9, "Ann"),
      entry(0, -9, "Ann"),
      entry(0, 20, "@4"),
      entry(1, -20, "@4"),
    );
    const { differences } = await desk.run(file);
    expect(differences.map(({ earlier }) => earlier)).toEqual([
      undefined,
      undefined,
      undefined,
      [],
      undefined,
    ]);
    desk.accept("confirmPayment", { paymentId: 3, reference: "sent" });
    desk.credit({ ...differences[1]!, userId: "ann" });
    desk.accept("enterPayment", {
      userId: "ann",
      kind: "chargeback",
      amount: 900,
      reference: differences[2]!.reference,
    });
    expect((await desk.run(file)).results).toEqual([says("Row 6"), says("went out")]);
  });

  test("suspect units hold the file", async () => {
    const desk = new BankDesk();
    const { warning } = await desk.run(camt(entry(0, 20, "@4"), entry(0, 1, "@1"), entry(0, 5_000, "@2")));
    expect([warning, desk.balance()]).toEqual([says("units"), 5_000]);
  });

  test("after a restore the strict reading comes first, and recognises what a statement has booked", async () => {
    const desk = new BankDesk();
    const xml = camt(entry(0, 20, "@4", { id: "a1" }));
    await desk.run(xml);
    desk.name("f".repeat(16));
    for (const file of [xml, withIds("D0,in-2,Hello,50.00,")])
      expect((await desk.file(file, { incoming: [] })).kinds).toBeUndefined();
    expect(await desk.run(xml)).toMatchObject({ agreeing: 1, results: [], warning: null });
  });

  test.each([
    [["03/04/2027"], "2027-04-03"],
    [["04/03/2027"], "2027-04-03"],
    [["03/04/2027", "03/13/2027"], "2027-03-04"],
    [["04.03.27"], "2027-03-04"],
  ])("in April 2027, the first of %j is %s", (dates, day) => {
    const rows = dates.map((date) => ({ number: 2, cells: ["12345678", date] }));
    expect(daysOf(rows, Date.parse("2027-04-05"))(rows[0]!).day).toBe(Date.parse(day) / DAY);
  });
});

describe("CAMT.053", () => {
  const code = (family: string, sub: string) =>
    `<BkTxCd><Domn><Fmly><Cd>${family}</Cd><SubFmlyCd>${sub}</SubFmlyCd></Fmly></Domn></BkTxCd>`;
  test.each([
    [{ status: "<Cd>BOOK</Cd>", more: `<RvslInd>false</RvslInd>${code("RCDT", "ESCT")}` }, "confirmed"],
    [{ status: "PDNG" }, "not booked"],
    [{ more: "<RvslInd>true</RvslInd>" }, "a return"],
    [{ more: code("RCDT", "RRTN") }, "a return"],
    [{ more: code("ICDT", "ESCT") }, "a return"],
  ])("an entry with %j: %s", async (fields, result) => {
    expect((await new BankDesk().run(camt(entry(0, 20, "@4", fields)))).results).toEqual([says(result)]);
  });

  test("a batch is split only if it adds up, whatever prefix its elements have", async () => {
    const part = (amount: string, text: string) =>
      `<TxDtls><Amt Ccy="EUR">${amount}</Amt><RmtInf><Strd><CdtrRefInf><Ref>${text}</Ref></CdtrRefInf></Strd></RmtInf></TxDtls>`;
    const results = async (sum: number) =>
      (
        await new BankDesk().run(
          camt(entry(0, sum, part("20.000", "@4") + part(".5", 'A &amp; "B", C'))).replaceAll(
            /<(\/?)(?=\w)/g,
            "<$1c:",
          ),
        )
      ).results;
    expect([await results(20.5), await results(21)]).toEqual([
      ["confirmed", says('A & "B", C')],
      [says("another amount")],
    ]);
  });

  test("a day without entries agrees", async () => {
    expect(await new BankDesk().run(camt())).toMatchObject({ results: [], warning: null });
  });

  test.each([
    ["OFXHEADER:100\nDATA:OFXSGML", "OFX file.*CAMT.053 or CSV"],
    ['<?xml version="1.0"?>\n<?OFX OFXHEADER="200"?><OFX/>', "OFX file"],
    ["{1:F01}{4:\r\n:20:STARTUMS\r\n:25:1/2\r\n", "MT940 file.*CAMT.053 or CSV"],
    ["<Document><BkToCstmrAcctRpt/></Document>", "CAMT.052"],
    [camt(entry(0, 1, "a")).slice(0, -11), "cut off after 1"],
    [camt("<Ntry/>"), "entry 1"],
  ])("file %# is refused by name", async (text, message) => {
    await expect(statementBody(Buffer.from(text))).rejects.toThrow(new RegExp(message));
  });
});

test("a long statement is compressed, and entered in several requests", async () => {
  const desk = new BankDesk();
  const rows = Array.from(
    { length: 150 },
    (_, at) => (desk.request("deposit", `fan${at}`, 100), `D0,FPI,@${at + 5},1.00`),
  );
  const file = coded(
    ...rows,
    "D0,FPI,Who,9.00",
    ...Array(20).fill(`D0,SO,Rent${" ".repeat(60_000)},-900.00`),
  );
  expect((await statementBody(Buffer.from(file))).encoding).toBe("gzip");
  const yes = await desk.yesTo(coded(rows[0]!));
  const progress: number[][] = [];
  const send = async () => {
    const compared = await desk.run(file, yes, 100);
    return {
      ...compared,
      file: { format: null, columns: [], skipped: 0 },
      debtors: [],
      hold: null,
      restore: null,
    };
  };
  const { agreeing, differences, assumed } = await enterStatement(send, (...counts) => progress.push(counts));
  expect([progress, agreeing, differences.length, assumed, desk.balance("fan149")]).toEqual([
    [[100, 150]],
    0,
    151,
    undefined,
    100,
  ]);
});
