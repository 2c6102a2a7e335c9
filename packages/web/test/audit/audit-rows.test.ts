import { expect, test } from "vitest";
import { amountCell, fieldsText } from "../../src/audit/audit-rows.ts";
import { csv } from "../../src/audit/csv.ts";
import { formatMoney } from "../../src/text/money.ts";

test("an export has amounts and names as the page shows them, also inside the rules", () => {
  const game = { outcomes: [{ key: "opt1", label: "Leeds", odds: 2, cap: 0, staked: 0 }] };
  const fields = { house: 101_224_500, winner: "opt1", pricing: { marginMax: 200_000, commissionBp: 600 } };
  expect(fieldsText(fields, game)).toBe(
    `house: ${formatMoney(101_224_500)}; winner: Leeds; pricing: marginMax ${formatMoney(200_000)}, commissionBp 600`,
  );
  expect(csv([[amountCell(fields, "house"), amountCell(fields, "paid")]], "en")).toContain("1012245.00,\r\n");
});
