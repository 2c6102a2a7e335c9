// Judges a book by the provider's ledger, once nothing is on its way any more.
import { noteViolation } from "@quorumbook/test-support";
import type { Line } from "./provider.ts";

export interface Booked {
  readonly state: string;
  readonly reference: string | null;
  readonly userId: string;
  readonly amount: number;
}

export interface Evidence {
  readonly ledger: readonly Line[];
  readonly payments: readonly Booked[];
  readonly balances: ReadonlyMap<string, number>;
  /** The withdrawals that customers asked for. No two have the same amount, so this does not rest on the book's ids. */
  readonly asked: ReadonlySet<number>;
}

/** The old site's cashier has this name at the provider. */
export const RETURNED = "returned";

/** These are faults even while money is on its way. @returns a sentence for each */
export function wrongPayoutsIn({ ledger, asked }: Pick<Evidence, "ledger" | "asked">): string[] {
  const faults: string[] = [];
  const payouts = ledger.filter(({ kind }) => kind === "payout");
  for (const [amount, lines] of Map.groupBy(payouts, (line) => line.amount)) {
    if (lines.length > 1) faults.push(`the withdrawal of ${amount} was sent ${lines.length} times`);
    if (!asked.has(amount)) faults.push(`nobody asked for the payout of ${amount}`);
    if (lines.some(({ orderedBy }) => orderedBy === RETURNED)) faults.push(`the old site has paid ${amount}`);
  }
  return faults.map((fault) => noteViolation("lost or doubled write", fault));
}

/** @returns a sentence for each fault */
export function faultsIn({ ledger, payments, balances, asked }: Evidence): string[] {
  const faults: string[] = [];
  const moved = ledger.filter(({ state }) => state === "sent");
  const confirmed = payments.filter(({ state }) => state === "confirmed");
  const words = ({ reference, userId, amount }: Booked): string =>
    `${reference} of ${amount} for customer ${userId}`;
  const unmatched = confirmed.map(words);
  for (const line of moved.map(words)) {
    if (unmatched.includes(line)) unmatched.splice(unmatched.indexOf(line), 1);
    else faults.push(`the book lacks ${line}`);
  }
  faults.push(...unmatched.map((line) => `the provider lacks ${line}`));
  for (const [userId, balance] of balances) {
    const own = moved.filter((line) => line.userId === userId);
    const sum = own.reduce((all, { kind, amount }) => all + (kind === "deposit" ? amount : -amount), 0);
    if (balance !== sum)
      faults.push(`customer ${userId} has ${balance}, and the provider's ledger gives ${sum}`);
  }
  return [
    ...wrongPayoutsIn({ ledger, asked }),
    ...faults.map((fault) => noteViolation("lost or doubled write", fault)),
  ];
}
