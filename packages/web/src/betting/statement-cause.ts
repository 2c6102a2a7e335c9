// Statements have seven causes. Some kinds of row need another word than that of their cause.
import type { Transaction } from "@quorumbook/client";
import { money } from "../strings/money.ts";

export function specialCauseOf({
  cause,
  amount,
  allowance,
  credit,
  reason,
  season,
}: Transaction): string | undefined {
  if (season !== undefined) return money.seasonRows[season];
  if (credit && amount < 0) return [money.rows.creditReversed, reason].filter(Boolean).join(": ");
  if (credit) return money.rows.credit;
  if (cause === "deposit" && amount < 0) return money.rows.chargeback;
  if (cause === "withdrawal" && amount > 0) return money.rows.returned;
  return allowance && money.rows.allowance;
}
