import type { Answer } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { money } from "../../strings/money.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { PasswordField } from "../sign-in/password-field.tsx";
import { DialogButtons } from "../controls/dialog-buttons.tsx";
import { Dialog } from "../controls/dialog.tsx";
import { Field } from "../controls/field.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { useSubmit } from "../controls/use-submit.ts";
import { doorProblemText } from "../sign-in/problem-text.ts";

const words = money.withdraw;

/** The part of a form that names where withdrawals go, or asks for that. */
export function Destination() {
  const { value, problem } = useAnswer(() => commands.call("GET /api/auth/destination", {}), []);
  const [isChanging, setChanging] = useState(false);
  if (!value) return <p class="quiet">{problem ? problemText(problem) : strings.loading}</p>;
  if (value.destination === null || isChanging)
    return (
      <>
        <Field name="destination" label={words.where} hint={words.whereHint} required />
        {value.needsPassword && <PasswordField name="password" label={words.password} />}
      </>
    );
  return (
    <div>
      <p>{words.goesTo}</p>
      <b class="secret" translate={false}>
        {value.destination.text}
      </b>
      {value.destination.doubtfulIban && <p class="caution">{words.doubtfulIban}</p>}
      <button type="button" class="link" onClick={() => setChanging(true)}>
        {words.change}
      </button>
    </div>
  );
}

/** A doubtful text stops the form once. */
let warnedOf: string | undefined;

export async function saveDestination(form: FormData): Promise<Answer<unknown> | string> {
  if (!form.has("destination")) return { ok: true, value: null, index: 0 };
  const proof = form.has("password") && { currentPassword: formText(form, "password") };
  const saved = await commands.call("PUT /api/auth/destination", {
    body: { text: formText(form, "destination"), ...proof },
  });
  if (saved.ok) {
    const { text, doubtfulIban } = saved.value.destination ?? {};
    if (!doubtfulIban || text === warnedOf) return saved;
    warnedOf = text;
    return `${words.doubtfulIban} ${words.pressAgain}`;
  }
  if (saved.problem.code === "forbidden") return words.signInAgain;
  return saved.problem.facts["wrongIban"] === true ? words.wrongIban : saved;
}

/** Lets a customer name or correct the account while a withdrawal waits, when they may have nothing left to withdraw. */
export function CheckDestination() {
  const [isOpen, setOpen] = useState(false);
  return (
    <div>
      <button type="button" class="link" onClick={() => setOpen(true)}>
        {words.check}
      </button>
      {isOpen && <DestinationDialog onClose={() => setOpen(false)} />}
    </div>
  );
}

function DestinationDialog({ onClose }: { onClose: () => void }) {
  const { isBusy, trouble, onSubmit } = useSubmit(saveDestination, onClose);
  return (
    <Dialog title={words.check} onClose={onClose}>
      <form class="form" onSubmit={onSubmit}>
        <Destination />
        <p class="quiet">{words.unsentOnly}</p>
        <p class="trouble" role="alert">
          {doorProblemText(trouble)}
        </p>
        <DialogButtons kind="primary" action={words.save} isBusy={isBusy} onClose={onClose} />
      </form>
    </Dialog>
  );
}
