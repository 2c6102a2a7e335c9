// Which steps a customer's journey has, and which of them are done. The first one that is not done comes next.
import type { Limits, Rules } from "@quorumbook/client";
import type { Money } from "../../stores/account.ts";

export type Steps<Name> = readonly (readonly [name: Name, isDone: boolean])[];
type BookRules = Pick<Rules, "verifiedOnly" | "promptLimits" | "payments">;
export type FirstStep = "signUp" | "verify" | "limit" | "deposit" | "bet";

export function nextOf<Name>(steps: Steps<Name>): Name | undefined {
  return steps.find(([, isDone]) => !isDone)?.[0];
}

export function firstSteps(
  rules: BookRules,
  limits: Pick<Limits, "terms" | "prompt">,
  balance: number,
  hasBet: boolean,
): Steps<FirstStep> {
  const steps: [FirstStep, boolean][] = [["signUp", true]];
  const hasHadMoney = balance > 0 || hasBet;
  const hasChosenLimit = limits.prompt !== "firstLimit";
  if (rules.verifiedOnly === true) steps.push(["verify", limits.terms?.verified === true]);
  // Money before the choice of a limit is a gift, and with a gift the first bet needs no deposit.
  if (rules.payments !== "none" && (hasChosenLimit || !hasHadMoney)) {
    if (rules.promptLimits === true) steps.push(["limit", hasChosenLimit]);
    steps.push(["deposit", hasHadMoney]);
  }
  return [...steps, ["bet", hasBet]];
}

export function exclusionSteps(
  rules: BookRules,
  { balance, openStake }: Money,
): Steps<"stopped" | "withdraw" | "openBets" | "end"> {
  return [
    ["stopped", true],
    ...(rules.payments === "none" ? [] : [["withdraw", balance <= 0] as const]),
    ["openBets", openStake === 0],
    ["end", false],
  ];
}
