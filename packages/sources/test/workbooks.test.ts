import { expect, test } from "vitest";
import { readSourceFile } from "../src/index.ts";
import { rowsOf, workbook } from "./workbook.ts";

const HEADER = ["home", "away", "start"];
const DAY = rowsOf([HEADER, ["North", "South", { date: 46_613.625 }]]);
const MATCH = {
  participants: ["North", "South"],
  start: { at: Date.parse("2027-08-14T15:00Z") },
  faults: [],
};
const read = (file: Uint8Array) => readSourceFile(file, { zone: "UTC" });

test.each([
  ["1", 1462],
  ["true", 1462],
  ["0", 0],
  ["false", 0],
])("date1904=%s counts days from its own zero", async (word, days) => {
  const file = workbook([HEADER, ["North", "South", { date: 46_613.625 - days }]], {}, `date1904="${word}"`);
  expect((await read(file)).matches).toMatchObject([MATCH]);
});

test.each([
  ["XFD1048576", "Cells beyond column 1000 are not read: 1."],
  ["Z1048576", "Rows with nothing below the header's columns are not read: 1048576."],
])("a stray cell at %s is named, and changes nothing", async (place, note) => {
  const { matches, notes } = await read(
    workbook(`${DAY}<row r="1048576"><c r="${place}"><v>1</v></c></row>`),
  );
  expect(matches).toMatchObject([MATCH]);
  expect(notes).toContain(note);
});

test("shared and rich text, formulas, prefixes and formats of its own are read", async () => {
  const cells = [
    '<x:c t="s"><x:v>1</x:v></x:c><x:c t="str"><x:f>A9</x:f><x:v>Hill &amp; Vale</x:v></x:c>',
    '<x:c s="1"><x:v>46613.625</x:v></x:c><x:c s="2"><x:v>1.95</x:v></x:c><x:c t="e"><x:v>#N/A</x:v></x:c><x:c><x:v>4</x:v></x:c>',
  ];
  const file = workbook(`${rowsOf([[...HEADER, 1, "X", 2]])}<x:row>${cells.join("")}</x:row>`, {
    "xl/sharedStrings.xml":
      "<sst><si><t/></si><si><r><t>No</t></r><r><t>rth_x000D_</t></r><rPh><t>hint</t></rPh></si></sst>",
    "xl/styles.xml": `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="dd/mm hh:mm"/><numFmt numFmtId="165" formatCode="[Red]0.00 &quot;odds&quot;"/></numFmts><cellXfs><xf/><xf numFmtId="164"/><xf numFmtId="165"/></cellXfs></styleSheet>`,
  });
  expect((await read(file)).matches).toMatchObject([
    {
      ...MATCH,
      place: "row 2",
      participants: ["North", "Hill & Vale"],
      markets: [{ odds: [1.95, null, 4] }],
    },
  ]);
});

test("a visible sheet comes before a hidden one, which is named", async () => {
  const { matches, notes } = await read(
    workbook(DAY, {
      "xl/workbook.xml":
        '<workbook><sheets><sheet name="Old" state="hidden" r:id="c"/><sheet name="Day" r:id="a"/></sheets></workbook>',
      "xl/other.xml": `<worksheet>${DAY.replace("North", "East")}</worksheet>`,
    }),
  );
  expect([matches, notes[0]]).toMatchObject([[MATCH], "Only the sheet Day is read, and not Old."]);
});

test("a workbook whose sheet is cut off is refused", async () => {
  const file = workbook("", { "xl/worksheets/sheet1.xml": `<worksheet><sheetData>${DAY}` });
  await expect(read(file)).rejects.toThrow("damaged");
});
