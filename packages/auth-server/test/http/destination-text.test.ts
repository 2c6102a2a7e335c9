// @module-tag feature
import { expect, test } from "vitest";
import { destinationFault, visibleText } from "../../src/destinations/destination-text.ts";

const faultOf = (typed: string) => destinationFault(visibleText(typed));

test.each([
  "Ann Lee DE89370400440532013000",
  "de89 3704 0044 0532 0130 00 Ann Lee, BIC COBADEFFXXX",
  "IBAN: GB82-WEST-1234-5698-7654-32",
  "IBANDE89370400440532013000",
  "DE 89 3704 0044 0532 0130 00",
  "NO93\u00A08601\u00A01117\u200B947",
  "ES91 2100 0418 4502 0005 1332 Ana",
  "IT60 X054 2811 1010 0000 0123 456",
])("%s is taken, but not with a wrong, a missing or an extra digit", (text) => {
  expect(faultOf(text)).toBeUndefined();
  for (const { index, 0: digit } of [...text.matchAll(/\d/g)].slice(2))
    for (const slip of [String((Number(digit) + 1) % 10), "", digit + digit]) {
      const typed = text.slice(0, index) + slip + text.slice(index + 1);
      expect(faultOf(typed), typed).toContain("IBAN");
    }
});

test.each([
  "Ann Lee, account no 123456789012345",
  "Ann Lee, London SE10 9NF 20-00-00 12345678 0001",
  "de12345678901234567890@example.org",
  "Routing 021000021 at 12 Main Street 1234567890",
  "王芳 6222 0212 3456 7890",
])("%s has no IBAN", (text) => {
  expect(faultOf(text)).toBeUndefined();
});

test.each([
  ["x", "too short"],
  ["\u3164\u2800", "empty"],
  ["DF89 3704 0044 0532 0130 00", "IBAN"],
  ["DE89 37O4 0044 0532 0130 00", "IBAN"],
  ["DE89 3704 0044 0532", "IBAN"],
  ["GB8 WEST 1234 5698 7654 32", "IBAN"],
  ["IBAN DE89 3704", "IBAN"],
])("%j is refused", (text, fault) => {
  expect(faultOf(text)).toContain(fault);
});

test("invisible characters leave no blank", () => {
  expect(visibleText(" Ann\n\tann\uFEFF.lee@exam\u00ADple.org\u3164")).toBe("Ann ann.lee@example.org");
});
