import type { Site } from "@quorumbook/client";
import { commands, notices } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { doors } from "../../strings/doors.ts";
import { pageLanguage } from "../../strings/in-language.ts";
import { security } from "../../strings/security.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { PasswordField } from "../sign-in/password-field.tsx";
import { Step } from "./step.tsx";

const passwordOf = (form: FormData) => formText(form, "password");

/** The user's mail address, and their link to the OpenID provider. */
export function WaysIn({ site: { mail, oidc } }: { site: Site }) {
  const { value: ways, problem, reload } = useAnswer(() => commands.doors.waysIn(), []);
  if (!ways) return <p class="quiet">{problem ? problemText(problem) : strings.loading}</p>;
  if (!ways.hasPassword) return <p class="quiet">{doors.noPassword}</p>;
  const password = <PasswordField name="password" label={security.passkeys.password} />;
  return (
    <div class="stack">
      {mail && <p class="quiet">{ways.email === null ? doors.noEmail : doors.hasEmail(ways.email)}</p>}
      <div class="button-row">
        {mail && (
          <Step
            action={doors.setEmail}
            send={(form) =>
              commands.doors.setEmail(formText(form, "email"), passwordOf(form), pageLanguage())
            }
            onDone={() => notices.show("good", doors.confirmEmail)}
          >
            <label>
              <span>{doors.email}</span>
              <input name="email" type="email" autocomplete="email" required />
            </label>
            {password}
          </Step>
        )}
        {ways.email !== null && (
          <Step
            action={doors.removeEmail}
            send={(form) => commands.doors.setEmail(null, passwordOf(form))}
            onDone={reload}
          >
            {password}
          </Step>
        )}
        {oidc && !ways.isLinked && (
          <Step
            action={doors.link(oidc.label)}
            send={(form) => commands.doors.link(passwordOf(form))}
            onDone={({ url }) => location.assign(url)}
          >
            {password}
          </Step>
        )}
        {oidc && ways.isLinked && (
          <Step
            action={doors.unlink(oidc.label)}
            send={(form) => commands.doors.unlink(passwordOf(form))}
            onDone={reload}
          >
            {password}
          </Step>
        )}
      </div>
    </div>
  );
}
