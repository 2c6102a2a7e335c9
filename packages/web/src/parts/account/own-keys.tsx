import type { ProgramKey } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { readPages } from "../../api/read-pages.ts";
import { commands, notices } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { formatTime } from "../../text/time.ts";
import { doors } from "../../strings/doors.ts";
import { security } from "../../strings/security.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { Choice, Field } from "../controls/field.tsx";
import { Table } from "../controls/table.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { PasswordField } from "../sign-in/password-field.tsx";
import { Step } from "./step.tsx";

/** The keys that act for a customer's account. */
export function OwnKeys() {
  const { value, problem, reload } = useAnswer(
    () => readPages((cursor) => commands.keys(cursor), Infinity),
    [],
  );
  const [secret, setSecret] = useState("");
  const end = async ({ id }: ProgramKey): Promise<void> => {
    const answer = await commands.endKey(id);
    if (!answer.ok) notices.show("bad", problemText(answer.problem));
    setSecret("");
    reload();
  };
  const create = (form: FormData) =>
    commands.createKey({
      name: formText(form, "name"),
      scope: formText(form, "scope") === "bets" ? "bets" : "read",
      currentPassword: formText(form, "password"),
    });
  if (!value) return <p class="quiet">{problem ? problemText(problem) : strings.loading}</p>;
  return (
    <div class="stack">
      <p class="quiet">{doors.keysIntro}</p>
      {value.items.length > 0 && (
        <Table
          testId="own-keys"
          rows={value.items}
          keyOf={({ id }) => id}
          columns={[
            { name: doors.keyName, kind: "title", cell: ({ id, name }) => `#${id} ${name}` },
            { name: doors.keyMay, cell: ({ scope }) => (scope === "bets" ? doors.mayBet : doors.mayRead) },
            {
              name: security.sessions.used,
              cell: ({ lastUsedAt }) => (lastUsedAt ? formatTime(lastUsedAt) : "–"),
            },
            { name: doors.keyEnds, cell: ({ expiresAt }) => formatTime(expiresAt) },
            {
              name: doors.endKey,
              kind: "actions",
              cell: (key) => (
                <button type="button" class="button small" onClick={() => void end(key)}>
                  {doors.endKey}
                </button>
              ),
            },
          ]}
        />
      )}
      {secret !== "" && (
        <>
          <p role="alert">{doors.copyKey}</p>
          <code class="secret" translate={false}>
            {secret}
          </code>
        </>
      )}
      <div class="button-row">
        <Step
          action={doors.createKey}
          send={create}
          onDone={({ key }) => {
            setSecret(key);
            reload();
          }}
        >
          <Field name="name" label={doors.keyName} required />
          <Choice name="scope" label={doors.keyMay} choices={{ read: doors.mayRead, bets: doors.mayBet }} />
          <PasswordField name="password" label={security.passkeys.password} />
        </Step>
      </div>
    </div>
  );
}
