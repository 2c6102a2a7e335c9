import type { Payment } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { readPages } from "../../api/read-pages.ts";
import { commands, notices, paymentChanges, refreshes, rules } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { formatTimeExact } from "../../text/time.ts";

import { problemText, strings } from "../../strings/strings.ts";
import { money } from "../../strings/money.ts";
import { Table } from "../controls/table.tsx";
import { FailedRead } from "../controls/failed-read.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { WithdrawalSteps } from "../journeys/withdrawal-steps.tsx";
import { CheckDestination } from "./destination.tsx";

const PAGE_SIZE = 10;
const words = money.payments;

/** The customer's payments, newest first. Shows nothing while there is none. */
export function OwnPayments() {
  const [wanted, setWanted] = useState(1);
  const readPage = (cursor: string | null) =>
    commands.call("GET /api/payments", { query: { limit: PAGE_SIZE, ...(cursor && { cursor }) } });
  const { value: page, problem } = useAnswer(
    () => readPages(readPage, wanted),
    [wanted, paymentChanges.value, refreshes.value],
  );
  const { value: site } = useAnswer(() => commands.doors.site(), []);
  if (!page || page.items.length === 0) return <FailedRead problem={problem} />;
  const { columns } = strings.account;
  const unpaid = rules.value?.payUrl ? [] : page.items.filter(waitsForMoney);
  const isOwed = page.items.some(({ kind, state }) => kind === "withdrawal" && state === "requested");
  return (
    <section class="card panel">
      <h2>{words.title}</h2>
      {site && unpaid.map((deposit) => <HowToPay key={deposit.id} deposit={deposit} text={site.payText} />)}
      <WithdrawalSteps payments={page.items} />
      {isOwed && !rules.value?.payUrl && <CheckDestination />}
      <Table
        testId="payments"
        rows={page.items}
        keyOf={({ id }) => id}
        columns={[
          {
            name: columns.cause,
            kind: "title",
            cell: ({ kind, id }) => `${words.kinds[kind]} ${words.number(id)}`,
          },
          { name: columns.at, cell: ({ requestedAt }) => formatTimeExact(requestedAt) },
          { name: columns.amount, kind: "number", cell: ({ amount }) => formatMoney(amount) },
          { name: words.title, kind: "actions", cell: (payment) => <State payment={payment} /> },
        ]}
      />
      {page.nextCursor !== null && (
        <button type="button" class="button wide" onClick={() => setWanted(page.items.length * 2)}>
          {strings.loadMore}
        </button>
      )}
    </section>
  );
}

function HowToPay({
  deposit: { id, payReference, amount },
  text,
}: {
  deposit: Payment;
  text: string | null;
}) {
  const reference = String(payReference ?? id);
  const copy = (): Promise<void> =>
    navigator.clipboard.writeText(reference).then(
      () => notices.show("good", money.howToPay.copied),
      () => notices.show("bad", money.howToPay.notCopied),
    );
  return (
    <div class="stack" data-testid="how-to-pay">
      <h3>{money.howToPay.title(formatMoney(amount))}</h3>
      <p class="note">{text || money.howToPay.notSetUp}</p>
      <p>
        {money.howToPay.reference}
        <code class="secret" translate={false}>
          {reference}
        </code>
      </p>
      {"clipboard" in navigator && (
        <p>
          <button type="button" class="button small" onClick={() => void copy()}>
            {money.howToPay.copy}
          </button>
        </p>
      )}
    </div>
  );
}

/** Where the customer pays a requested deposit, if the book names a place. */
export function payLink({ id }: Payment): string | undefined {
  return rules.peek()?.payUrl?.replaceAll("{id}", String(id));
}

function waitsForMoney({ kind, state }: Payment): boolean {
  return kind === "deposit" && state === "requested";
}

function State({ payment }: { payment: Payment }) {
  const { id, state, reason, underReview } = payment;
  const link = payLink(payment);
  const cancel = async (): Promise<void> => {
    const answer = await commands.call("POST /api/payments/:id/cancel", { params: { id }, body: {} });
    if (!answer.ok) notices.show("plain", problemText(answer.problem));
    paymentChanges.value++;
  };
  return (
    <span class="button-row">
      <span class="badge">{underReview ? money.review.badge : words.states[state]}</span>
      {state === "failed" && <span class="hint">{reason}</span>}
      {waitsForMoney(payment) && link && (
        <a class="button small" href={link} target="_self">
          {words.pay}
        </a>
      )}
      {(waitsForMoney(payment) || (underReview && !rules.value?.finalWithdrawals)) && (
        <button type="button" class="button small" onClick={() => void cancel()}>
          {words.cancel}
        </button>
      )}
    </span>
  );
}
