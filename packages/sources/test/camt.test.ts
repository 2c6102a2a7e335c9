import { zipSync } from "fflate";
import { expect, test } from "vitest";
import { isCamt, readCamt } from "../src/statements/camt.ts";
import { balance, camt, camtWith, entry, page, period, statementBody } from "./statement-files.ts";

const at = (path: string, text: string) =>
  path.split("/").reduceRight((inner, name) => `<${name}>${inner}</${name}>`, text);
const money = (amount: string, currency = "EUR") => `<Amt Ccy="${currency}">${amount}</Amt>`;
const part = (...inner: string[]) => at("TxDtls", inner.join(""));
const family = (code: string) => at("BkTxCd/Domn/Fmly/Cd", code);
const PARTIES = part(at("RltdPties", at("Dbtr/Nm", "Ann") + at("Cdtr/Pty/Nm", "Bob")));
const OWN_ID = part(at("Refs/AcctSvcrRef", "t1"));
const ID = "Transaction ID";

function rowsOf(xml: string) {
  const [header, ...rows] = readCamt(camt(xml)).rows;
  return rows.map((row) => Object.fromEntries(header!.map((title, place) => [title, row[place]])));
}

test.each([
  [
    entry(0, 5, PARTIES),
    { Credit: "5.00", Debit: "", Currency: "EUR", Name: "Ann", Status: "booked", Type: "" },
  ],
  [entry(0, -5.25, PARTIES), { Credit: "", Debit: "5.25", Name: "Bob" }],
  [entry(0, 1.234, "a", { status: "INFO" }), { Credit: "1.2340", Status: "pending" }],
  [entry(0, 5, "a", { more: at("ValDt/Dt", "D1") }), { Date: "D0" }],
  [entry(1, 5, "a").replaceAll("BookgDt", "ValDt"), { Date: "D1" }],
  [entry(0, 5, OWN_ID, { id: "e1" }), { [ID]: "e1" }],
  [entry(0, 5, OWN_ID, { id: "NONREF" }), { [ID]: "t1" }],
  [entry(0, 5, "a &amp; <![CDATA[<b>]]>"), { Description: "a & <b>" }],
  [entry(0, 5, "NOTPROVIDED", { more: at("AddtlNtryInf", "b") }), { Description: "b" }],
  [entry(0, 5, part(at("RtrInf/Rsn/Cd", "AC04"))), { Type: "reversal" }],
  [entry(0, 5, part(at("BkTxCd/Domn/Fmly/SubFmlyCd", "RRTN"))), { Type: "reversal" }],
  [entry(0, 5, "a", { more: at("RvslInd", "1") }), { Type: "reversal" }],
  [entry(0, 5, part(family("ICDT"))), { Type: "reversal" }],
  [entry(0, -5, part(family("ICDT"))), { Type: "" }],
])("entry %# becomes one row", (xml, row) => {
  expect(rowsOf(xml)).toMatchObject([row]);
});

test("each transfer of a batch has its own id and the booked currency, and lacks the batch's text", () => {
  const parts =
    part(money("9", "USD"), at("AmtDtls/TxAmt", money("4.5"))) + part(money(".5"), at("CdtDbtInd", "CRDT"));
  expect(rowsOf(entry(0, 5, parts, { id: "e1", more: at("AddtlNtryInf", "b") }))).toMatchObject([
    { [ID]: "e1/1", Credit: "4.50", Description: "" },
    { [ID]: "e1/2", Credit: "0.50", Description: "" },
  ]);
});

test.each([
  ["one transfer", part(money("5"))],
  ["another sum", part(money("3")).repeat(2)],
  ["another currency", part(money("3")) + part(money("2", "USD"))],
  ["both directions", part(money("3")) + part(money("2"), at("CdtDbtInd", "DBIT"))],
])("a batch with %s stays whole", (_, parts) => {
  expect(rowsOf(entry(0, 5, parts, { id: "e1" }))).toMatchObject([{ [ID]: "e1", Credit: "5.00" }]);
});

test.each([
  [money("5"), "", "no amount"],
  [money("5"), money("5,00"), "no amount"],
  ["CRDT", "", "no direction"],
  ["</Document>", "", "cut off after 1"],
  ["</Sts>", "</Other>", "damaged"],
])("a file in which %j becomes %j is refused", (from, to, message) => {
  expect(() => readCamt(camt(entry(0, 5, "a")).replace(from, to))).toThrow(message);
});

