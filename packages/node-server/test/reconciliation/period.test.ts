// @module-tag feature
// The time that a statement covers, and what that means for the hold after a restore.
import { expect, test } from "vitest";
import { balance, camt, period, statementBody } from "../../../sources/test/statement-files.ts";
import { BankDesk } from "./bank-desk.ts";
import { restored } from "./restored.ts";

const NOW = "2027-03-10T12:00:00Z";
const TABLE = "Date;Reference;Amount\n2027-03-02;in-2;50.00\n";
const statements = (...parts: string[]) => camt(parts.join("</Stmt><Stmt>"));
const account = (iban: string) => `<Acct><Id><IBAN>${iban}</IBAN></Id></Acct>`;
const day = (date: string, opening: number, closing: number) =>
  balance("OPBD", date, opening) + balance("CLBD", date, closing);

async function periodOf(text: string, timeZone?: string) {
  const desk = new BankDesk();
  if (timeZone !== undefined) desk.accept("setRules", { timeZone, reason: "A test" });
  desk.now = Date.parse(NOW);
  const found = (await desk.run(text)).period;
  const short = (time: string) => time.slice(5, 16).replace("T", " ");
  return found && `${short(found.from)} to ${short(found.until)}${found.isStated ? "" : " by rows"}`;
}

test.each([
  [period("2027-03-01T00:00:00+01:00", "2027-03-02T23:59:59+01:00"), "02-28 23:00 to 03-02 22:59"],
  [period("2027-03-01T00:00:00-05:00", "2027-03-02T18:00:00.5-05:00"), "03-01 05:00 to 03-02 23:00"],
  // The zone of another time counts, and a file knows nothing after its creation.
  [
    period("2027-03-01T00:00:00", "2027-03-02T23:59:59", "2027-03-02T10:00:00+02:00"),
    "02-28 22:00 to 03-02 08:00",
  ],
  [period("2027-03-02T00:00:00Z", "2027-03-02T00:00:00Z"), "03-02 00:00 to 03-03 00:00"],
  [period("2027-03-01T00:00:00Z", "2027-03-02T00:00:00Z"), "03-01 00:00 to 03-02 00:00"],
  [
    period("2027-03-01T00:00:00Z", "2027-03-02T00:00:00Z") + balance("CLBD", "2027-03-02"),
    "03-01 00:00 to 03-03 00:00",
  ],
  [balance("PRCD", "2027-02-28") + balance("CLBD", "2027-03-02+01:00"), "02-28 23:00 to 03-02 23:00"],
  [
    period("0001-01-01T00:00:00", "2027-02-30T00:00:00") + day("2027-03-02", 0, 0),
    "03-02 00:00 to 03-03 00:00",
  ],
  ["", undefined],
])("the period of CAMT.053 file %# is read", async (heading, expected) => {
  expect(await periodOf(camt(heading))).toBe(expected);
});

test("several statements cover their days up to a missing one, and only what they cover for every account", async () => {
  const [first, second] = [day("2027-03-01", 0, 5), day("2027-03-02", 5, 7)];
  expect(await periodOf(statements(second, first, day("2027-03-05", 7, 7)))).toBe(
    "03-01 00:00 to 03-06 00:00",
  );
  expect(await periodOf(statements(first, second, day("2027-03-05", 9, 9)))).toBe(
    "03-01 00:00 to 03-03 00:00",
  );
  const other = account("B") + balance("OPBD", "2027-02-01") + balance("CLBD", "2027-03-08");
  expect(await periodOf(statements(account("A") + first, other))).toBe("03-01 00:00 to 03-02 00:00");
});

test.each([
  "Zeitraum:;01.03.2027 - 04.03.2027",
  "Von:;01.03.2027\nBis:;04.03.2027",
  "Konto;20270101\nUmsätze vom 01.03.27 bis 04.03.27;;",
  "STATEMENT PERIOD;1 Mar 2027 to 4 Mar 2027",
  "Period: March 1, 2027 through March 4, 2027",
  "Period;2027-03-01;2027-03-04",
  "Date range: 03/01/2027-03/04/2027",
  "Account created: 2019-12-09\nPeriod: 2027-03-01 - 2027-03-04",
  "Period between 2027-03-01 and 2027-03-04",
  "Relevé du 01/03/2027 au 04/03/2027",
  "Start date;End date\n2027-03-01;2027-03-04",
  "Interest fixed 2027-01-01 to 2027-12-31\nPeriod: 2027-03-01 – 2027-03-04",
])("the lines %j above a table state its period", async (above) => {
  expect(await periodOf(`${above}\n${TABLE}`)).toBe("03-01 00:00 to 03-04 00:00");
});

