import type { Answer, MoneyMoved } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { account, commands, NO_KEY, notices, paymentChanges, rules } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { money } from "../../strings/money.ts";
import { badAmountText, problemText, strings } from "../../strings/strings.ts";
import { formatMoney, parseMoney } from "../../text/money.ts";
import { IN_NOTICE } from "../../writes/write.ts";
import { DialogButtons } from "../controls/dialog-buttons.tsx";
import { Dialog } from "../controls/dialog.tsx";
import { Field } from "../controls/field.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { useSubmit } from "../controls/use-submit.ts";
import { doorProblemText } from "../sign-in/problem-text.ts";
import { Destination, saveDestination } from "./destination.tsx";

const words = money.withdraw;

/** Asks how much to withdraw, and names where it goes. A book with a payment page pays through its provider. */
export function WithdrawDialog(props: { typed: string; onDone: () => void; onClose: () => void }) {
  const { typed, onDone, onClose } = props;
  const { payments, payUrl, finalWithdrawals } = rules.value ?? {};
  const { withdrawable: most, withoutReview: free = 0 } =
    useAnswer(() => commands.call("GET /api/balance", { query: {} }), []).value ?? {};
  const [amount, setAmount] = useState(parseMoney(typed));
  const isPartlyFree = amount !== null && free > 0 && free < amount && amount <= (most ?? 0);
  const { isBusy, trouble, onSubmit } = useSubmit(withdraw, () => {
    onClose();
    onDone();
  });
  return (
    <Dialog title={strings.account.withdraw} onClose={onClose}>
      <form
        class="form"
        onSubmit={onSubmit}
        onInput={({ currentTarget }) =>
          setAmount(parseMoney(formText(new FormData(currentTarget), "amount")))
        }
      >
        <Field
          name="amount"
          label={strings.account.amount}
          inputMode="decimal"
          initial={typed}
          hint={most === undefined ? "" : words.most(formatMoney(most))}
          required
        />
        {isPartlyFree && (
          <label class="choice">
            <input type="checkbox" name="first" value={free} defaultChecked />
            <span>{words.inTwo(formatMoney(free), formatMoney(amount - free))}</span>
          </label>
        )}
        {payments === "cashier" && (
          <>
            {payUrl === undefined ? <Destination /> : <p>{words.byProvider}</p>}
            <p class="quiet">{finalWithdrawals ? words.final : words.finalUnlessChecked}</p>
          </>
        )}
        <p class="trouble" role="alert">
          {doorProblemText(trouble)}
        </p>
        <DialogButtons kind="primary" action={strings.account.withdraw} isBusy={isBusy} onClose={onClose} />
      </form>
    </Dialog>
  );
}

async function withdraw(form: FormData): Promise<Answer<unknown> | string> {
  const amount = parseMoney(formText(form, "amount"));
  if (amount === null) return badAmountText();
  const saved = await saveDestination(form);
  if (typeof saved === "string" || !saved.ok) return saved;
  // The free part goes first, because a withdrawal under review uses up what is free.
  const first = Math.min(amount, Number(form.get("first") ?? amount));
  const answer = await request(first);
  if (!answer.ok || first === amount) return answer;
  const ofRest = await request(amount - first);
  // The dialog closes all the same, or another press would ask for the first part again.
  if (!ofRest.ok && ofRest.problem !== IN_NOTICE)
    notices.show("bad", `${words.restFailed(formatMoney(amount - first))} ${problemText(ofRest.problem)}`);
  return answer;
}

async function request(amount: number): Promise<Answer<MoneyMoved>> {
  const answer = await commands.withdraw(amount, NO_KEY);
  if (!answer.ok) return answer;
  account.apply(answer.value);
  paymentChanges.value++;
  if (answer.value.payment === undefined)
    notices.show("good", strings.account.withdrawn(formatMoney(amount)));
  else notices.show("plain", money.payments.withdrawalWaits(formatMoney(amount)));
  return answer;
}
