import { describe, expect, test } from "vitest";
import { cleanText, readDecimal, readTable, readWhole, writeTable } from "../src/index.ts";

const COLUMNS = { required: ["home", "startsAt"], optional: ["line"] } as const;
const CLEAN = "home,startsAt,line\n1. FC Köln,today,\nAtlético,tomorrow,2\n";
const cellsOf = async (file: string | Uint8Array) =>
  (await readTable(file, COLUMNS)).rows.map(({ cells }) => cells);

describe("reading a table", () => {
  test.each<[string, string | Uint8Array]>([
    ["commas", CLEAN],
    ["semicolons", CLEAN.replaceAll(",", ";")],
    ["tabs", CLEAN.replaceAll(",", "\t")],
    ["a byte-order mark", Buffer.from(`\uFEFF${CLEAN}`)],
    ["UTF-16", Buffer.from(`\uFEFF${CLEAN}`, "utf16le")],
    ["big-endian UTF-16", Buffer.from(`\uFEFF${CLEAN}`, "utf16le").swap16()],
    ["CRLF", CLEAN.replaceAll("\n", "\r\n")],
    ["CR", CLEAN.replaceAll("\n", "\r")],
    ["decomposed accents", CLEAN.normalize("NFD")],
    ["quotes and blanks", CLEAN.replaceAll(/[^,\n]+/g, ' "$&" ')],
    ["titles", `sep=,\nMatches; home, and "away\n\n${CLEAN}`],
    ["empty rows", CLEAN.replaceAll("\n", "\n\n,,\n")],
    ["empty columns", CLEAN.replaceAll(/.+/g, ",$&,,")],
    ["a repeated header", CLEAN.replace("Atl", "home,startsAt,line\nAtl")],
    ["another order and spelling", "LINE\tStarts at\tHome\n\ttoday\t1. FC Köln\n2\ttomorrow\tAtlético"],
  ])("gives the same rows with %s", async (_, file) => {
    expect(await cellsOf(file)).toEqual([
      { home: "1. FC Köln", startsAt: "today", line: "" },
      { home: "Atlético", startsAt: "tomorrow", line: "2" },
    ]);
  });

  test("keeps letters and quoted lines whole in a long file", async () => {
    const cells = await cellsOf(`home,startsAt\n${'"浦和\n""Köln""",on\n'.repeat(600)}`);
    expect(cells).toEqual(
      Array.from({ length: 600 }, () => ({ home: '浦和 "Köln"', startsAt: "on", line: "" })),
    );
  });

  test("numbers rows as a spreadsheet does", async () => {
    const { rows } = await readTable('Title\nhome,startsAt\n"two\nlines",a\n\nb,c', COLUMNS);
    expect(rows.map(({ row }) => row)).toEqual([3, 5]);
  });

  test.each<[string, string | Uint8Array]>([
    ["the file is empty", " \n"],
    ["a header but no rows", "home,startsAt\n"],
    ["has no header", "a,b\n"],
    ["line 2 is not UTF-8", Buffer.from(CLEAN, "latin1")],
    ["not plain text", Buffer.from("home", "utf16le")],
    ["workbook", Buffer.from("PK\x03\x04")],
    ["row 1, column startsAt: the header lacks", "home,line\na,b"],
    ["row 1, column lien: unknown column", CLEAN.replace("line", "lien")],
    ["row 1, column home: the header names this column twice", CLEAN.replace("line", "Home")],
    ['row 3: "5" is in a column without a name', CLEAN.replace("2", "2,5")],
    ["row 2: a quoted cell", CLEAN.replace("1. FC", '"1." FC').repeat(20)],
    ["row 3: a quoted cell", CLEAN.replace("Atl", '"Atl')],
  ])("refuses with: %s", async (message, file) => {
    await expect(cellsOf(file)).rejects.toThrow(message);
  });
});

test("names that look the same become the same", () => {
  expect(cleanText(" 1.\u00A0FC  Ko\u0308ln\u200E\n")).toBe("1. FC Köln");
});

test("a decimal comma counts unless commas separate the cells", () => {
  const typed = ["1,95", "1.95", "−0,25", "+1.5", "-0", "２"];
  expect(typed.map((text) => readDecimal(text, ";"))).toEqual([1.95, 1.95, -0.25, 1.5, 0, 2]);
  for (const text of ["1,95", "", "1e3", "0x10", "5/2", "2²"]) expect(readDecimal(text, ",")).toBeUndefined();
});

test("a whole number that has two readings is refused", () => {
  expect(["50 000", "50'000", "50000,00", "1,000,000"].map(readWhole)).toEqual([50_000, 50_000, 50_000, 1e6]);
  for (const text of ["50.000", "50,000", "1.5", "5 0", ""]) expect(readWhole(text)).toBeUndefined();
});

test("a written table has the numbers of its language, and text stays text", () => {
  const rows = [["=1+1", "Köln; A, B", 7, { units: -5, decimals: 2 }]];
  expect(writeTable(rows, "en")).toBe(`\uFEFF'=1+1,"Köln; A, B",7,-0.05\r\n`);
  expect(writeTable(rows, "de")).toBe(`\uFEFF'=1+1;"Köln; A, B";7;-0,05\r\n`);
  expect(writeTable([["007", "2027/1", "2027-08-14", "12"]], "en")).toBe(
    "\uFEFF'007,'2027/1,2027-08-14,12\r\n",
  );
});
