// @module-tag long
import { expect, test } from "vitest";
import { readSourceFile } from "../src/index.ts";
import { rowsOf, workbook } from "./workbook.ts";

const HEADER = rowsOf([["home", "away"]]);
const rows = (count: number, cell: string) => HEADER + `<row>${cell}</row>`.repeat(count);

/** Its directory and its headers claim that each part has one byte. */
function understated(archive: Uint8Array): Uint8Array {
  const bytes = Buffer.from(archive);
  for (const [signature, offset] of [
    ["PK\x03\x04", 22],
    ["PK\x01\x02", 24],
  ] as const) {
    for (let at = bytes.indexOf(signature); at >= 0; at = bytes.indexOf(signature, at + 1))
      bytes.writeUInt32LE(1, at + offset);
  }
  return bytes;
}

test.each<[string, string, () => string | Uint8Array]>([
  ["CSV", "2 million cells", () => `home,away\n${`A${",".repeat(999)}B\n`.repeat(2001)}`],
  ["CSV", "100 000 characters", () => `home,away\nA,${"B".repeat(100_000)}`],
  // The open quote would be found first, if the rows were parsed before they are counted.
  ["CSV", "50 000 rows", () => `home,away\n${"A,B\n".repeat(50_000)}"A,B`],
  ["JSON", "64 levels", () => `{"fixtures":${"[".repeat(64)}${"]".repeat(64)}}`],
  ["JSON", "2 million names and values", () => `[{}${",1".repeat(2_000_000)}]`],
  ["JSON", "50 000 matches", () => `[{"matchID":1}${",1".repeat(50_000)}]`],
  ["a calendar", "64 levels", () => "BEGIN:VCALENDAR\n".repeat(65)],
  ["a calendar", "50 000 rows", () => `BEGIN:VCALENDAR\n${"BEGIN:VEVENT\nEND:VEVENT\n".repeat(50_001)}`],
  ["a calendar", "400 000 values", () => `BEGIN:VCALENDAR\nRDATE:${",".repeat(399_999)}`],
  ["a workbook", "2 million elements", () => workbook("<c/>".repeat(2_000_000))],
  ["a workbook", "64 levels", () => workbook("<a>".repeat(64))],
  ["a workbook", "2 million cells", () => workbook(rows(2001, '<c r="ALL1"><v>1</v></c>'))],
  ["a workbook that lies", "unpacks to more than 20 MB", () => understated(workbook(" ".repeat(21_000_000)))],
  [
    "a workbook that repeats one text",
    "unpacks to more than 20 MB",
    () =>
      workbook(rows(700, '<c t="s"><v>0</v></c>'), {
        "xl/sharedStrings.xml": `<si><t>${"a".repeat(32_000)}</t></si>`,
      }),
  ],
])("%s is refused with: %s", async (_, message, file) => {
  await expect(readSourceFile(file())).rejects.toThrow(message);
});

test("the lines of a calendar that no match needs do not count, and neither do their continuations", async () => {
  const unread = `DESCRIPTION:${",".repeat(300_000)}\n x${",".repeat(300_000)}`;
  const event = [
    "BEGIN:VEVENT",
    "SUMMARY:North v So\n uth",
    unread,
    "DTSTART:20270814T140000Z",
    "END:VEVENT",
  ];
  const { matches } = await readSourceFile(["BEGIN:VCALENDAR", ...event, "END:VCALENDAR"].join("\n"));
  expect(matches).toMatchObject([{ participants: ["North", "South"] }]);
});

test("brackets within a text of JSON are no levels", async () => {
  const { matches } = await readSourceFile(JSON.stringify([{ home: `"${"[".repeat(99)}`, away: "B" }]));
  expect(matches).toHaveLength(1);
});

test("empty rows and padding do not count, and rows keep the numbers that a spreadsheet shows", async () => {
  const file = `home,away,notes\nA,B,"one\ntwo"\n${",,\n\n".repeat(100_000)}C,D${",".repeat(16_000)}`;
  expect((await readSourceFile(file)).matches).toMatchObject([
    { place: "row 2", faults: [] },
    { place: "row 200003", participants: ["C", "D"], faults: [] },
  ]);
});

test.each([0, 1, 2])(
  "a long file loses and gains no line, wherever its line ends fall: %i",
  async (shift) => {
    const file = `home,away${" ".repeat(shift)}${"\r\r\n".repeat(30_000)}A,B`;
    expect((await readSourceFile(file)).matches[0]?.place).toBe("row 30001");
  },
);
