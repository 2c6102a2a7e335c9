// @module-tag feature
import { minorUnits, SYSTEM } from "@quorumbook/betting-core";
import { lackingRules, withKindDefaults } from "@quorumbook/betting-core/internal";
import { describe, expect, it } from "vitest";
import { cashierBook } from "../support/cashier-book.ts";

const CLUB = { payments: "none", allowance: { amount: minorUnits(100), everyDays: 7 } } as const;
const TO_CASHIER = { payments: "cashier", bankroll: 5_000_000 };

describe.each([9, 10])("at version %i", (version) => {
  it.each([
    ["credited herself", {}, { type: "deposit", actor: "ann", amount: 5_000 }],
    ["had an allowance", CLUB, { type: "openAccount", actor: "ann" }],
  ])(
    "a book in which somebody has %s gets no cashier, even after an entered payment",
    async (_, rules, command) => {
      const entered = {
        type: "enterPayment",
        actor: SYSTEM,
        userId: "ann",
        kind: "deposit",
        amount: 1,
        reference: "in",
      };
      const book = await cashierBook({ version, rules, past: [command, entered] });
      expect((await book.setRules(TO_CASHIER)).text).toMatch(/play money would be paid out.*quorumbook init/);
      expect(book.services.machine.book.rules().payments).not.toBe("cashier");
    },
  );

  it("a book that has had a cashier gets it back, but neither self nor an allowance", async () => {
    const book = await cashierBook({ version, rules: { payments: "cashier" } });
    await book.deposit("ann", 300);
    expect((await book.setRules({ payments: "none" })).status).toBe(200);
    for (const change of [{ payments: "self" }, CLUB])
      expect((await book.setRules(change)).text).toContain("has had a cashier");
    expect((await book.setRules({ payments: "cashier" })).status).toBe(200);
  });

  it("the older rules about gains can stay on or go off, but not come on", async () => {
    const book = await cashierBook({ version, rules: { reviewGains: true } });
    const changes = [
      { reviewGains: true },
      { holdSaleGains: true },
      { reviewGains: false },
      { reviewGains: true },
    ];
    const answers = await Array.fromAsync(changes, (change) => book.setRules(change));
    expect(answers.map(({ status }) => status)).toEqual([200, 400, 200, 400]);
  });

  it.each([
    ["cashier", 400],
    ["self", 200],
  ] as const)("with payments %s, a sure win gets %i on every route", async (payments, status) => {
    const { node } = await cashierBook({ version, rules: { payments, refuseImplausibleOdds: true } });
    const [odds, as] = [[2.01, 2], "admin"];
    const opened = await node.post(
      "/api/games",
      { question: "Rain?", outcomes: ["Yes", "No"], odds },
      { as },
    );
    expect(opened.status).toBe(status === 200 ? 201 : status);
    const gameId = await node.openGame(["Yes", "No"], { odds: [2, 2] });
    expect((await node.call("PUT", `/api/games/${gameId}/prices`, { as, body: { odds } })).status).toBe(
      status,
    );
    const listed = await node.call("PUT", "/api/prices", { as, body: { prices: [{ gameId, odds }] } });
    const markets = [{ type: "total", line: 2.5, pricing: { odds } }];
    const fixture = {
      ref: "a",
      competition: "Cup",
      participants: ["A", "B"],
      startsAt: "2026-11-23T12:00:00Z",
      markets,
    };
    const imported = await node.post("/api/fixtures", { fixtures: [fixture] }, { as });
    for (const { text } of [listed, imported])
      expect(text.includes("a sure win for"), text).toBe(status === 400);
  });
});

it("an unused book's first cashier needs a bankroll, and brings the defaults that nobody has turned off", async () => {
  const book = await cashierBook({ rules: { linkAccounts: false } });
  expect((await book.setRules({ payments: "cashier" })).text).toContain("is required for a first cashier");
  const request = {
    as: "admin",
    key: "first-cashier",
    body: { ...TO_CASHIER, risk: null, reason: "Real money" },
  };
  for (let attempt = 1; attempt <= 2; attempt++)
    expect((await book.node.call("PUT", "/api/admin/rules", request)).status).toBe(200);
  const { book: state } = book.services.machine;
  expect(lackingRules(state.rules()).map(({ name }) => name)).toEqual(["risk", "linkAccounts"]);
  expect(state.rules().welcome.amount).toBe(0);
  expect(state.totals()).toMatchObject({
    openingBankroll: 5_000_000,
    house: 5_000_000 - state.totals().balances,
  });
  expect((await book.setRules(TO_CASHIER)).text).toContain("only with a book's first cashier");
});

it.each([
  ["EUR", 2, 50_000],
  ["JPY", 0, 50_000],
  ["HUF", 2, 50_000_000],
  ["KWD", 3, 500_000],
])(
  "in %s with %i decimals, a person's profit is reviewed from %i minor units",
  (code, exponent, personMax) => {
    const named = {
      payments: "cashier",
      currency: { code, exponent },
      reviewProfit: { weekMax: 7 },
    } as const;
    expect(withKindDefaults(named).reviewProfit).toEqual({ personMax, weekMax: 7 });
  },
);

it("an admin who may be alone is told how to get a second one, or to do without", async () => {
  const book = await cashierBook({ rules: { payments: "cashier" }, secondPerson: ["bankroll"] });
  expect((await book.setRules({ risk: null })).body["detail"]).toMatch(
    /create-admin NAME.*--second-admin none/,
  );
});
