import type { Answer } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands } from "../../page/client.ts";
import { paymentSentence, refusedSentence } from "../../betting/bet-sentence.ts";
import { formText } from "../../input/form-text.ts";
import { formatMoney } from "../../text/money.ts";
import { formatTime, formatTimeExact } from "../../text/time.ts";
import { cashier } from "../../strings/cashier.ts";
import { strings } from "../../strings/staff.ts";
import { Segmented } from "../controls/segmented.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { PaymentState } from "../payments/payment-list.tsx";
import { ActionButton } from "../staff/action-dialog.tsx";
import { userName } from "../staff/links.tsx";
import { Panel } from "../staff/panel.tsx";
import { Pending, Trouble } from "../staff/trouble.tsx";
import { BetLine } from "./customer-bets.tsx";
import { MultipleLine } from "./customer-multiples.tsx";
import { type Happening, ofBet, ofMultiple, ofPayment, readStory, type StoryFilter } from "./read-story.ts";
import { type Owner, ReadOut, StoryLine } from "./story-line.tsx";
import { isSiteUser } from "../staff/site-users.ts";

const FIRST_SHOWN = 20;
const words = strings.customers;
const FILTERS: readonly { readonly value: StoryFilter; readonly text: string }[] = [
  { value: "all", text: words.all },
  ...(["open", "won", "lost", "void"] as const).map((value) => ({ value, text: strings.betStatus[value] })),
  { value: "payments", text: words.payments },
];

/**
 * All that a customer has done, and what staff have noted.
 *
 * @param wanted `12`, `M12` or `P12`: this single, multiple or payment stands first and is open, however old it is
 * @param to only what is older is listed
 */
export function Story({
  wanted,
  to,
  ...owner
}: Owner & { wanted: string | undefined; to: string | undefined }) {
  const { userId, revision } = owner;
  const [filter, setFilter] = useState<StoryFilter>("all");
  const [most, setMost] = useState(FIRST_SHOWN);
  const {
    value: story,
    problem,
    reload,
  } = useAnswer(() => readStory(userId, { filter, to }, most), [filter, to, most, revision]);
  return (
    <Panel
      title={words.story}
      testId="customer-story"
      tools={!isSiteUser(userId) && <AddNote userId={userId} onDone={reload} />}
    >
      <Segmented label={strings.columns.status} choices={FILTERS} value={filter} onChange={setFilter} />
      <div>
        {wanted !== undefined && <Wanted number={wanted} owner={owner} />}
        {story?.items.map(
          (each) => each.key !== wanted && <Line key={each.key} happening={each} owner={owner} />,
        )}
      </div>
      {story ? <Trouble of={problem} /> : <Pending problem={problem} />}
      {story?.items.length === 0 && <p class="quiet">{words.nothing}</p>}
      {story?.hasMore && (
        <button type="button" class="button wide" onClick={() => setMost(most * 2)}>
          {strings.showMore}
        </button>
      )}
    </Panel>
  );
}

function Wanted({ number, owner }: { number: string; owner: Owner }) {
  const { value, problem } = useAnswer(() => readOne(number), [owner.revision]);
  if (!value) return <Pending problem={problem} />;
  return value.userId === owner.userId ? (
    <Line happening={value} owner={owner} startsOpen />
  ) : (
    <Trouble of={words.notTheirs} />
  );
}

async function readOne(number: string): Promise<Answer<Happening & { userId: string }>> {
  const request = { params: { id: Number(number.replace(/^[MP]/, "")) }, query: {} };
  const told = <Item extends { readonly userId: string }>(
    answer: Answer<Item>,
    tell: (item: Item) => Happening,
  ) => (answer.ok ? { ...answer, value: { ...tell(answer.value), userId: answer.value.userId } } : answer);
  if (number.startsWith("M"))
    return told(await commands.call("GET /api/admin/multiples/:id", request), ofMultiple);
  if (number.startsWith("P"))
    return told(await commands.call("GET /api/admin/payments/:id", request), ofPayment);
  return told(await commands.customerBet(request.params.id), ofBet);
}

function Line({
  happening,
  owner,
  startsOpen = false,
}: {
  happening: Happening;
  owner: Owner;
  startsOpen?: boolean;
}) {
  if ("bet" in happening) return <BetLine bet={happening.bet} owner={owner} startsOpen={startsOpen} />;
  if ("multiple" in happening)
    return <MultipleLine multiple={happening.multiple} owner={owner} startsOpen={startsOpen} />;
  const time = formatTime(happening.at);
  if ("note" in happening)
    return (
      <p class="story-note">
        <small>{`${words.noteBy(userName(happening.note.by))} · ${time}`}</small> {happening.note.text}
      </p>
    );
  if ("refused" in happening)
    return (
      <p class="story-note">
        <small>{`${words.refused} · ${happening.refused.question} · ${time}`}</small>{" "}
        <q>{refusedSentence(happening.refused)}</q>
      </p>
    );
  const { payment } = happening;
  return (
    <StoryLine
      title={`${cashier.kinds[payment.kind]} ${payment.id}`}
      about={payment.reference ?? ""}
      amount={formatMoney(payment.amount)}
      at={payment.requestedAt}
      badge={{ text: cashier.states[payment.state], status: payment.state === "requested" ? "open" : "void" }}
      startsOpen={startsOpen}
    >
      <ReadOut sentence={paymentSentence(payment)} />
      <p class="quiet">
        <PaymentState payment={payment} debts={0} /> ·{" "}
        {formatTimeExact(payment.decidedAt ?? payment.requestedAt)}
      </p>
    </StoryLine>
  );
}

function AddNote({ userId: id, onDone }: { userId: string; onDone: () => void }) {
  return (
    <ActionButton
      title={words.addNote}
      action={strings.save}
      hint={words.noteHint}
      reason="none"
      send={({ form }) =>
        commands.call("POST /api/auth/users/:id/notes", {
          params: { id },
          body: { text: formText(form, "text") },
        })
      }
      onDone={onDone}
    >
      <textarea name="text" aria-label={words.note} rows={4} maxLength={1_000} required />
    </ActionButton>
  );
}
