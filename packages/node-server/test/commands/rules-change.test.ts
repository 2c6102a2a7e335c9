import { describe, expect, it } from "vitest";
import { readRules } from "../../src/features/house/rules-change.ts";

describe("QUORUMBOOK_RULES", () => {
  it("names only what differs from the defaults", () => {
    expect(readRules("RULES", "")).toEqual({});
    expect(readRules("RULES", '{"currency":{"code":"JPY","exponent":0},"welcome":{"amount":5}}')).toEqual({
      currency: { code: "JPY", exponent: 0 },
      welcome: { amount: 5, stakeFirst: true },
    });
  });

  it.each([
    ["{currency}", /must be JSON/],
    ['{"gift":1}', /gift is not a known field/],
    ['{"currency":{"code":"EUR","exponent":5}}', /exponent/],
    ['{"pricing":{"tick":3}}', /tick/],
  ])("refuses %s", (json, message) => {
    expect(() => readRules("RULES", json)).toThrow(message);
  });
});
