// @module-tag feature
import { expect, it } from "vitest";
import { readAmount, readTime } from "../../src/operator/desk/typed-values.ts";

it("reads amounts by the currency's decimals", () => {
  expect([readAmount("12,5", 2), readAmount("12", 0), readAmount("1.234", 3)]).toEqual([1250, 12, 1234]);
  expect(() => readAmount("1.000", 2)).toThrow("at most 2 decimals");
});

it("does not guess a time zone", () => {
  expect(readTime("2027-08-14 16:00+02:00")).toBe("2027-08-14T16:00:00+02:00");
  expect(() => readTime("2027-08-14 16:00")).toThrow("with its zone");
});
