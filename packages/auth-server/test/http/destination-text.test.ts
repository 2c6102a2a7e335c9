// @module-tag feature
import { expect, test } from "vitest";
import { destinationFault, visibleText, wrongIbanIn } from "../../src/destinations/destination-text.ts";

const faultOf = (typed: string) => destinationFault(visibleText(typed));
const doubtOf = (typed: string) => wrongIbanIn(visibleText(typed));

test.each([
  "Ann Lee DE89370400440532013000",
  "de89 3704 0044 0532 0130 00 Ann Lee, BIC COBADEFFXXX",
  "IBAN: GB82-WEST-1234-5698-7654-32",
  "IBANDE89370400440532013000",
  "DE 89 3704 0044 0532 0130 00",
  "NO93\u00A08601\u00A01117\u200B947",
  "ES91 2100 0418 4502 0005 1332 Ana",
  "IT60 X054 2811 1010 0000 0123 456",
])("%s is taken, and a wrong, a missing or an extra digit is noticed", (text) => {
  expect(doubtOf(text)).toBeUndefined();
  for (const { index, 0: digit } of [...text.matchAll(/\d/g)].slice(2))
    for (const slip of [String((Number(digit) + 1) % 10), "", digit + digit]) {
      const typed = text.slice(0, index) + slip + text.slice(index + 1);
      expect(doubtOf(typed), typed).toBeDefined();
    }
});

test.each([
  "Ann Lee, account no 123456789012345",
  "Ann Lee, London SE10 9NF 20-00-00 12345678 0001",
  "de12345678901234567890@example.org",
  "Routing 021000021 at 12 Main Street 1234567890",
  "王芳 6222 0212 3456 7890",
  "Pix 7d9f0335-8dcc-4054-be19-123456789012",
  "de891335-8123-4054-8119-123456789012",
  "IT60X0542811101000000123456, P.IVA IT01234567890",
  "SI56 2633 0001 2039 086, sklic SI00 1234-567890",
  "IBAN DE89/3704/0044/0532/0130/00",
])("%s has no wrong IBAN", (text) => {
  expect([faultOf(text), doubtOf(text)]).toEqual([undefined, undefined]);
});

test.each([
  "Account no 61 1090 1014 0000 0712 1981 2874",
  "IBAN no 61 1090 1014 0000 0712 1981 2874",
  "Ann Lee DE89 3704 0044 0532 0130 01",
  "DF89 3704 0044 0532 0130 00",
  "DE89 3704 0044 0532",
  "de891335812340548119123456789012",
])("%s is accepted with a warning", (text) => {
  expect([faultOf(text), doubtOf(text)]).toEqual([undefined, "doubtful"]);
});

test.each([
  ["x", "too short"],
  ["\u3164\u2800", "empty"],
  ["DE89 37O4 0044 0532 0130 00", "IBAN"],
  ["GB8 WEST 1234 5698 7654 32", "IBAN"],
  ["IBAN DE89 3704", "IBAN"],
])("%j is refused", (text, fault) => {
  expect(faultOf(text)).toContain(fault);
});

test("invisible characters leave no blank", () => {
  expect(visibleText(" Ann\n\tann\uFEFF.lee@exam\u00ADple.org\u3164")).toBe("Ann ann.lee@example.org");
});
