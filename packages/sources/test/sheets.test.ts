import { strToU8, zipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { type FileOptions, readSourceFile } from "../src/index.ts";
import { readOdds } from "../src/text/odds.ts";
import { madeRef, nameKey, refOfId } from "../src/text/names.ts";
import { workbook } from "./workbook.ts";
import { statementBody } from "./statement-files.ts";

const LONDON = { zone: "Europe/London" };
const CLEAN =
  "date,time,home,away,1,X,2\n2027-08-14,15:00,1. FC Köln,South,1.95,3.6,4.1\n2027-12-26,12:30,East,West,2.5,3.3,2.75\n";
const read = async (file: string | Uint8Array, options: FileOptions = LONDON) =>
  (await readSourceFile(file, options)).matches;
const essence = async (file: string | Uint8Array) =>
  (await read(file)).map(({ participants, start, markets, faults }) => [
    participants,
    start?.at,
    markets?.[0]?.odds,
    faults,
  ]);

describe("a sheet gives the same matches", () => {
  test.each<[string, string | Uint8Array]>([
    ["when it is clean", CLEAN],
    ["with semicolons and decimal commas", CLEAN.replaceAll(",", ";").replaceAll(/(?<=\d)\.(?=\d)/g, ",")],
    ["with tabs, in UTF-16", Buffer.from(`\uFEFF${CLEAN.replaceAll(",", "\t")}`, "utf16le")],
    ["with a byte-order mark and CRLF", Buffer.from(`\uFEFF${CLEAN.replaceAll("\n", "\r\n")}`)],
    ["with quotes and blanks", CLEAN.replaceAll(/[^,\n]+/g, ' "$&" ')],
    ["with titles and empty rows", `sep=,\nSaturday\n\n${CLEAN.replaceAll("\n", "\n\n,,,\n")}`],
    ["with an extra column", CLEAN.replaceAll(/.+/g, "Notes,$&")],
    [
      "with a column of row numbers",
      CLEAN.replaceAll(/.+/g, (line) => `${line.startsWith("date") ? "" : 7},${line}`),
    ],
    ["in a code fence", `\`\`\`csv\n${CLEAN}\`\`\`\n`],
    ["with a row of totals", `${CLEAN}Total,,,,4.45,6.9,6.85\n`],
    ["with a row of units", CLEAN.replace("\n", "\n,(local),,,-,-,-\n")],
    ["with exponents", CLEAN.replace("1.95", "1.95E+00").replace("2.75", "2.75e+0")],
    [
      "with dates as serial numbers",
      CLEAN.replace("2027-08-14,15:00", "46613,0.625").replace("2027-12-26,12:30", "46747.52083,"),
    ],
    ["with decomposed accents", CLEAN.normalize("NFD")],
    [
      "under other titles",
      CLEAN.replace(/.+/, "Match date,Kick-off,HOME TEAM,away_team,Home odds,Draw odds,Away odds"),
    ],
    ["with the day first", CLEAN.replace("2027-08-14", "14/08/2027").replace("2027-12-26", "26.12.27")],
    [
      "with the month first",
      CLEAN.replace("2027-08-14,15:00", "8/14/2027,3:00 PM").replace("2027-12-26", "12/26/2027"),
    ],
    [
      "with names of months",
      CLEAN.replace("2027-08-14", "Sat 14 Aug 2027").replace("2027-12-26", '"December 26th, 2027"'),
    ],
    ["with zones of its own", CLEAN.replace("15:00", "16:00+0200").replace("12:30", "06:30 UTC-6")],
    [
      "with fractions and American odds",
      CLEAN.replace("1.95,3.6,4.1", "19/20,13/5,31/10").replace("2.5,3.3,2.75", "+150,+230,+175"),
    ],
    [
      "as a workbook",
      workbook([
        ["Saturday"],
        ["Date", "Time", "Home", "Away", 1, "X", 2],
        [{ date: 46_613 }, { date: 0.625 }, "1. FC Köln", "South", 1.95, 3.6, 4.1],
        [{ date: 46_747.520_833_333_33 }, "", "East", "West", 2.5, 3.3, 2.75],
      ]),
    ],
  ])("%s", async (_, file) => {
    const close = (...odds: number[]) => odds.map((price) => expect.closeTo(price, 9));
    expect(await essence(file)).toEqual([
      [["1. FC Köln", "South"], Date.parse("2027-08-14T14:00Z"), close(1.95, 3.6, 4.1), []],
      [["East", "West"], Date.parse("2027-12-26T12:30Z"), close(2.5, 3.3, 2.75), []],
    ]);
  });
});

test("a sheet says once which columns it does not read, and in which zone its times are", async () => {
  expect((await readSourceFile(CLEAN.replaceAll(/.+/g, "$&,Notes,Referee"), LONDON)).notes).toEqual([
    "Times without a zone are read as Europe/London.",
    "These columns are not read: Notes, Referee.",
  ]);
});

test("a sheet names the rows that it passes over, and gives a competition one spelling", async () => {
  const rows = ["CUP,A,B", "Cup,C,D", "Cup,Total,E"].map((row) => `${row},2027-08-14 15:00Z`);
  const { notes, matches } = await readSourceFile(["league,home,away,date", ...rows, "Total,3"].join("\n"));
  expect(notes).toEqual(["Rows of totals or units are not read: 5."]);
  expect(matches.map(({ competition }) => competition)).toEqual(["Cup", "Cup", "Cup"]);
});

test("neither a zone nor the order of day and month is guessed", async () => {
  expect((await readSourceFile(CLEAN)).question?.needs).toBe("zone");
  const open = "date,home,away\n01/02/2027 15:00,A,B\n03/03/2027 15:00,B,A";
  expect((await readSourceFile(open, LONDON)).question?.needs).toBe("dateOrder");
  expect((await read(open, { ...LONDON, dateOrder: "mdy" }))[0]?.start?.day).toBe("2027-01-02");
  const settled = await readSourceFile(`${open}\n13/03/2027 15:00,C,D`, LONDON);
  expect([settled.question, settled.matches[0]?.start?.day]).toEqual([undefined, "2027-02-01"]);
});

test.each([
  ["2027-02-30,15:00,A,B,2,3,4", "row 2, column date", "must be a date and time"],
  ["2027-03-28,01:30,A,B,2,3,4", "row 2, column date", "the clocks skip that hour"],
  ["2027-08-14,15:00 IST,A,B,2,3,4", "row 2, column date", "not a known time zone"],
  ["2027-08-14,15:00,A,,2,3,4", "row 2, column away", "a value is required"],
  ["2027-08-14,15:00,A,B,about 2,3,4", "row 2, column 1", "must be odds"],
  ["2027-08-14,15:00,A,B,1,95,3,4", "row 2", "in a column without a name"],
])("the row %s is refused, and stops no other", async (row, place, text) => {
  const [bad, ...good] = await read(CLEAN.replace("\n", `\n${row}\n`));
  expect(bad?.faults).toMatchObject([{ place, text: expect.stringContaining(text) }]);
  expect(good.map(({ faults }) => faults)).toEqual([[], []]);
});

test("reads every kind of result, and none for a match that is not over", async () => {
  const file =
    "Ref;Score;Half time;Order;State\na;2 – 1;0:0\nb;;1-0\nc;;;3, 1 = 2\nd;;;;Postponed\ne;;;;\nf;1-0;;;live\ng;;;;cancelled\nh;0-0;;;FT";
  expect((await read(file)).map(({ result }) => result)).toEqual([
    { state: "final", score: [2, 1], halfTime: [0, 0] },
    { state: "halfTime", halfTime: [1, 0] },
    { state: "final", order: [["3"], ["1", "2"]] },
    { state: "postponed" },
    undefined,
    undefined,
    { state: "abandoned" },
    { state: "final", score: [0, 0] },
  ]);
});

test.each([
  ["ref,score\na,01-02", '"01-02" must be a score'],
  ["ref,score\na,2-1 aet", "must be a score of regular time"],
  ["ref,home_goals,away_goals\na,1,", "only the other side has goals"],
  ["ref,score\na,1-0\na,0-1", '"0-1" differs from row 2'],
])("refuses the result in %j", async (file, text) => {
  expect(await read(file)).toMatchObject([
    { result: undefined, faults: [{ text: expect.stringContaining(text) }] },
  ]);
});

test.each<[string, string | Uint8Array]>([
  ["the file is empty", " \n"],
  ["a header but no rows", "home,away,date\n"],
  ["columns (winner_name, loser_name) are not understood", "winner_name,loser_name\nA,B"],
  ["JSON with the fields jsonrpc, result. Quorumbook reads", '{"jsonrpc": "2.0", "result": []}'],
  ["a service's error: API key is missing", '{"message": "API key is missing"}'],
  ["a web page", "<!doctype html><p>Not found"],
  ["not valid JSON", '{"matches": ['],
  // Köln in Windows-1252, Спартак in Windows-1251, Wisła in Windows-1250, Köln from an old Mac, and UTF-8 mixed with Windows-1252.
  ...["Köln", "\xD1\xEF\xE0\xF0\xF2\xE0\xEA", "Wis\xB3a", "K\x9Aln", "M\xC3\xA0laga \xF6"].map(
    (name): [string, Uint8Array] => [
      "line 2 is not UTF-8",
      Buffer.from(CLEAN.replace("Köln", name), "latin1"),
    ],
  ),
  ["row 2: a quoted cell", CLEAN.replace("1. FC", '"1. FC')],
  ["a zip archive, but not an .xlsx workbook", zipSync({ "a.csv": strToU8(CLEAN) })],
  ["the workbook is damaged", workbook([["home", "away"]]).slice(0, 200)],
  ["the file has more than 20 MB", new Uint8Array(21_000_000)],
  ["more than 50 000 rows", `home,away\n${"A,B\n".repeat(50_100)}`],
])("refuses a file with: %s", async (message, file) => {
  await expect(read(file)).rejects.toThrow(message);
});

test("the preview shows a word of a sheet whose encoding a person has named", async () => {
  const file = Buffer.from(CLEAN.replace("South", "King\x92s Lynn"), "latin1");
  const { notes, matches } = await readSourceFile(file, { ...LONDON, encoding: "windows-1252" });
  expect(notes[0]).toContain("is misspelt, name another encoding: Köln, King’s.");
  expect(matches[0]?.participants[1]).toBe("King’s Lynn");
});

test("a byte-order mark counts more than a named encoding, and an unknown name is refused", async () => {
  const { matches } = await readSourceFile(Buffer.from(`\uFEFF${CLEAN}`), {
    ...LONDON,
    encoding: "windows-1250",
  });
  expect(matches[0]?.participants[0]).toBe("1. FC Köln");
  await expect(readSourceFile(Buffer.from(CLEAN), { encoding: "ansi" })).rejects.toThrow(
    "is not an encoding",
  );
});

test("odds may be decimal, fractional or American", () => {
  expect(["2.5", "3/2", "+150", "evens", "-200", "-"].map((text) => readOdds(text))).toEqual([
    2.5,
    2.5,
    2.5,
    2,
    1.5,
    null,
  ]);
  for (const text of ["+2.5", "-50", "1/0", "2.5.1", "n/a"]) expect(readOdds(text)).toBeUndefined();
});

test("refs fit the book, stay the same from release to release, and tell matches apart", () => {
  expect(madeRef("1. Liga", ["Atlético FC", "Nott'm & Co"], "2027-08-14")).toBe(
    "1-liga/atletico/nottm-co/2027-08-14",
  );
  expect(refOfId("a")).toBe("a");
  expect(refOfId("")).toBe("id-cbf29ce484222325");
  const refs = [
    ["浦和", "鹿島"],
    ["鹿島", "浦和"],
    ["A".repeat(80), "B"],
    ["A".repeat(80), "C"],
  ].map((sides) => madeRef("J1", sides, "2027-08-14"));
  expect(new Set(refs).size).toBe(4);
  for (const ref of refs) expect(ref).toMatch(/^[\w.~:/-]{1,64}$/);
  expect(nameKey("Brighton & Hove Albion FC")).toBe(nameKey("brighton and hove albion"));
});

test("a zipped table is refused with the advice to unpack it, and none about fixtures", async () => {
  await expect(statementBody(zipSync({ "statement.csv": strToU8("id,amount") }))).rejects.toThrow(
    /^this is a zip archive.* Unpack it[^.]*$/,
  );
});

test.each(["1.00;X;2.00", "1,0;X;2,0"])(
  "the titles %s, as a spreadsheet formats them, keep their odds",
  async (titles) => {
    const { matches } = await readSourceFile(`Home;Away;${titles}\nHill;Vale;1,95;3,6;4,1`);
    expect(matches[0]?.markets).toMatchObject([{ type: "1x2", odds: [1.95, 3.6, 4.1] }]);
  },
);
