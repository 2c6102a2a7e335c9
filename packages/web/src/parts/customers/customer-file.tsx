import type { Customer } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { book, commands, notices, serverClock } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { specialCauseOf } from "../../betting/statement-cause.ts";
import { formatTime } from "../../text/time.ts";
import { strings } from "../../strings/staff.ts";
import { formTime, TimeInput } from "../controls/time-input.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { PersonPanel } from "../persons/person-panel.tsx";
import { ActionButton } from "../staff/action-dialog.tsx";
import { ExportButton } from "../staff/export-button.tsx";
import { May } from "../staff/may.tsx";
import { PagedTable } from "../staff/paged.tsx";
import { Figures, Panel, Signed } from "../staff/panel.tsx";
import { Pending, Trouble } from "../staff/trouble.tsx";
import { useThrottled } from "../controls/use-throttled.ts";
import { CreditButton, ReverseCreditButton } from "./credit-button.tsx";
import { CustomerAccess } from "./customer-access.tsx";
import { HouseTerms, OwnLimits } from "./customer-terms.tsx";
import { SiteAccess } from "./site-access.tsx";
import { mayLookUpAtSite } from "../staff/site-users.ts";
import { Story } from "./story.tsx";
import { TryPicks } from "./try-picks.tsx";
import { ANY_REASON } from "../staff/summary.tsx";

const READ_EVERY_MS = 3_000;
/** Support does not get the book's totals, and a request for a deposit moves no money. */
const AGE_MS_MAX = 10_000;
const { columns, customers: words } = strings;

/** Everything about one customer. */
export function CustomerFile({ userId, wanted }: { userId: string; wanted: string | undefined }) {
  const bookIndex = useThrottled(
    `${book.changedAt.value} ${Math.floor(serverClock.now.value / AGE_MS_MAX)}`,
    READ_EVERY_MS,
  );
  const { value: customer, problem, reload } = useAnswer(() => commands.customer(userId), [bookIndex]);
  const [to, setTo] = useState<string>();
  if (!customer && problem?.status !== 404) return <Pending problem={problem} />;
  return (
    <>
      <div class="stack">
        {customer ? (
          <>
            <Trouble of={problem} />
            <Money customer={customer} onChange={reload} />
            <form
              onInput={(event) => setTo(chosenTime(event.currentTarget))}
              onSubmit={(event) => event.preventDefault()}
            >
              <TimeInput name="to" label={words.before} />
            </form>
            <Story
              key={wanted}
              userId={userId}
              wanted={wanted}
              to={to}
              revision={`${customer.seq} ${customer.openStake} ${bookIndex}`}
              onChange={reload}
            />
          </>
        ) : (
          <p class="quiet">{words.noAccount}</p>
        )}
      </div>
      <div class="stack customer-side">
        {customer && (
          <>
            <OwnLimits customer={customer} />
            <TryPicks customer={customer} revision={bookIndex} />
            <PersonPanel userId={userId} revision={bookIndex} onChanged={reload} />
            <HouseTerms customer={customer} onChange={reload} />
            <Statement onChange={reload} customer={customer} to={to} />
          </>
        )}
        {mayLookUpAtSite(userId) ? (
          <SiteAccess userId={userId} />
        ) : (
          <CustomerAccess key={userId} userId={userId} revision={bookIndex} />
        )}
      </div>
    </>
  );
}

/** Undefined while the year is still being typed. */
function chosenTime(form: HTMLFormElement): string | undefined {
  const { to = "" } = formTime(new FormData(form), "to");
  return Date.parse(to) > 0 ? to : undefined;
}

