import type { Payment } from "@quorumbook/client";
import { commands, rules } from "../../page/client.ts";
import { cashier } from "../../strings/cashier.ts";
import { formatTime } from "../../text/time.ts";
import { ONCE, useAnswer } from "../controls/use-answer.ts";

const words = cashier.payTo;

/** Where a withdrawal goes, or went. Until its claim, that is the customer's present account. */
export function PayTo({ payment }: { payment: Payment }) {
  const { userId, state, claim, destinationAt: at } = payment;
  const { value, problem } = useAnswer(
    () =>
      commands.call("GET /api/auth/users/:id/destination-at", {
        params: { id: userId },
        query: at ? { at } : {},
      }),
    [userId, at],
    ONCE,
  );
  if (!value) return problem && <span class="loss">{words.unread(problem.detail)}</span>;
  if (value.destination === null)
    return rules.value?.payUrl ? null : <span class="quiet">{at ? words.noneThen : words.none}</span>;
  const { text, changedAt, replacedAt } = value.destination;
  const waits = state === "requested";
  const label = waits
    ? claim
      ? words.label
      : words.unclaimed
    : claim
      ? words.atClaim
      : words.atConfirmation;
  return (
    <div data-testid="pay-to">
      {label} <b translate={false}>{text}</b> {waits && <IfNew userId={userId} changedAt={changedAt} />}{" "}
      {replacedAt && <span class={waits ? "loss" : "quiet"}>{words.replaced(formatTime(replacedAt))}</span>}
    </div>
  );
}

/** A thief would change the account first, so it is new until a later request has been paid. */
function IfNew({ userId, changedAt }: { userId: string; changedAt: string }) {
  const query = { userId, kind: "withdrawal", state: "confirmed", limit: 1 } as const;
  const { value, problem } = useAnswer(
    () => commands.call("GET /api/admin/payments", { query }),
    [userId],
    ONCE,
  );
  const isNew = value ? (value.items[0]?.requestedAt ?? "") < changedAt : problem !== null;
  return isNew ? <strong class="loss">{words.isNew(formatTime(changedAt))}</strong> : null;
}
