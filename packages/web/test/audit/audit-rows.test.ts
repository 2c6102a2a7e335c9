import { expect, test } from "vitest";
import { amountCell, fieldsText } from "../../src/audit/audit-rows.ts";
import { csv } from "../../src/audit/csv.ts";
import { formatMoney } from "../../src/text/money.ts";
import { formatTimeExact } from "../../src/text/time.ts";

test("a self-exclusion shows its end as a time, and says which limits are not set", () => {
  const excludedUntil = "2027-07-01T08:07:01.380Z";
  expect(fieldsText({ limits: { stake: {}, excludedUntil } }, undefined)).toBe(
    `limits: stake no limit, excludedUntil ${formatTimeExact(excludedUntil)}`,
  );
});

test("an export has amounts and names as the page shows them, also inside the rules", () => {
  const game = { outcomes: [{ key: "opt1", label: "Leeds", odds: 2, cap: 0, staked: 0 }] };
  const fields = { house: 101_224_500, winner: "opt1", pricing: { marginMax: 200_000, commissionBp: 600 } };
  expect(fieldsText(fields, game)).toBe(
    `house: ${formatMoney(101_224_500)}; winner: Leeds; pricing: marginMax ${formatMoney(200_000)}, commissionBp 600`,
  );
  expect(csv([[amountCell(fields, "house"), amountCell(fields, "paid")]], "en")).toContain("1012245.00,\r\n");
});
