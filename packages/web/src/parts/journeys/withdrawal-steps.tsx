import type { Payment } from "@quorumbook/client";
import { serverClock } from "../../page/client.ts";
import { journeys } from "../../strings/journeys.ts";
import { money } from "../../strings/money.ts";
import { formatMoney } from "../../text/money.ts";
import { Journey } from "./journey.tsx";

/** A bank transfer may take this long, so a decided withdrawal stays in view. */
const SHOWN_MS = 3 * 86_400_000;
const words = journeys.withdrawal;

/** Where the latest withdrawal stands. @param payments newest first */
export function WithdrawalSteps({ payments }: { payments: readonly Payment[] }) {
  const latest = payments.find(({ kind, state }) => kind === "withdrawal" && state !== "cancelled");
  if (latest === undefined) return null;
  const { amount, state, decidedAt } = latest;
  if (decidedAt !== null && Date.parse(decidedAt) + SHOWN_MS < serverClock.now.value) return null;
  const isDecided = state !== "requested";
  const end = state === "failed" ? "returned" : "paid";
  const steps = [
    ["requested", true],
    ["check", isDecided],
    [end, isDecided],
  ] as const;
  return (
    <Journey
      title={words.title(formatMoney(amount))}
      testId="withdrawal-steps"
      steps={steps}
      names={words.steps}
    >
      <p>{isDecided ? words[end] : latest.underReview ? money.review.note : words.waits}</p>
    </Journey>
  );
}
