import { useSignal } from "@preact/signals";
import type { Problem, SecondFactor } from "@quorumbook/client";
import { formText } from "../../input/form-text.ts";
import { security } from "../../strings/security.ts";
import { problemText } from "../../strings/strings.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { Dialog } from "../controls/dialog.tsx";
import { DialogButtons } from "../controls/dialog-buttons.tsx";
import { Field } from "../controls/field.tsx";
import { signWithPasskey } from "./ask-device.ts";

/** A login that lacks only its second factor. `challenge` is what the passkey must sign. */
export interface PendingLogin {
  readonly challenge: unknown;
  readonly send: (proof: SecondFactor) => Promise<Problem | null>;
}

const words = security.secondStep;

/** Completes a login with a passkey or a recovery code. */
export function SecondStep({ login, onClose }: { login: PendingLogin; onClose: () => void }) {
  const challenge = useSignal(login.challenge);
  const trouble = useSignal("");
  const busy = useSignal(false);
  const prove = async (proof: SecondFactor, ifWrong: string): Promise<void> => {
    busy.value = true;
    const problem = await login.send(proof);
    busy.value = false;
    if (!problem) return;
    challenge.value = problem.facts["passkey"] ?? challenge.value;
    trouble.value = problem.code === "second_factor_required" ? ifWrong : problemText(problem);
  };
  const sendPasskey = async (): Promise<void> => {
    const passkey = await signWithPasskey(challenge.value);
    if (typeof passkey === "string") trouble.value = passkey;
    else await prove({ passkey }, words.wrongPasskey);
  };
  const sendCode = (event: SubmitEvent): void => {
    event.preventDefault();
    const recoveryCode = formText(new FormData(event.currentTarget as HTMLFormElement), "code").trim();
    void prove({ recoveryCode }, words.wrongCode);
  };
  return (
    <Dialog title={words.title} onClose={onClose}>
      <form class="form" onSubmit={sendCode}>
        <BusyButton
          type="button"
          class="button primary"
          isBusy={busy.value}
          onClick={() => void sendPasskey()}
        >
          {words.usePasskey}
        </BusyButton>
        <Field name="code" label={words.code} hint={words.codeHint} required />
        <p class="trouble" role="alert">
          {trouble.value}
        </p>
        <DialogButtons kind="primary" action={words.useCode} isBusy={busy.value} onClose={onClose} />
      </form>
    </Dialog>
  );
}
