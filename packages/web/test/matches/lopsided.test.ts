import { expect, test } from "vitest";
import { isLopsided } from "../../src/matches/lopsided.ts";

const priced = (...all: (number | null)[]) => ({ outcomes: all.map((odds) => ({ odds })) });
const line = { type: "total", pricedBy: "model", status: "open", ...priced(10.5, null) } as const;

test.each([{}, { type: "handicap", ...priced(null, 9) }, { status: "suspended" }] as const)(
  "a model's line with one price is lopsided: %j",
  (change) => expect(isLopsided({ ...line, ...change })).toBe(true),
);

test.each([
  priced(7.5, 1.01),
  priced(null, null),
  { pricedBy: "hand" },
  { type: "bothScore" },
  { status: "settled" },
] as const)("any other line is not: %j", (change) => expect(isLopsided({ ...line, ...change })).toBe(false));
