import type { Answer } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, session } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { formatTime } from "../../text/time.ts";
import { security } from "../../strings/security.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { download } from "../controls/download.ts";
import { Field } from "../controls/field.tsx";
import { Table } from "../controls/table.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { createPasskey } from "../sign-in/ask-device.ts";
import { PasswordField } from "../sign-in/password-field.tsx";
import { Step } from "./step.tsx";

type Codes = { readonly recoveryCodes: readonly string[] };

const words = security.passkeys;

export function Passkeys() {
  const { value: factors, problem, reload } = useAnswer(() => commands.secondFactors(), []);
  const [codes, setCodes] = useState("");
  const show = ({ recoveryCodes }: Codes): void => {
    setCodes(recoveryCodes.join("\n"));
    reload();
  };
  if (!factors) return <p class="quiet">{problem ? problemText(problem) : strings.loading}</p>;
  const hasOne = factors.passkeys.length > 0;
  const password = <PasswordField name="password" label={words.password} />;
  return (
    <div class="stack">
      <p class="quiet">{hasOne ? words.codesLeft(factors.recoveryCodesLeft) : words.intro}</p>
      {factors.isRequired && !hasOne && <p class="quiet">{words.required}</p>}
      {hasOne && (
        <Table
          testId="passkeys"
          rows={factors.passkeys}
          keyOf={(row) => row.id}
          columns={[
            { name: words.name, kind: "title", cell: (row) => row.name },
            { name: words.added, cell: (row) => formatTime(row.createdAt) },
            {
              name: words.remove,
              kind: "actions",
              cell: ({ id, name }) => (
                <Step
                  action={words.remove}
                  title={words.removeTitle(name)}
                  send={(form) => commands.removePasskey(id, formText(form, "password"))}
                  onDone={reload}
                >
                  <p>{words.removeHint}</p>
                  {password}
                </Step>
              ),
            },
          ]}
        />
      )}
      {hasOne && codes !== "" && <RecoveryCodes codes={codes} />}
      <div class="button-row">
        <Step action={words.add} send={addPasskey} onDone={show}>
          <Field name="name" label={words.name} placeholder={words.nameExample} required />
          {password}
        </Step>
        {hasOne && (
          <Step
            action={words.renew}
            send={(form) => commands.renewRecoveryCodes(formText(form, "password"))}
            onDone={show}
          >
            {password}
          </Step>
        )}
      </div>
    </div>
  );
}

export function RecoveryCodes({ codes }: { codes: string }) {
  return (
    <>
      <p role="alert">{words.codesHint}</p>
      <code class="secret" translate={false} data-testid="recovery-codes">
        {codes}
      </code>
      <button
        type="button"
        class="button"
        onClick={() => download("recovery-codes.txt", "text/plain", `${codes}\n`)}
      >
        {words.save}
      </button>
    </>
  );
}

export async function addPasskey(form: FormData): Promise<Answer<Codes> | string> {
  const options = await commands.passkeyOptions(formText(form, "password"));
  if (!options.ok) return options;
  const passkey = await createPasskey(options.value);
  if (typeof passkey === "string") return passkey;
  const answer = await commands.addPasskey(formText(form, "name").trim(), passkey);
  // The next token has the rights of a session with a second factor.
  const token = await session.token();
  if (answer.ok && token !== null) await session.renew(token);
  return answer;
}
