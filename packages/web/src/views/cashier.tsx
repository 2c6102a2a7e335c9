import type { Answer, Book } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, paymentChanges, refreshes, rules } from "../page/client.ts";
import { formText } from "../input/form-text.ts";
import { formatMoney, parseMoney } from "../text/money.ts";
import { may } from "../page/may.ts";
import { ClubRules } from "../parts/club/club-rules.tsx";
import { DialogButton } from "../parts/controls/dialog-button.tsx";
import { Checkbox, Choice, Field } from "../parts/controls/field.tsx";
import { useAnswer } from "../parts/controls/use-answer.ts";
import { AfterRestore, useRestore } from "../parts/payments/after-restore.tsx";
import { AllPayments } from "../parts/payments/all-payments.tsx";
import { type Compared, Comparison } from "../parts/payments/comparison.tsx";
import { PaymentList } from "../parts/payments/payment-list.tsx";
import { PaymentRules } from "../parts/payments/payment-rules.tsx";
import { StatementDialog } from "../parts/payments/statement-dialog.tsx";
import { CareRules } from "../parts/persons/care-rules.tsx";
import { ActionButton, type ActionInput } from "../parts/staff/action-dialog.tsx";
import { userName } from "../parts/staff/links.tsx";
import { May } from "../parts/staff/may.tsx";
import { Figures, Panel, Screen } from "../parts/staff/panel.tsx";
import { useThrottled } from "../parts/controls/use-throttled.ts";
import { cashier as words } from "../strings/cashier.ts";
import { strings } from "../strings/staff.ts";
import { ANY_REASON, type Draft } from "../parts/staff/summary.tsx";

const FIGURES = ["requested", "held", "deposits", "withdrawals", "chargebacks"] as const;
const READ_EVERY_MS = 1_000;

/** What waits for a cashier, what was paid, and the rules of payments. */
export function CashierPage() {
  const changes = useThrottled(paymentChanges.value, READ_EVERY_MS);
  const seesHouse = may("GET /api/admin/book");
  const { value: book } = useAnswer<Book | undefined>(
    async () => (seesHouse ? await commands.book() : { ok: true, value: undefined, index: 0 }),
    [changes, refreshes.value],
  );
  const restored = useRestore();
  const [compared, setCompared] = useState<Compared>();
  const onCompared = (answer: Compared): void => {
    setCompared(answer);
    paymentChanges.value++;
  };
  const isOrdinaryDay = restored !== undefined && restored.restore?.comparedAt !== null;
  const wasRestored = Boolean(restored?.restore);
  const debts = seesHouse ? (book?.debts ?? 0) : undefined;
  // A book that has become one of play money may still hold earlier payments.
  if (seesHouse && rules.value?.payments === "none" && FIGURES.every((name) => !book?.[name]))
    return (
      <Screen title={words.title}>
        {restored && <AfterRestore {...restored} />}
        <PaymentRules />
        <ClubRules />
      </Screen>
    );
  return (
    <Screen
      title={words.title}
      tools={
        <ActionButton
          title={words.enter}
          action={words.enter}
          isMain
          route="POST /api/admin/payments"
          draft={draftOfEntry}
          hint={words.enterHint}
          reason="optional"
          send={enter}
          onDone={() => paymentChanges.value++}
        >
          <Field name="user" label={words.userName} required />
          <Choice name="kind" label={words.kind} choices={words.kinds} initial="deposit" />
          <Field name="amount" label={words.columns.amount} inputMode="decimal" required />
          <Field
            name="reference"
            label={words.columns.reference}
            hint={words.referenceHint}
            maxLength={255}
            required
          />
          {wasRestored && may("POST /api/admin/payments/report") && (
            <Checkbox name="lost" label={words.lost} initial={false} />
          )}
        </ActionButton>
      }
    >
      {restored && <AfterRestore {...restored} />}
      {seesHouse && (
        <div class="panel">
          <Figures
            testId="payment-figures"
            figures={FIGURES.map((name) => [words.figures[name], book ? formatMoney(book[name] ?? 0) : "…"])}
          />
        </div>
      )}
      {compared && (
        <Panel title={words.statement}>
          <Comparison of={compared} />
        </Panel>
      )}
      <Panel
        title={words.waiting}
        tools={
          isOrdinaryDay &&
          may("POST /api/admin/payments/reconcile") && (
            <DialogButton
              text={words.restore.compare}
              dialog={(close) => <StatementDialog onDone={onCompared} onClose={close} />}
            />
          )
        }
      >
        <PaymentList
          testId="waiting-payments"
          filter={{ state: "requested" }}
          empty={words.nothingWaits}
          debts={debts}
        />
      </Panel>
      <AllPayments debts={debts} />
      <May call="PUT /api/admin/rules">
        <PaymentRules />
        <CareRules />
        <ClubRules />
      </May>
    </Screen>
  );
}

export function CustomerPaymentsPage({ userId }: { userId: string }) {
  return (
    <Screen title={userName(userId)}>
      <Panel title={words.all}>
        <PaymentList testId="all-payments" filter={{ userId }} debts={undefined} />
      </Panel>
    </Screen>
  );
}

function draftOfEntry(form: FormData): Draft | null {
  const [amount, userName] = [parseMoney(formText(form, "amount")), formText(form, "user").trim()];
  const body = {
    kind: formText(form, "kind"),
    amount,
    reference: formText(form, "reference").trim() || ANY_REASON,
  };
  return amount === null || userName === "" || form.has("lost") ? null : { userName, body };
}

async function enter({ form, reason }: ActionInput): Promise<Answer<unknown> | string> {
  const amount = parseMoney(formText(form, "amount"));
  if (amount === null) return strings.notMoney(words.columns.amount);
  const name = formText(form, "user").trim();
  const user = await commands.userNamed(name);
  if (!user.ok) return user;
  if (user.value === null) return words.noSuchUser(name);
  const kind = formText(form, "kind") as keyof typeof words.kinds;
  const reference = formText(form, "reference").trim();
  const body = { userId: user.value.id, kind, amount, reference, ...(reason && { reason }) };
  if (form.has("lost"))
    return await commands.call("POST /api/admin/payments/report", { body: { ...body, status: "done" } });
  return await commands.call("POST /api/admin/payments", { body });
}