test.each([
  ["Period: 2027-03-01 - 2027-03-04\nTime zone;America/New_York", "03-01 05:00 to 03-04 05:00"],
  ["Period: 2027-03-01 00:00 - 2027-03-04 6:30 pm (UTC+2)", "02-28 22:00 to 03-04 16:30"],
  ["Datei erstellt am: 04.03.2027 09:15\nZeitraum;01.03.2027 - 04.03.2027", "03-01 00:00 to 03-04 09:15"],
  // The last day may have been exported in its morning.
  ["Period: 2027-03-01 00:00 - 2027-03-04 23:59:59", "03-01 00:00 to 03-04 00:00"],
  ["Period: 2027-03-01 00:00 - 2027-03-05 00:00", "03-01 00:00 to 03-04 00:00"],
  ["Period: 2027-03-01 - 2027-03-10", "03-01 00:00 to 03-10 00:00"],
  ["Created: 2027-03-05\nPeriod: 2027-03-01 - 2027-03-04", "03-01 00:00 to 03-05 00:00"],
  // A period begins no later than its rows.
  ["Period: 2027-03-03 - 2027-03-04", "03-02 00:00 to 03-04 00:00"],
  // Nothing says when a period that is still running was exported.
  ["Period: 2027-03-01 - 2027-03-31", "03-01 00:00 to 03-02 00:00"],
  ["Period: February 2027", "02-01 00:00 to 03-01 00:00"],
  // The first row stands in for a start that is shortened.
  ["Zeitraum: 01.03. - 04.03.2027", "03-02 00:00 to 03-04 00:00"],
  ["Period: 1 Mar to 4 Mar 2027", "03-02 00:00 to 03-04 00:00"],
  ["Card valid until;2027-03-04", "03-02 00:00 to 03-02 00:00 by rows"],
])("the lines %j give %s", async (above, expected) => {
  expect(await periodOf(`${above}\n${TABLE}`)).toBe(expected);
});

test("without a period, the rows show the least that a file covers", async () => {
  const rows = "\n2027-03-02 10:00,a,1.00\n2027-03-04 11:30,b,1.00\n2027-03-20 09:00,planned,1.00\n";
  expect(await periodOf(`Created (UTC),id,amount${rows}`)).toBe("03-02 10:00 to 03-04 11:30 by rows");
  expect(await periodOf(`Created,id,amount${rows}`)).toBe("03-02 00:00 to 03-04 00:00 by rows");
  expect(await periodOf("id,amount\nin-2,50.00\n")).toBeUndefined();
});

test.each(["01/02/2027 - 01/03/2027", "02/01/2027 - 03/01/2027"])(
  "the rows show that %s is a month, and not three days of January",
  async (dates) => {
    const file = `Period: ${dates}\n${TABLE.replace("03-02", "02-20")}`;
    expect(await periodOf(file)).toBe("02-01 00:00 to 03-01 00:00");
  },
);

test("if the rows fit both orders of day and month, the later end is not certain", async () => {
  const file = (row: string) => `Period: 03/02/2027 - 03/03/2027\nDate;Reference;Amount\n${row};in-2;50.00\n`;
  expect(await periodOf(file("03/03/2027"))).toBe("03-02 00:00 to 03-03 00:00");
  const ambiguous = "Period: 03/01/2027 - 03/02/2027\nDate;Reference;Amount\n03/01/2027;in-2;50.00\n";
  expect(await periodOf(ambiguous)).toBe("03-01 00:00 to 03-01 00:00");
});

