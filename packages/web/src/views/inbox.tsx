import "../styles/inbox.css";
import type { ComponentChild } from "preact";
import { formatMoney } from "../text/money.ts";
import { formatTime } from "../text/time.ts";
import { agreedResults, AllResults } from "../parts/inbox/all-results.tsx";
import { FreezeEntry } from "../parts/inbox/freeze-entry.tsx";
import { LateBets } from "../parts/inbox/late-bets.tsx";
import { RequestEntry, useFiguresRevision } from "../parts/inbox/request-entry.tsx";
import { UnapprovedGains } from "../parts/inbox/unapproved-gains.tsx";
import { type Inbox, inbox, inboxProblem, readInbox } from "../parts/inbox/use-inbox.ts";
import { FeedProposal } from "../parts/live-desk/feed-proposal.tsx";
import { PaymentActions, PaymentState } from "../parts/payments/payment-list.tsx";
import { CustomerLink } from "../parts/staff/links.tsx";
import { Screen } from "../parts/staff/panel.tsx";
import { Pending, Trouble } from "../parts/staff/trouble.tsx";
import { cashier } from "../strings/cashier.ts";
import { inbox as words } from "../strings/inbox.ts";

/** Most entries cost a preview. The next ones of a kind follow as these are dealt with. */
const OF_A_KIND_MAX = 12;

/** An entry gets a new key when its content changes, so that no figures of the old one stay. */
type Entry = readonly [key: string, content: ComponentChild];

/** All that waits for this user, in one list. The count in its tab keeps it current. */
export function InboxPage() {
  const revision = useFiguresRevision();
  const kinds = inbox.value && entriesOf(inbox.value, revision);
  const shown = kinds?.flatMap((entries) => entries.slice(0, OF_A_KIND_MAX));
  const more = (kinds?.flat().length ?? 0) - (shown?.length ?? 0);
  return (
    <Screen title={words.title}>
      {shown ? <Trouble of={inboxProblem.value} /> : <Pending problem={inboxProblem.value} />}
      {shown?.length === 0 && <p class="empty">{words.empty}</p>}
      <ul class="inbox" data-testid="inbox">
        {shown?.map(([key, content]) => (
          <li key={key} class="panel stack">
            {content}
          </li>
        ))}
      </ul>
      {more > 0 && <p class="quiet">{words.more(more)}</p>}
    </Screen>
  );
}

/** What cannot wait comes first. */
function entriesOf(
  { freezes = [], approvals, lateBets, proposals, matches, payments, gains }: Inbox,
  revision: string,
): Entry[][] {
  const agreed = agreedResults(proposals);
  const byEnd = approvals.toSorted((one, other) => one.expiresAt.localeCompare(other.expiresAt));
  return [
    freezes.map((freeze) => [`freeze ${freeze.id}`, <FreezeEntry key="" freeze={freeze} />]),
    byEnd.map((request, place) => [
      `request ${request.id} ${request.askedAt}`,
      <RequestEntry key="" request={request} place={place} revision={revision} />,
    ]),
    lateBets.map((late) => [`late ${late.fixtureId} ${late.from}`, <LateBets key="" late={late} />]),
    gains ? [[JSON.stringify(gains), <UnapprovedGains key="" customers={gains} />]] : [],
    agreed.length > 1
      ? [[JSON.stringify(agreed), <AllResults key="" proposals={agreed} revision={revision} />]]
      : [],
    proposals.map(({ feed, ...proposal }) => [
      `${feed} ${proposal.kind} ${proposal.fixtureId}`,
      <FeedProposal key="" feed={feed} proposal={proposal} onDone={() => void readInbox()} />,
    ]),
    matches.map(({ feed, ref, fixtureId, name, reason }) => [
      `${feed} ${ref} ${reason}`,
      <p key="">
        {fixtureId === undefined ? <b>{name}</b> : <a href={`/admin/matches/${fixtureId}`}>{name}</a>}:{" "}
        {reason}.
      </p>,
    ]),
    payments.map((payment) => [`payment ${payment.id}`, <WaitingPayment key="" payment={payment} />]),
  ];
}

function WaitingPayment({ payment }: { payment: Inbox["payments"][number] }) {
  const { kind, id, userId, amount, requestedAt } = payment;
  return (
    <>
      <h2>{`${cashier.kinds[kind]} ${id}: ${formatMoney(amount)}`}</h2>
      <p>
        <CustomerLink userId={userId} /> · {formatTime(requestedAt)} ·{" "}
        <PaymentState payment={payment} debts={undefined} />
      </p>
      <PaymentActions payment={payment} />
    </>
  );
}