test("deep nesting is refused, and a table that mentions the format is not taken for it", () => {
  expect(() => readCamt(camt("<a>".repeat(1_000) + "</a>".repeat(1_000)))).toThrow(/deep|nest/);
  expect([camt(), "Text\nBkToCstmrStmt"].map(isCamt)).toEqual([true, false]);
});

const on = (day: number, amount: number) => entry(0, amount, "a").replace("D0", `2027-03-0${day}`);
const opens = (day: number, amount: number, code = "OPBD") => balance(code, `2027-03-0${day}`, amount);
const closes = (day: number, amount: number, code = "CLBD") => opens(day, amount, code);
const interim = (text: string) => text.replace("</Tp>", "<SubTp><Cd>INTM</Cd></SubTp></Tp>");
const WHOLE_DAY = [opens(2, 1), closes(2, 4)];

test.each([
  ["pages", [camt(page(1, false), ...WHOLE_DAY, on(2, 5)), camt(page(2, true), ...WHOLE_DAY, on(2, -2))]],
  ["pages", [1, 2, 3].map((number) => camtWith(page(number, number === 3, "MsgPgntn"), on(2, number)))],
  [
    "balances",
    [camt(opens(2, 1), closes(2, 6, "ITBD"), on(2, 5)), camt(opens(2, 6, "ITBD"), closes(2, 4), on(2, -2))],
  ],
  [
    "balances",
    [
      camt(opens(2, 1), interim(closes(2, 6)), on(2, 5)),
      camt(interim(opens(2, 6, "PRCD")), closes(2, 4), on(2, -2)),
    ],
  ],
])("the %s of each page of statement %# show that it is only a part", (incomplete, pages) => {
  expect(readCamt(...pages).incomplete).toBeUndefined();
  for (const left of pages)
    expect(readCamt(...pages.filter((one) => one !== left)).incomplete).toBe(incomplete);
});

test("the booked entries must lead from one balance to the other, to the cent", () => {
  const pending = entry(0, 9, "a", { status: "PDNG" });
  const [whole, short] = [-0.3, -0.31].map((closing) =>
    readCamt(camt(opens(2, 0), closes(2, closing), on(2, -0.1), on(2, -0.2), pending)),
  );
  expect([whole!.incomplete, short!.incomplete]).toEqual([undefined, "balances"]);
});

test("without balances, a missing day shows that a statement is missing", () => {
  const days = (...all: number[]) =>
    readCamt(...all.map((day) => camt(period(`2027-03-0${day}T00:00:00`, `2027-03-0${day}T23:59:59`))));
  expect([days(1, 2).incomplete, days(1, 3).incomplete]).toEqual([undefined, "balances"]);
});

test("a previous closing balance with the statement's own date begins that day", () => {
  expect(readCamt(camt(opens(2, 0, "PRCD"), closes(2, 0))).period).toMatchObject({ from: "2027-03-02" });
  expect(readCamt(camt(opens(2, 0, "PRCD"), closes(4, 5), on(2, 5))).period).toMatchObject({
    from: "2027-03-02",
  });
});

test("a ZIP of daily files is one statement, whatever else is in it", async () => {
  const day = (number: number) =>
    Buffer.from(camt(opens(number, 5 * number), closes(number, 5 * number + 5), on(number, 5)));
  const files = { "b/1.xml": day(1), "a/2.XML": day(2), "a/2 (1).xml": day(2), "3.xml": day(3) };
  const others = { "__MACOSX/._3.xml": new Uint8Array([0, 255]), "3.pdf": Buffer.from("%PDF-") };
  const { statement, ...rest } = await statementBody(zipSync({ ...files, ...others }));
  expect([statement!.match(/booked/g)!.length, rest]).toEqual([
    3,
    { period: expect.objectContaining({ from: "2027-03-01", until: "2027-03-03" }) },
  ]);
  expect(await statementBody(zipSync({ "1.xml": day(1), "3.xml": day(3) }))).toMatchObject({
    incomplete: "balances",
  });
  await expect(statementBody(zipSync(others))).rejects.toThrow("Unpack it");
});
