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
