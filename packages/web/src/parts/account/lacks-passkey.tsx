import { useState } from "preact/hooks";
import { commands, session } from "../../page/client.ts";
import { security } from "../../strings/security.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { Field } from "../controls/field.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { useSubmit } from "../controls/use-submit.ts";
import { useTitle } from "../controls/use-title.ts";
import { doorProblemText } from "../sign-in/problem-text.ts";
import { isAddingPasskey } from "./adding-passkey.ts";
import { addPasskey, RecoveryCodes } from "./passkeys.tsx";
import { PasswordField } from "../sign-in/password-field.tsx";

const words = security.lacks;

/** The one screen of staff whose role needs a passkey that this session has not used. */
export function LacksPasskey() {
  useTitle(words.title);
  const { value: factors, problem } = useAnswer(() => commands.secondFactors(), []);
  if (!factors) return <p class="empty">{problem ? problemText(problem) : strings.loading}</p>;
  // Browsers tie a passkey to a name, and never to an IP address.
  const worksHere = isSecureContext && !/^[\d.]+$|^\[/.test(location.hostname);
  return (
    <section class="page narrow" data-testid="lacks-passkey">
      <h1>{words.title}</h1>
      <div class="panel stack">
        {!worksHere ? (
          <OtherAddress />
        ) : factors.passkeys.length > 0 ? (
          <p>{words.unused}</p>
        ) : (
          <FirstPasskey />
        )}
      </div>
      {session.lacksSecondFactor.value && (
        <button type="button" class="button" onClick={() => void session.logout()}>
          {strings.account.logout}
        </button>
      )}
    </section>
  );
}

function OtherAddress() {
  const local = Object.assign(new URL("/admin", location.href), { hostname: "localhost" });
  return (
    <>
      <p>{words.none}</p>
      <p>{words.wrongAddress}</p>
      {["127.0.0.1", "[::1]"].includes(location.hostname) && (
        <a class="button primary" href={local.href} target="_self">
          {words.toLocalhost}
        </a>
      )}
    </>
  );
}

function FirstPasskey() {
  const [codes, setCodes] = useState("");
  const { isBusy, trouble, onSubmit } = useSubmit(
    async (form) => {
      isAddingPasskey.value = true;
      const answer = await addPasskey(form);
      isAddingPasskey.value = typeof answer !== "string" && answer.ok;
      return answer;
    },
    ({ recoveryCodes }) => setCodes(recoveryCodes.join("\n")),
  );
  if (codes !== "")
    return (
      <>
        <RecoveryCodes codes={codes} />
        <a class="button primary" href="/admin/start" onClick={() => (isAddingPasskey.value = false)}>
          {words.toDesk}
        </a>
      </>
    );
  return (
    <form class="form" onSubmit={onSubmit}>
      <p>{words.none}</p>
      <Field
        name="name"
        label={security.passkeys.name}
        placeholder={security.passkeys.nameExample}
        required
      />
      <PasswordField name="password" label={security.passkeys.password} />
      <p class="trouble" role="alert">
        {doorProblemText(trouble)}
      </p>
      <BusyButton type="submit" class="button primary" isBusy={isBusy}>
        {security.passkeys.add}
      </BusyButton>
    </form>
  );
}
