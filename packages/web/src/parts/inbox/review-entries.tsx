// The inbox's rows for payments under review.
import type { Payment } from "@quorumbook/client";
import { commands } from "../../page/client.ts";
import { cashier } from "../../strings/cashier.ts";
import { reviews as words } from "../../strings/reviews.ts";
import { formatMoney } from "../../text/money.ts";
import type { Entry } from "./entry.ts";
import { type Inbox, readInbox } from "../staff/use-inbox.ts";
import { paymentSubject } from "../payments/payment-list.tsx";
import { ActionButton } from "../staff/action-dialog.tsx";
import { CustomerLink } from "../staff/links.tsx";
import { ANY_REASON } from "../staff/summary.tsx";

export type ListedReview = NonNullable<Inbox["reviews"]>[number];

export function reviewEntry({ payment, profit, isSent }: ListedReview): Entry {
  return {
    ...rowOf(payment),
    note: `${words.profit(formatMoney(profit))}. ${isSent && payment.kind === "withdrawal" ? words.sent : ""}`,
    actions: (
      <a class="button small" href={`/admin/reviews/${payment.id}`}>
        {words.open}
      </a>
    ),
  };
}

export function failedDepositEntry(payment: Payment): Entry {
  const { id, reference, failedReference = "" } = payment;
  const button = (choice: "takeBack" | "keep") => (
    <ActionButton
      text={words.deposit[choice]}
      title={paymentSubject(payment)}
      action={words.deposit[choice]}
      route="POST /api/admin/payments/:id/decide-failure"
      draft={() => ({ id, body: { takeBack: choice === "takeBack", reason: ANY_REASON } })}
      hint={words.deposit[`${choice}Hint`]}
      send={({ reason }) =>
        commands.call("POST /api/admin/payments/:id/decide-failure", {
          params: { id },
          body: { takeBack: choice === "takeBack", reason },
        })
      }
      onDone={() => void readInbox()}
    />
  );
  return {
    ...rowOf(payment),
    note:
      failedReference === reference ? (
        <strong class="loss">{words.deposit.failed}</strong>
      ) : (
        words.deposit.attempt(failedReference, reference ?? "")
      ),
    actions: (
      <span class="button-row">
        {button("takeBack")}
        {button("keep")}
      </span>
    ),
  };
}

function rowOf({ id, kind, userId, amount, requestedAt }: Payment): Entry {
  return {
    key: `review ${id}`,
    kind: `${cashier.kinds[kind]} ${id}`,
    subject: <CustomerLink userId={userId} />,
    amount,
    since: requestedAt,
  };
}
