// What follows from the way in which money enters a book.

import { expect, test } from "vitest";
import { lackingRules } from "../../src/all-features/recommended-rules.ts";
import { deskWith, reason } from "../contract/desk.ts";

test.each([
  [6, ["none", "self"], false],
  [6, ["cashier"], true],
  [6, ["cashier", "none"], true],
  [5, ["cashier", "none"], false],
])("a book of version %i whose payments were %j knows of a cashier: %s", (version, ways, knows) => {
  const desk = deskWith(undefined, { version });
  for (const payments of ways) desk.accept("setRules", { payments, reason });
  expect(desk.book.hadCashier()).toBe(knows);
});

test("an older book knows of its former cashier by a payment", () => {
  const desk = deskWith(undefined, { version: 5, rules: { payments: "cashier" } });
  desk.accept("openAccount", { actor: "ann" });
  desk.accept("enterPayment", { userId: "ann", kind: "deposit", amount: 100, reference: "in" });
  desk.accept("setRules", { payments: "none", reason });
  expect(desk.book.hadCashier()).toBe(true);
});

const lacking = (rules: object) => lackingRules({ payments: "cashier", ...rules });
const namesOf = (rules: object) => lacking(rules).map(({ name }) => name);

test("a club is offered only the rules about odds, and a book whose customers credit themselves only their check", () => {
  expect(["none", "self"].map((payments) => namesOf({ payments }))).toEqual([
    ["refuseImplausibleOdds", "oddsLadder"],
    ["refuseImplausibleOdds"],
  ]);
});

test.each([
  ["risk", {}, true],
  ["risk", { risk: { matchMax: 1 } }, false],
  ["confirmResults", { confirmResults: "oneSource" }, true],
  ["confirmLoosening", { confirmLoosening: true }, true],
] as const)("an operator is offered %s under %j: %s", (name, rules, isOffered) => {
  expect(namesOf(rules).includes(name)).toBe(isOffered);
});

test.each([
  [false, { reviewProfit: {} }],
  [true, { reviewProfit: {}, reviewGains: false }],
])("with reviewGains: %s, the review of profits is offered as %j", (reviewGains, change) => {
  expect(lacking({ reviewGains }).find(({ name }) => name === "reviewProfit")?.rules).toEqual(change);
});

test("the audit log has the figures of the rules that have several", () => {
  const desk = deskWith();
  const { rules } = desk.accept("setRules", {
    payments: "none",
    multiples: {},
    allowance: { amount: 100, everyDays: 7 },
    points: {},
    reason,
  });
  const { before, after } = desk.book.audit().items[0]!;
  expect(before).not.toHaveProperty("reviewProfit");
  for (const name of ["multiples", "allowance", "points"] as const)
    expect(after?.[name]).toBe(JSON.stringify(rules[name]));
});
