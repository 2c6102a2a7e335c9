// Whether a statement covers the time that a restore has lost, and so whether it ends the hold of withdrawals.
import type { Book } from "@quorumbook/betting-core";
import type { StatementFile } from "@quorumbook/sources/statement-tables";
import { timeToWire } from "../../contract/times.ts";
import type { Comparison } from "./compare-statement.ts";
import { lastPaymentBefore, statementFrom } from "./restore-answer.ts";
import type { Coverage } from "./schemas.ts";

interface Verdict {
  readonly coverage: Coverage;
  /** Why the statement cannot end the hold, and which one can. */
  readonly shortfall?: string;
}

const OR_ACCEPT =
  'If you cannot wait for it, use --accept REASON, or "Skip reconciliation" in the console. A lost payout can then be paid twice.';

/** @returns undefined unless a restore waits for its comparison */
export function coverageOf(book: Book, { period, incomplete }: StatementFile): Verdict | undefined {
  const open = book.restores().filter(({ comparedAt }) => comparedAt === null);
  const until = open.at(-1)?.lacksUntil;
  if (until === undefined) return undefined;
  if (incomplete !== undefined)
    return {
      coverage: "short",
      shortfall: `The file's ${incomplete} show that it lacks a part of the statement. Withdrawals stay on hold until you reconcile all of it, in one file or in one ZIP of CAMT.053 files. ${OR_ACCEPT}`,
    };
  if (period === undefined) return { coverage: "unknown" };
  const from = Math.min(...open.map(({ lacksFrom }) => lacksFrom));
  const fault =
    (period.isStated && period.untilAtMost < until && `ends at ${timeToWire(period.untilAtMost)}`) ||
    (period.statedFrom !== undefined && period.from > from && `begins at ${timeToWire(period.from)}`);
  // A file that states no start must have the book's last payment, which shows that it begins early enough.
  const beginsInTime =
    period.statedFrom === undefined
      ? period.from <= from || lastPaymentBefore(book) !== undefined
      : period.statedFrom <= from;
  if (!fault) return { coverage: beginsInTime && period.until >= until ? "whole" : "unknown" };
  // A bank exports its own days, which may begin hours after those of UTC.
  const first = statementFrom(book, from);
  const firstDay = timeToWire(first + period.zone(first)).slice(0, 10);
  return {
    coverage: "short",
    shortfall:
      `The statement ${fault}, but the book lacks the time from ${timeToWire(from)} to ${timeToWire(until)}. ` +
      `Withdrawals stay on hold until you reconcile a statement that runs from ${firstDay} to the end of that time or later. ` +
      OR_ACCEPT,
  };
}

/**
 * @param file undefined if the request has no statement
 * @returns the reason for the audit log, or undefined if the hold stays
 */
export function reasonToEndHold(
  file: StatementFile | undefined,
  { warning, differences, remaining, coverage, unexplained }: Comparison,
  { accept, keepHeld }: { readonly accept?: string; readonly keepHeld?: boolean },
): string | undefined {
  if (keepHeld === true || remaining !== undefined) return undefined;
  if (file === undefined) return accept && `${accept} (the risk was accepted; no statement was compared)`;
  const reach = reachOf(file, coverage);
  if (accept !== undefined)
    return `${accept} (the risk was accepted; ${file.doubt === undefined ? reach : "the statement was not understood"})`;
  const isClean = warning === null && differences.every(({ verdict }) => verdict !== "conflict");
  if (!isClean || (coverage ?? "whole") !== "whole") return undefined;
  const missing = unexplained?.find(({ reason }) => reason === "missing");
  const lack = missing ? `. Confirmed payments that the statement lacks: ${missing.count}` : "";
  return `The book agrees with ${file.rows.length} rows of the statement (${reach})${lack}`;
}

function reachOf({ period, incomplete }: StatementFile, coverage: Coverage | undefined): string {
  if (incomplete !== undefined) return "the file lacks a part of the statement";
  if (period === undefined) return "compared up to an unknown time, because the statement has no dates";
  const reach = `compared up to ${timeToWire(period.until)}${period.isOfCaller ? ", by the period that the operator has stated" : ""}`;
  if (coverage === "unknown")
    return `${reach}, and the statement does not show whether it covers the lost time`;
  return coverage === "whole" ? reach : `${reach}, which does not cover the lost time`;
}
