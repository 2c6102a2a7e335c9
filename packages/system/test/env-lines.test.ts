import { parseEnv } from "node:util";
import { expect, test } from "vitest";
import { envLine } from "../src/config/env-file.ts";
import { wrongLines } from "../src/config/env-lines.ts";

test.each([
  ["'St Mary's Kickers'", "after its closing quote"],
  ['"{"table":true}"', "after its closing quote"],
  ["'one' two", "after its closing quote"],
  ['"D:\\new book"', "would become a line break"],
  ["'open", "does not close it"],
  ["'open\nQUORUMBOOK_OTHER=x'", "does not close it"],
  ["pass#word", "has a #"],
  ["Kickers #1", "has a #"],
])("the value %s is refused with its line", (value, fault) => {
  const [wrong] = wrongLines(`# It's a comment\nA='two\nlines'\n\nB=${value}\n`);
  expect(wrong).toEqual({ number: 5, name: "B", fault: expect.stringContaining(fault) });
});

test.each([
  ["St Mary's Kickers", "St Mary's Kickers"],
  ['{"table":true} # the rules', '{"table":true}'],
  ["'D:\\new book'  # a folder", "D:\\new book"],
  [envLine("B", "St Mary's #1").slice(2), "St Mary's #1"],
  ["", ""],
])("the value %s is taken whole", (written, value) => {
  const text = `B=${written}\nexport C=1`;
  expect([...wrongLines(text)]).toEqual([]);
  expect(parseEnv(text)).toEqual({ B: value, C: "1" });
});