function Money({ customer, onChange }: { customer: Customer; onChange: () => void }) {
  const { userId, balance } = customer;
  return (
    <>
      <p class="quiet">{`${strings.names.account(userId)} · ${words.since(formatTime(customer.openedAt))}`}</p>
      <div class="page-head">
        <Figures
          testId="customer-money"
          figures={[
            [columns.balance, formatMoney(balance)],
            [words.withdrawable, formatMoney(customer.withdrawable)],
            customer.pending
              ? [words.pending, formatMoney(customer.pending.amount)]
              : [words.heldGains, formatMoney(customer.heldGains?.amount ?? 0)],
            [words.openStake, formatMoney(customer.openStake)],
          ]}
        />
        <CreditButton userId={userId} onChange={onChange} />
        {balance < 0 && (
          <May call="POST /api/admin/users/:id/write-off">
            <ActionButton
              title={words.writeOff}
              route="POST /api/admin/users/:id/write-off"
              draft={() => ({ id: userId, body: { reason: ANY_REASON } })}
              action={words.writeOffAmount(formatMoney(-balance))}
              hint={words.writeOffHint}
              isDangerous
              send={({ reason }) => commands.writeOff(userId, reason)}
              onDone={({ written }) => {
                notices.show("good", words.writtenOff(formatMoney(written)));
                onChange();
              }}
            />
          </May>
        )}
      </div>
      <WhyLocked customer={customer} />
      <Holds customer={customer} />
    </>
  );
}

function Holds({ customer: { disputed, holds = [] } }: { customer: Customer }) {
  if (disputed === undefined) return null;
  return (
    <div class="note warn" data-testid="customer-holds">
      <div>
        <p>
          {words.disputed(formatMoney(disputed))} <a href="/admin/inbox">{words.inInbox}</a>
        </p>
        <ul>
          {holds.map(({ text, amount, fixtureId }) => (
            <li key={`${text} ${fixtureId}`}>
              {formatMoney(amount)}: {text}
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}

function WhyLocked({
  customer: { balance, withdrawable, disputed = 0, heldGains, pending },
}: {
  customer: Customer;
}) {
  const locked = balance - withdrawable;
  if (locked <= 0) return null;
  return (
    <p class="quiet" data-testid="why-locked">
      {words.notWithdrawable(formatMoney(locked))}{" "}
      {heldGains && words.heldUntil(formatMoney(heldGains.amount), formatTime(heldGains.until))}{" "}
      {pending?.parts.map(
        ({ reason, amount, until }) =>
          `${words.pendingFor[reason](formatMoney(amount), until === undefined ? "" : formatTime(until))} `,
      )}
      {locked > disputed + (heldGains?.amount ?? 0) + (pending?.amount ?? 0) && words.giftFirst}
    </p>
  );
}

function Statement({
  customer: { userId, seq },
  to,
  onChange,
}: {
  customer: Customer;
  to: string | undefined;
  onChange: () => void;
}) {
  const pagesOf = (limit: number) => (cursor: string | null) =>
    commands.customerTransactions(userId, { cursor, to, limit });
  return (
    <Panel
      title={words.statement}
      tools={
        <ExportButton
          file={`statement-${userId}.csv`}
          read={pagesOf(200)}
          columns={{
            at: (row) => row.at,
            cause: (row) =>
              row.credit ? "credit" : row.cause === "deposit" && row.amount < 0 ? "chargeback" : row.cause,
            betId: (row) => row.betId,
            gameId: (row) => row.gameId,
            amount: (row) => ({ money: row.amount }),
            balance: (row) => ({ money: row.balance }),
            multipleId: (row) => row.multipleId,
            paymentId: (row) => row.paymentId,
          }}
        />
      }
    >
      <PagedTable
        testId="customer-statement"
        isNarrow
        // A book without a welcome bonus opens each account with an entry of nothing.
        read={async (cursor) => {
          const page = await pagesOf(10)(cursor);
          if (!page.ok) return page;
          const items = page.value.items.filter(({ cause, amount }) => cause !== "welcome" || amount !== 0);
          return { ...page, value: { ...page.value, items } };
        }}
        inputs={[seq, to]}
        keyOf={(row) => row.seq}
        columns={[
          {
            name: columns.what,
            kind: "title",
            cell: (row) => (
              <>
                {specialCauseOf(row) ?? words.movement(words.causes[row.cause], row)}{" "}
                <ReverseCreditButton userId={userId} row={row} onChange={onChange} />
              </>
            ),
          },
          { name: columns.time, cell: ({ at }) => formatTime(at) },
          { name: columns.amount, kind: "number", cell: ({ amount }) => <Signed amount={amount} /> },
          { name: columns.balance, kind: "number", cell: ({ balance }) => formatMoney(balance) },
        ]}
      />
    </Panel>
  );
}
