import type { Transaction } from "@quorumbook/client";
import { commands, notices } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { may, rights } from "../../page/may.ts";
import { strings } from "../../strings/staff.ts";
import { editableMoney, formatMoney, parseMoney } from "../../text/money.ts";
import { Field } from "../controls/field.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { ActionButton, type ActionInput } from "../staff/action-dialog.tsx";
import { amountDraft } from "../staff/summary.tsx";

const ROUTE = "POST /api/admin/users/:id/credit";
const REVERSE = "POST /api/admin/users/:id/reverse-credit";
const { columns, customers: words } = strings;

export function CreditButton({ userId, onChange }: { userId: string; onChange: () => void }) {
  const role = useAnswer(() => commands.usersById([userId]), [userId]).value?.items[0]?.role;
  // With two admins, staff cannot bet, and so get no credit.
  const isStaff = rights.value?.hasGuards === true && role !== undefined && role !== "bettor";
  if (!may(ROUTE) || isStaff) return null;
  const send = ({ form, reason }: ActionInput) => {
    const amount = parseMoney(formText(form, "amount"));
    if (amount === null) return strings.notMoney(columns.amount);
    return commands.call(ROUTE, { params: { id: userId }, body: { amount, reason } });
  };
  return (
    <ActionButton
      title={words.credit}
      action={words.giveCredit}
      hint={words.creditHint}
      draft={(form) => amountDraft(form, (amount) => ({ id: userId, body: { amount } }))}
      route={ROUTE}
      isAlwaysSummarised
      send={send}
      onDone={({ balance }) => {
        notices.show("good", words.credited(formatMoney(balance)));
        onChange();
      }}
    >
      <Field name="amount" label={columns.amount} inputMode="decimal" required />
    </ActionButton>
  );
}

export function ReverseCreditButton(props: { userId: string; row: Transaction; onChange: () => void }) {
  const { creditId, amount: credited } = props.row;
  if (creditId === undefined || credited < 0 || !may(REVERSE)) return null;
  const send = ({ form, reason }: ActionInput) => {
    const amount = parseMoney(formText(form, "amount"));
    if (amount === null) return strings.notMoney(columns.amount);
    return commands.call(REVERSE, { params: { id: props.userId }, body: { creditId, amount, reason } });
  };
  return (
    <ActionButton
      text={words.reverse}
      title={words.reverseCredit}
      action={words.reverseCredit}
      hint={words.reverseHint}
      draft={(form) => amountDraft(form, (amount) => ({ id: props.userId, body: { creditId, amount } }))}
      route={REVERSE}
      isAlwaysSummarised
      send={send}
      onDone={({ balance }) => {
        notices.show("good", words.reversed(formatMoney(balance)));
        props.onChange();
      }}
    >
      <Field
        name="amount"
        label={columns.amount}
        inputMode="decimal"
        initial={editableMoney(credited)}
        required
      />
    </ActionButton>
  );
}
