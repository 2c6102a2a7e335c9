import { useState } from "preact/hooks";
import type { RouteAnswer } from "@quorumbook/client";
import { commands, paymentChanges } from "../../page/client.ts";
import { may } from "../../page/may.ts";
import { cashier } from "../../strings/cashier.ts";
import { inbox } from "../../strings/inbox.ts";
import { formatMoney } from "../../text/money.ts";
import { formatTimeExact } from "../../text/time.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { isFiled } from "../staff/requests.ts";

type Row = RouteAnswer<"POST /api/admin/payments/reconcile">["differences"][number];

const ROUTE = "POST /api/admin/payments";
const words = cashier.bank;

/** Credits a transfer that a statement has left to a person, or matches it to a credit. The row's reference makes a second press harmless. */
export function CreditTransfer({ row: { userId, amount, reference, earlier, confirms } }: { row: Row }) {
  const [state, setState] = useState<{ isBusy?: true; done?: string; trouble?: string }>({});
  if (earlier === undefined || userId === undefined || amount === undefined || !may(ROUTE)) return null;
  const send = async (sameAs?: number): Promise<void> => {
    setState({ isBusy: true });
    const answer = await (sameAs === undefined
      ? commands.call(ROUTE, {
          body: {
            userId,
            kind: "deposit",
            amount,
            reference,
            ...(confirms ? { paymentId: confirms } : { asNew: true }),
          },
        })
      : commands.call("POST /api/admin/payments/:id/confirm", {
          params: { id: sameAs },
          body: { amount, reference, sameTransfer: true },
        }));
    paymentChanges.value++;
    if (answer.ok) setState({ done: (sameAs ? words.matched : words.credited)(answer.value.payment.id) });
    else if (isFiled(answer.problem)) setState({ done: inbox.asked });
    else setState({ trouble: answer.problem.detail || words.pressAgain });
  };
  if (state.done) return <p role="status">{state.done}</p>;
  return (
    <div class="stack">
      {earlier.map((each) => (
        <small key={each.paymentId}>
          {words.mayBe(each.paymentId, formatMoney(each.amount), formatTimeExact(each.at), each.reference)}{" "}
          {each.amount === amount && (
            <button
              type="button"
              class="link"
              disabled={state.isBusy}
              onClick={() => void send(each.paymentId)}
            >
              {words.match}
            </button>
          )}
        </small>
      ))}
      <BusyButton
        type="button"
        class="button small"
        isBusy={state.isBusy ?? false}
        onClick={() => void send()}
      >
        {confirms ? words.confirms(confirms, formatMoney(amount)) : words.credit(formatMoney(amount))}
      </BusyButton>
      {state.trouble && (
        <p class="trouble" role="alert">
          {state.trouble}
        </p>
      )}
    </div>
  );
}
