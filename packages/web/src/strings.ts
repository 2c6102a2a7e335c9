// Every word that bettors read. English is part of the first load; another language replaces it before anything is drawn.
import { type Bet, factNumber, type Problem } from "@quorumbook/client";
import { editableMoney, formatMoney } from "./format/money.ts";
import type { Tone } from "./stores/notices.ts";
import { bettors } from "./strings/bettors.ts";
import { frame } from "./strings/frame.ts";
import { problems } from "./strings/problems.ts";

export const strings = { ...frame, ...bettors, ...problems };

/** The sentence for a refusal. For a code that the page does not know it is the server's own. */
export function problemText(problem: Problem): string {
  const words = strings.refusals;
  const money = (fact: string): string => {
    const amount = factNumber(problem, fact);
    return amount === null ? strings.unknown : formatMoney(amount);
  };
  const { balance, withdrawable = balance } = problem.facts;
  switch (problem.code) {
    case "rate_limited":
      return words.wait(Math.ceil(problem.retryAfter ?? 1));
    case "limit_reached":
      return words.limit(money("remaining"));
    case "stake_above_cap":
      return words.cap(money("cap"));
    case "insufficient_balance":
      return Number(withdrawable) < Number(balance)
        ? words.withdrawable(money("balance"), money("withdrawable"))
        : words.balance(money("balance"));
    default:
      return new Map(Object.entries(strings.problems)).get(problem.code) ?? problem.detail;
  }
}

/** Says how to write an amount, in the reader's form and with the currency's decimals. */
export function badAmountText(): string {
  return strings.badAmount(editableMoney(1250));
}

/** The notice for an own bet that was just decided. */
export function settledNotice({ id, status, grade, payout }: Bet): [Tone, string] {
  const sentence = strings.settled[status === "lost" && grade === "halfLost" ? grade : status];
  return [
    status === "won" || status === "cashedOut" ? "good" : "plain",
    sentence(id, formatMoney(payout ?? 0)),
  ];
}
