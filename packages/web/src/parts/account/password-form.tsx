import { commands, notices, session } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { strings } from "../../strings/strings.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { useSubmit } from "../controls/use-submit.ts";
import { PasswordField } from "../sign-in/password-field.tsx";
import { doorProblemText } from "../sign-in/problem-text.ts";

/** A new password ends all sessions, this one too. */
export function PasswordForm() {
  const { isBusy, trouble, onSubmit } = useSubmit(
    (form) => commands.changePassword(formText(form, "current"), formText(form, "new")),
    () => {
      notices.show("good", strings.account.passwordChanged);
      session.forget();
    },
  );
  return (
    <details>
      <summary>{strings.account.password}</summary>
      <form class="form" onSubmit={onSubmit}>
        <PasswordField name="current" label={strings.account.currentPassword} />
        <PasswordField name="new" label={strings.account.newPassword} isNew />
        <p class="trouble" role="alert">
          {doorProblemText(trouble)}
        </p>
        <BusyButton type="submit" class="button" isBusy={isBusy}>
          {strings.account.change}
        </BusyButton>
      </form>
    </details>
  );
}
