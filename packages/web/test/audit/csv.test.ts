import { expect, test } from "vitest";
import { csv } from "../../src/audit/csv.ts";

test("cells with commas, quotes and line breaks are quoted (RFC 4180), after a mark for UTF-8", () => {
  expect(csv([["a", 'say "hi"', "1,2", "x\ny"]], "en")).toBe('\uFEFFa,"say ""hi""","1,2","x\ny"\r\n');
});

test.each(["=HYPERLINK(1)", "+1", "-1", "@a", " =1", "2-1", "1/3", "007", "12e3"])(
  "the text %s stays text in a spreadsheet",
  (text) => {
    expect(csv([[text]], "en")).toBe(`\uFEFF'${text}\r\n`);
  },
);

test("money is a number in the reader's language", () => {
  const rows = [["a;b", { money: -123_450 }, 7, undefined]];
  expect(csv(rows, "de")).toBe('\uFEFF"a;b";-1234,50;7;\r\n');
  expect(csv(rows, "en")).toBe('\uFEFF"a;b",-1234.50,7,\r\n');
});

test("nicknames that look like dates, shares or truth values stay text, and others get no apostrophe", () => {
  const retyped = [
    "May 4",
    "4-Mar",
    "1. Mai",
    "50%",
    "TRUE",
    "falsch",
    "$5",
    "5 €",
    "(5)",
    "4 pm",
    "1 1/2",
    "#N/A",
  ];
  const others = ["May", "Anna 2", "R2D2", "True Blue", "42", "2027-01-02T10:00:00Z"];
  expect(csv([retyped], "en")).toBe(`\uFEFF${retyped.map((name) => `'${name}`).join()}\r\n`);
  expect(csv([others], "en")).toBe(`\uFEFF${others.join()}\r\n`);
});
