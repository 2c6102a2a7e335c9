// How the laboratory names a bet.
import type { Verdict } from "./book.ts";
import type { Answer, Customer, Wish } from "./run.ts";

export const CUSTOMER_NAMES: Readonly<Record<Customer, string>> = { you: "You", ann: "Ann" };
export const ANSWER_NAMES: Readonly<Record<Answer, string>> = { yes: "Yes", no: "No" };

/** "your bet", within a sentence. */
export function whose({ customer }: Wish): string {
  return customer === "you" ? "your bet" : "Ann’s bet";
}

/** "Your bet", at the beginning of a line. */
export function titleOf({ customer }: Wish): string {
  return customer === "you" ? "Your bet" : "Ann’s bet";
}

/** "10.00 on Yes". */
export function termsOf({ stake, answer }: Wish): string {
  return `${stake.toFixed(2)} on ${ANSWER_NAMES[answer]}`;
}

/** "accepted at 1.94". A node that answers before its book has seen the bet has no verdict. */
export function verdictText(verdict: Verdict | undefined): string {
  if (verdict === undefined) return "accepted";
  if (verdict.type === "accepted") return `accepted at ${verdict.odds.toFixed(2)}`;
  return `refused (${verdict.code.replaceAll("_", " ")})`;
}