test("a table's pages or its running balance show that rows are missing", async () => {
  const rows = [
    "a;10,00;10,00",
    "b;-25,00;-15,00",
    "c;1.040,00;1.025,00",
    "d;7,00;1.032,00",
    "e;3,00;1.035,00",
  ];
  const incompleteIn = async (lines: string[], above = "") =>
    (await new BankDesk().run(`${above}Reference;Amount;Balance\n${lines.join("\n")}\n`)).incomplete;
  expect(await incompleteIn(rows, "Page 1 of 1\n")).toBeUndefined();
  expect(await incompleteIn(rows.toReversed())).toBeUndefined();
  expect(await incompleteIn(rows.toSpliced(2, 1))).toBe("balances");
  expect(await incompleteIn(rows, "Page 1 of 2\n")).toBe("pages");
});

test.each([
  [{ period: undefined }, "unknown"],
  [{ period: undefined, statement: "date,id,amount\n2026-11-01,in-2,50.00\n" }, "unknown"],
  [{ period: { from: "2026-11-01", until: "2026-11-22" } }, "unknown"],
  [{ incomplete: "pages" }, "short"],
])("the request %j keeps the hold", async (more, coverage) => {
  const { reconcile } = await restored();
  expect(await reconcile("id,amount\nin-2,50.00\n", more)).toMatchObject({
    coverage,
    hold: expect.any(String),
  });
});

test("a statement that begins too late is told the first day in its own zone, and that day ends the hold", async () => {
  const desk = new BankDesk();
  desk.now = Date.parse("2027-03-01T02:00:00Z");
  desk.accept("failPayment", { paymentId: 3, reason: "A test" });
  desk.request("deposit", "ann", 700, "TX1");
  desk.accept("nameBook", {
    actor: "system",
    bookId: "f".repeat(16),
    completeUntil: desk.now,
    dropped: [],
    droppedCount: 0,
  });
  desk.now = Date.parse(NOW);
  const from = (day: string) =>
    desk.run(`Period: ${day} - 2027-03-04\nTime zone,America/New_York\nid,amount\nTX1,7.00\n`);
  expect((await from("2027-03-01")).warning).toContain("runs from 2027-02-28 ");
  expect(await from("2027-02-28")).toMatchObject({ coverage: "whole", warning: null });
});

async function coverageOfAfternoon(text: string, timeZone?: string) {
  const desk = new BankDesk();
  if (timeZone) desk.accept("setRules", { timeZone, reason: "A test" });
  desk.now = Date.parse("2027-03-04T14:00:00Z");
  desk.request("deposit", "ann", 700, "TX1");
  const completeUntil = desk.now;
  desk.now = Date.parse("2027-03-04T15:00:00Z");
  desk.accept("nameBook", {
    actor: "system",
    bookId: "f".repeat(16),
    completeUntil,
    dropped: [],
    droppedCount: 0,
  });
  desk.now = Date.parse(NOW);
  return (await desk.run(text)).coverage;
}

test.each([
  // It is 16:00 in Tokyo eight hours before the loss.
  ["Created: 2027-03-04 16:00\nPeriod: 2027-03-01 - 2027-03-04", "unknown"],
  ["Created: 2027-03-04 16:00\nPeriod: 2027-03-01 - 2027-03-31", "unknown"],
  ["Period: 2027-03-01 00:00 - 2027-03-04 16:00", "unknown"],
  ["Created: 2027-03-05 03:00\nPeriod: 2027-03-01 - 2027-03-04", "unknown"],
  ["Period: 2027-03-01 00:00 - 2027-03-04 16:00 UTC", "whole"],
  ["Period: 2027-03-01 - 2027-03-05", "whole"],
  ["Created: 2027-03-05 03:00\nPeriod: 2027-03-01 - 2027-03-05", "whole"],
  // An end without a start or a dated row is no more certain than another.
  ["To: 2027-03-04\nTime zone,UTC", "unknown"],
  ["To: 2027-03-31\nTime zone,UTC", "unknown"],
  ["To: 2027-03-05", "whole"],
])("after a loss at 15:00 UTC on 4 March, the lines %j have the coverage %s", async (above, coverage) => {
  expect(await coverageOfAfternoon(`${above}\nid,amount\nTX1,7.00\n`, "UTC")).toBe(coverage);
});

test.each([
  // In Sydney, 5 March begins two hours before the loss.
  ["Period: 2027-03-01 - 2027-03-05", "unknown"],
  ["Period: 2027-03-01 - 2027-03-05\nTime zone,Europe/London", "whole"],
  ["Period: 2027-03-01 - 2027-03-06", "whole"],
])("if the book names no zone, the lines %j have the coverage %s", async (above, coverage) => {
  expect(await coverageOfAfternoon(`${above}\nid,amount\nTX1,7.00\n`)).toBe(coverage);
});

