import type { KeyScope, ProgramKey } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands } from "../page/client.ts";
import { formText } from "../input/form-text.ts";
import { formatCount } from "../text/number.ts";
import { formatTime } from "../text/time.ts";
import { rights } from "../page/may.ts";
import { Choice, Field } from "../parts/controls/field.tsx";
import type { Column } from "../parts/controls/table.tsx";
import { formTime, TimeInput } from "../parts/controls/time-input.tsx";
import { ActionButton, type ActionInput } from "../parts/staff/action-dialog.tsx";
import { CopyField } from "../parts/staff/copy-field.tsx";
import { PagedTable } from "../parts/staff/paged.tsx";
import { Screen } from "../parts/staff/panel.tsx";
import { strings } from "../strings/staff.ts";

const words = strings.keys;

/** Only the server creates a site's key, so the form does not offer its scope. */
const SCOPE_NAMES = { ...words.scopes, site: words.ofSite };

const COLUMNS: readonly Column<ProgramKey>[] = [
  { name: words.name, kind: "title", cell: ({ name }) => name },
  { name: words.scope, cell: ({ scope }) => SCOPE_NAMES[scope] },
  { name: strings.columns.account, cell: ({ username }) => username },
  { name: words.ends, cell: ({ expiresAt }) => <Ending at={expiresAt} /> },
  { name: words.lastUsed, cell: ({ lastUsedAt }) => (lastUsedAt ? formatTime(lastUsedAt) : words.never) },
  { name: words.uses, kind: "number", cell: ({ uses }) => formatCount(uses) },
];

const ENDS_SOON_MS = 14 * 86_400_000;

function Ending({ at }: { at: string }) {
  const left = Date.parse(at) - Date.now();
  return (
    <>
      {formatTime(at)}{" "}
      {left < ENDS_SOON_MS && <span class="badge">{left > 0 ? words.endsSoon : words.hasEnded}</span>}
    </>
  );
}

/** Long-lived keys of feeds and bots. */
export function KeysPage() {
  const [created, setCreated] = useState<(ProgramKey & { key: string }) | null>(null);
  const [ended, setEnded] = useState<readonly string[]>([]);
  const endButton = ({ id, name }: ProgramKey) => (
    <ActionButton
      text={words.end}
      title={words.endTitle(name)}
      action={words.end}
      hint={words.endHint}
      reason="none"
      isDangerous
      send={() => commands.endKey(id)}
      onDone={() => setEnded([...ended, id])}
    />
  );
  return (
    <Screen
      title={words.title}
      tools={
        <ActionButton
          isMain
          title={words.create}
          action={words.create}
          reason="none"
          send={create}
          onDone={(key) => setCreated(key)}
        >
          <Field name="name" label={words.name} required />
          <Choice
            name="scope"
            label={words.scope}
            choices={words.scopes}
            without={rights.value?.ofServer.serverScopes}
          />
          <TimeInput name="expiresAt" label={words.endsAt} />
        </ActionButton>
      }
    >
      <p class="quiet">{words.intro}</p>
      {created && !ended.includes(created.id) && (
        <div class="panel" role="alert">
          <CopyField label={words.copyNow(created.name)} text={created.key} />
        </div>
      )}
      <div class="panel">
        <PagedTable
          testId="keys"
          read={(cursor) => commands.keys(cursor)}
          inputs={[created, ended]}
          empty={words.none}
          keyOf={({ id }) => id}
          columns={[...COLUMNS, { name: words.end, kind: "actions", cell: endButton }]}
        />
      </div>
    </Screen>
  );
}

function create({ form }: ActionInput) {
  return commands.createKey({
    name: formText(form, "name").trim(),
    scope: formText(form, "scope") as KeyScope,
    ...formTime(form, "expiresAt"),
  });
}
