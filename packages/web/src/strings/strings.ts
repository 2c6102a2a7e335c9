// Every word that bettors read. The first load has only those of `strings/first-load.ts`.
import { factNumber, type Problem } from "@quorumbook/client";
import { editableMoney, formatMoney } from "../text/money.ts";
import { bettors } from "./bettors.ts";
import { strings as first } from "./first-load.ts";
import { problems } from "./problems.ts";

/** English fills in what is missing. A translation is complete, so it stays, whether it arrives before this or after. */
export const strings = Object.assign(first, {
  ...bettors,
  ...problems,
  ...first,
  slip: { ...bettors.slip, ...first.slip },
  bets: { ...bettors.bets, ...first.bets },
  settings: { ...bettors.settings, ...first.settings },
  account: { ...bettors.account, ...first.account },
});

/** The sentence for a refusal. The server's own is written for developers, so bettors do not get it. */
export function problemText(problem: Problem): string {
  if (problem.code === "in_notice") return "";
  const words = strings.refusals;
  const money = (fact: string): string => {
    const amount = factNumber(problem, fact);
    return amount === null ? strings.unknown : formatMoney(amount);
  };
  const { balance, withdrawable = balance } = problem.facts;
  if (problem.facts["clockJumped"] === true) return words.clock;
  switch (problem.code) {
    case "rate_limited":
      return words.wait(Math.ceil(problem.retryAfter ?? 1));
    case "limit_reached":
      return words.limit(money("remaining"));
    case "stake_above_cap":
      return words.cap(money("cap"));
    case "insufficient_balance":
      if (problem.facts["unapproved"] !== undefined && withdrawable === balance)
        return strings.account.pending.approval(money("unapproved"));
      if (problem.facts["disputed"] !== undefined && withdrawable === balance)
        return words.disputed(money("disputed"));
      return Number(withdrawable) < Number(balance)
        ? words.withdrawable(money("balance"), money("withdrawable"))
        : words.balance(money("balance"));
    case "invalid_request": {
      const [field] = (problem.facts["errors"] ?? []) as readonly { path: string }[];
      if (field?.path === "/username") return words.badName;
      return /password$/i.test(field?.path ?? "") ? words.badPassword : words.badInput;
    }
    default:
      return new Map(Object.entries(strings.problems)).get(problem.code) ?? words.other;
  }
}

/** Says how to write an amount, in the reader's form and with the currency's decimals. */
export function badAmountText(): string {
  return strings.badAmount(editableMoney(1250));
}
