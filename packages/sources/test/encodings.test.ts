import { strToU8, zipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { readRatingsTable, readSourceFile, statementBody, tableAsText } from "../src/index.ts";

const WORD = "Grünau";
const BYTES: Record<string, (text: string) => Buffer> = {
  "utf-8": (text) => Buffer.from(text),
  "utf-8 with a mark": (text) => Buffer.from(`\uFEFF${text}`),
  "utf-16 with a mark": (text) => Buffer.from(`\uFEFF${text}`, "utf16le"),
  "utf-16le": (text) => Buffer.from(text, "utf16le"),
  "windows-1252": (text) => Buffer.from(text, "latin1"),
  "windows-1250": (text) => Buffer.from(text, "latin1"),
  macintosh: (text) => Buffer.from(text.replaceAll("ü", "\x9f"), "latin1"),
};
const NAMES = [
  undefined,
  "utf-8",
  "utf-16le",
  "windows-1252",
  "windows-1250",
  "windows-1251",
  "macintosh",
  "shift_jis",
  "gb18030",
  "euc-kr",
];

const CALENDAR = `BEGIN:VCALENDAR\r\nBEGIN:VEVENT\r\nDTSTART:20270814T150000Z\r\nSUMMARY:${WORD} v Vale\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n`;
const CAMT = `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt><Stmt><Ntry><Amt Ccy="EUR">5.00</Amt>
<CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2027-03-01</Dt></BookgDt><AddtlNtryInf>${WORD}</AddtlNtryInf></Ntry></Stmt></BkToCstmrStmt></Document>`;

type Reader = (file: Uint8Array, encoding?: string) => Promise<unknown>;
const matches: Reader = async (file, encoding) =>
  (await readSourceFile(file, { encoding, zone: "UTC" })).matches;
const READERS: [string, string, Reader][] = [
  ["a sheet", `date;home;away\r\n2027-08-14;${WORD};Vale\r\n`, matches],
  ["results", `date,home,away,result\n2027-08-14,${WORD},Vale,2-1\n`, matches],
  ["JSON", JSON.stringify([{ date: "2027-08-14", home: WORD, away: "Vale" }]), matches],
  ["a calendar", CALENDAR, matches],
  ["ratings", `team,rating\n${WORD},1600\n`, (file, encoding) => readRatingsTable(file, undefined, encoding)],
  ["a statement", `Date;Description;Amount\n2027-03-01;${WORD};5,00\n`, statementBody],
  ["CAMT", CAMT, statementBody],
  ["a ZIP of CAMT", CAMT, (file, encoding) => statementBody(zipSync({ "day.xml": file }), encoding)],
];

describe.each(READERS)("%s", (_, text, read) => {
  test.each(Object.entries(BYTES))(
    "in %s is read under its own name, and UTF-8 is never misread",
    async (real, bytesOf) => {
      const clean = await read(strToU8(text));
      expect(JSON.stringify(clean)).toContain(WORD);
      for (const named of NAMES) {
        const isRight = real === (named ?? "utf-8") || real.endsWith("mark");
        const outcome = await read(bytesOf(text), named).catch((error: unknown) => error);
        if (isRight) expect(outcome, named).toEqual(clean);
        else if (real === "utf-8")
          expect(outcome, named).toMatchObject({
            remedy: "dropName",
            message: expect.stringContaining(`"${WORD}" into`),
          });
        else if ((named ?? "utf-8") === "utf-8") expect(outcome, named).toBeInstanceOf(Error);
      }
    },
  );
});

test("a refusal shows one word both ways", async () => {
  await expect(tableAsText(strToU8(`TSV ${WORD};Vale`), "latin1")).rejects.toThrow(
    'the file is UTF-8, and windows-1252 would turn "Grünau" into "GrÃ¼nau"',
  );
});

test("a statement in a named encoding shows its accented words, and any other shows none", async () => {
  const notesOf = async (file: Uint8Array, encoding?: string) => {
    const notes: string[] = [];
    await statementBody(file, encoding, (note) => notes.push(note));
    return notes;
  };
  const text = `Date;Description;Amount\n2027-03-01;${WORD};5,00\n`;
  expect(await notesOf(Buffer.from(text, "latin1"), "macintosh")).toEqual([
    expect.stringMatching(/: Gr¸nau\.$/),
  ]);
  expect(await notesOf(strToU8(text))).toEqual([]);
  expect(await notesOf(strToU8(`\uFEFF${text}`), "macintosh")).toEqual([]);
});

test("a file without accents is read under any name of a legacy encoding", async () => {
  expect(await tableAsText(strToU8("Hill;Vale"), "windows-1252")).toBe("Hill;Vale");
});

const latin1 = (text: string) => Buffer.from(text, "latin1");
test.each([
  ["another encoding", latin1("Köln"), undefined, "name"],
  ["a wrong name", latin1("Köln ÿ"), "shift_jis", "nameOther"],
  ["a mark and other rows", Buffer.concat([strToU8("\uFEFFa\n"), latin1("Köln")]), "windows-1252", undefined],
  ["rows in two encodings", Buffer.concat([strToU8("Grünau\n"), latin1("Köln")]), undefined, undefined],
  [
    "a wrong declaration",
    strToU8('<?xml version="1.0" encoding="ISO-8859-1"?><a>Köln</a>'),
    undefined,
    "nameUtf8",
  ],
])("the refusal of a file with %s advises nothing that was just tried", async (_, file, named, remedy) => {
  await expect(tableAsText(file, named)).rejects.toMatchObject({ name: expect.any(String), remedy });
});

test.each(["\r\n ", "\n\t"])("a calendar may be folded inside a letter with %j", async (fold) => {
  const bytes = Buffer.from(CALENDAR);
  const at = bytes.indexOf("ü") + 1;
  const folded = Buffer.concat([bytes.subarray(0, at), Buffer.from(fold), bytes.subarray(at)]);
  expect(await matches(folded)).toEqual(await matches(bytes));
  expect(await readRatingsTable(folded)).toBeUndefined();
});

test("ratings skip a code fence, a row of units and a row of totals", async () => {
  const file = strToU8("```csv\nteam,rating\n-,(points)\nHill,1600\nVale,1500\nTotal,3100\n```\n");
  expect(await readRatingsTable(file)).toEqual([
    { name: "Hill", points: 1600 },
    { name: "Vale", points: 1500 },
  ]);
});

test("a match without a time begins with its day, also where the clocks skip midnight", async () => {
  const listing = await readSourceFile("date,home,away\n2028-09-03,Hill,Vale", { zone: "America/Santiago" });
  expect(listing.matches[0]?.start?.at).toBe(Date.parse("2028-09-03T04:00Z"));
});
