import { useSignal } from "@preact/signals";
import type { Answer } from "@quorumbook/client";
import { writes } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { requestedLimits } from "../../input/limits-wanted.ts";
import { parseMoney } from "../../text/money.ts";
import { care } from "../../strings/care.ts";
import { badAmountText, problemText, strings } from "../../strings/strings.ts";
import { readLimits } from "../../sync/sync-own.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { Dialog } from "../controls/dialog.tsx";
import { Choice, Field } from "../controls/field.tsx";
import { changeLimits } from "./change-limits.ts";
import { confirmChoice } from "./confirm-choice.ts";

const words = care.firstLimit;

/** Offers a deposit limit. The first deposit goes on once the customer has set one or declined. */
export function FirstLimit({ onAnswered, onClose }: { onAnswered: () => void; onClose: () => void }) {
  const trouble = useSignal("");
  const isBusy = useSignal(false);
  const answerWith = async (send: () => Promise<Answer<unknown>>): Promise<void> => {
    isBusy.value = true;
    const answer = await writes.during(send);
    await readLimits();
    isBusy.value = false;
    if (answer.ok) onAnswered();
    else trouble.value = problemText(answer.problem);
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    const amount = parseMoney(formText(form, "limit"));
    if (amount === null) trouble.value = badAmountText();
    else void answerWith(() => limitDeposits(formText(form, "window"), amount));
  };
  return (
    <Dialog title={words.title} onClose={onClose}>
      <form class="form" onSubmit={submit}>
        <p>{words.intro}</p>
        <Field name="limit" label={words.amount} inputMode="decimal" required />
        <Choice name="window" label={words.period} choices={strings.limits.windows} initial="month" />
        <p class="trouble" role="alert">
          {trouble.value}
        </p>
        <p class="button-row">
          <BusyButton type="submit" class="button primary" isBusy={isBusy.value}>
            {words.save}
          </BusyButton>
          <BusyButton
            type="button"
            class="button"
            isBusy={isBusy.value}
            onClick={() => void answerWith(() => confirmChoice("review"))}
          >
            {words.decline}
          </BusyButton>
        </p>
      </form>
    </Dialog>
  );
}

function limitDeposits(window: string, amount: number) {
  return changeLimits(words.title, (latest) => ({
    deposit: { ...requestedLimits(latest).deposit, [window]: amount },
  }));
}