test("days without a zone are those of the book", async () => {
  const file = `Period: 2027-03-01 - 2027-03-04\n${TABLE}`;
  for (const zone of ["Asia/Tokyo", "Japan"])
    expect(await periodOf(file, zone)).toBe("02-28 15:00 to 03-03 15:00");
  expect(await periodOf(`Time zone,Japan\n${file}`)).toBe("02-28 15:00 to 03-03 15:00");
  expect(await periodOf(`Bank of Japan ${file}`)).toBe(await periodOf(file));
});

test("a statement ends the hold only if it covers the lost time to the millisecond, and the audit log says how far", async () => {
  const { admin, reconcile, balances, node } = await restored();
  const { lacksFrom, lacksUntil } = (await admin("restore")).body["restore"] as Record<string, string>;
  const shifted = (time: string, ms: number) => new Date(Date.parse(time) + ms).toISOString();
  const file = "id,amount,type,customer\nin-2,50.00,deposit,bob\nin-9,7.00,deposit,ann\n";
  const covering = { from: lacksFrom, until: lacksUntil };
  expect(await reconcile(file, { period: { ...covering, until: shifted(lacksUntil!, -1) } })).toMatchObject({
    coverage: "short",
    hold: expect.any(String),
    warning: expect.stringMatching(/ends at .* runs from 20.*--accept REASON/),
  });
  expect(balances()).toEqual([7_700, 5_000]);
  if (lacksFrom !== lacksUntil)
    expect(await reconcile(file, { period: { ...covering, from: shifted(lacksFrom!, 1) } })).toMatchObject({
      hold: expect.any(String),
      warning: expect.stringContaining("begins at"),
    });
  const part = { period: { until: "2026-01-01" }, keepHeld: true };
  expect(await reconcile(file, part)).toMatchObject({ warning: null, hold: expect.any(String) });
  expect(await reconcile(file, { period: { until: "soon" } })).toMatchObject({ code: "invalid_request" });
  expect(await reconcile(file, { period: covering })).toMatchObject({ coverage: "whole", hold: null });
  expect(node.node.services.machine.book.audit().items[0]!.reason).toBe(
    `The book agrees with 2 rows of the statement (compared up to ${lacksUntil}, by the period that the operator has stated)`,
  );
});

test.each([
  [
    { accept: "Cannot wait", period: { until: "2026-01-01" } },
    "Cannot wait (the risk was accepted; compared up to 2025-12-31T10:00:00.000Z",
  ],
  [{ accept: "Cannot wait", period: undefined }, "the risk was accepted; compared up to an unknown time"],
  [{ accept: "No bank", statement: undefined }, "No bank (the risk was accepted; no statement was compared)"],
])("the request %j ends the hold too, and the audit log says what it rests on", async (more, reason) => {
  const { reconcile, node } = await restored();
  expect((await reconcile("id,amount\nin-2,50.00\n", more))["hold"]).toBeNull();
  expect(node.node.services.machine.book.audit().items[0]!.reason).toContain(reason);
});

test("a second admin who approves a statement that ends too early enters its rows, and keeps the hold", async () => {
  const { admin, reconcile, balances, node } = await restored({ secondPerson: ["payments"] });
  const file = "id,amount,type,customer\nin-2,50.00,deposit,bob\nin-9,7.00,deposit,ann\n";
  expect(await reconcile(file, { period: { until: "2026-11-21" } })).toMatchObject({
    code: "second_person_required",
  });
  const headers = { authorization: `Bearer ${await node.token("second", "admin")}` };
  const inbox = await node.call("GET", "/api/admin/inbox", { headers });
  const [{ path, body, approval }] = inbox.body["approvals"] as [
    { path: string; body: object; approval: string },
  ];
  await node.call("POST", path, { body, headers: { ...headers, "book-approval": approval } });
  expect([balances(), (await admin("restore")).body["hold"]]).toEqual([[7_700, 5_000], expect.any(String)]);
});

test("only a CAMT.053 file with a period sends one", async () => {
  for (const file of [TABLE, camt()])
    expect(await statementBody(Buffer.from(file))).not.toHaveProperty("period");
});
