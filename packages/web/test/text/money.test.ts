import { assert, constantFrom, integer, property } from "fast-check";
import { afterEach, describe, expect, test } from "vitest";
import { currency, editableMoney, formatMoney, parseMoney } from "../../src/text/money.ts";

const locale = "en-GB";
const none = currency.value;
afterEach(() => {
  currency.value = none;
});

describe("money as text", () => {
  test("is exact to the minor unit up to the largest safe integer", () => {
    expect(formatMoney(Number.MAX_SAFE_INTEGER, { locale })).toBe("90,071,992,547,409.91");
    expect(formatMoney(1, { locale })).toBe("0.01");
    expect(formatMoney(100_000_000_001, { locale })).toBe("1,000,000,000.01");
  });

  test("shows a debt as negative, and optionally a gain with a sign", () => {
    expect(formatMoney(-5, { locale })).toBe("-0.05");
    expect(formatMoney(1250, { locale, sign: true })).toBe("+12.50");
    expect(formatMoney(0, { locale, sign: true })).toBe("0.00");
  });

  test("follows the reader's locale", () => {
    expect(formatMoney(123_456_789, { locale: "de-DE" })).toBe("1.234.567,89");
  });
});

describe("an amount as typed", () => {
  test("takes a point or a comma, and up to two decimals", () => {
    expect(parseMoney("12.5")).toBe(1250);
    expect(parseMoney(" 12,50 ")).toBe(1250);
    expect(parseMoney("7")).toBe(700);
    expect(parseMoney(".05")).toBe(5);
  });

  test.each([
    "",
    " ",
    ".",
    "0",
    "0.00",
    "1.234",
    "1,00.00",
    "0,500",
    "1,000,5",
    "5k",
    "-1",
    "1e3",
    "0x10",
    "abc",
    "1 2",
    "NaN",
    "∞",
  ])("is never guessed: %o is refused", (text) => {
    expect(parseMoney(text, locale)).toBeNull();
  });

  test("ends at the largest amount that the book takes", () => {
    expect(parseMoney("1000000000.00")).toBe(100_000_000_000);
    expect(parseMoney("1000000000.01")).toBeNull();
  });

  test.each([
    ["£5", "en-GB", 500],
    ["+5", "en-GB", 500],
    ["5,- €", "de", 500],
    ["1,000", "en-GB", 100_000],
    ["1,000", "de", null],
    ["1.000", "de", 100_000],
    ["1.000,50", "en-GB", 100_050],
    ["1 000,50", "en-GB", 100_050],
    ["１２．５", "ja", 1_250],
    ["٥٫٥\u200f", "ar-EG", 550],
  ])("%j in %s is %s", (text, reader, amount) => {
    expect(parseMoney(text, reader)).toBe(amount);
  });

  test("may name the book's currency, and no other", () => {
    currency.value = { code: "EUR", exponent: 2 };
    expect(["5 eur", "€5", "£5", "5 USD"].map((text) => parseMoney(text, locale))).toEqual([
      500,
      500,
      null,
      null,
    ]);
  });
});

describe.each([
  ["XXX", 2, "12.34"],
  ["JPY", 0, "JP¥1,234"],
  ["EUR", 2, "€12.34"],
  ["KWD", 3, "KWD\u00a01.234"],
  ["CLF", 4, "CLF\u00a00.1234"],
])("in %s with %i decimals", (code, exponent, shown) => {
  test(`1234 minor units are ${shown}`, () => {
    currency.value = { code, exponent };
    expect(formatMoney(1234, { locale })).toBe(shown);
  });

  test("every amount that the page shows can be pasted back", async () => {
    currency.value = { code, exponent };
    const readers = constantFrom(
      "en-GB",
      "en-IN",
      "de",
      "de-CH",
      "de-AT",
      "fr",
      "es",
      "it",
      "ar-EG",
      "fa",
      "ja",
    );
    await assert(
      property(
        integer({ min: 1, max: 100_000_000_000 }),
        integer({ min: 0, max: 10 }),
        readers,
        (large, cut, reader) => {
          const amount = Math.ceil(large / 10 ** cut);
          expect(parseMoney(editableMoney(amount, reader), reader)).toBe(amount);
          expect(parseMoney(formatMoney(amount, { locale: reader }), reader)).toBe(amount);
        },
      ),
    );
  });
});
