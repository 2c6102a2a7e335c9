import { account, breakUntil, limits, rules } from "../../page/client.ts";
import { journeys } from "../../strings/journeys.ts";
import { formatMoney } from "../../text/money.ts";
import { formatTime } from "../../text/time.ts";
import { Journey } from "./journey.tsx";
import { exclusionSteps, nextOf } from "./steps.ts";

const words = journeys.exclusion;

/** What becomes of a customer's money and bets during a time-out or a self-exclusion, and how it ends. */
export function ExclusionSteps() {
  const [until, money] = [breakUntil.value, account.money.value];
  if (until === null || !money || !rules.value) return null;
  const steps = exclusionSteps(rules.value, money);
  return (
    <Journey title={words.title} testId="exclusion-steps" steps={steps} names={words.steps}>
      {nextOf(steps) === "withdraw" && <p>{words.withdraw(formatMoney(money.balance))}</p>}
      {money.openStake > 0 && <p>{words.openBets(formatMoney(money.openStake))}</p>}
      <p>{words[limits.value?.waitsForReturn ? "waitsForReturn" : "ends"](formatTime(until))}</p>
    </Journey>
  );
}
