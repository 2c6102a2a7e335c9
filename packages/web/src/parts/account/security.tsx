import type { Page, UserSession } from "@quorumbook/client";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { commands, notices } from "../../page/client.ts";
import { formatTime } from "../../text/time.ts";
import { rights } from "../../page/may.ts";
import { doors } from "../../strings/doors.ts";
import { security } from "../../strings/security.ts";
import { problemText, strings } from "../../strings/strings.ts";
import { isPointsOnly } from "../../page/has-rounds.ts";
import { Table } from "../controls/table.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { OwnKeys } from "./own-keys.tsx";
import { Passkeys } from "./passkeys.tsx";
import { PasswordForm } from "./password-form.tsx";
import { ShownName } from "./shown-name.tsx";
import { WaysIn } from "./ways-in.tsx";

const words = security.sessions;
const NO_KEYS = { ok: true, value: null, index: 0 } as const;

/** The user's shown name, password, mail address, passkeys, sessions and keys. */
export function Security() {
  const { value: site } = useAnswer(() => commands.doors.site(), []);
  // A points club has no use for keys, but a member must be able to revoke one that they have.
  const hidesKeys = isPointsOnly.value && rights.value === null;
  const { value: keys } = useAnswer<Page<unknown> | null>(
    async () => (hidesKeys ? await commands.keys(null) : NO_KEYS),
    [hidesKeys],
  );
  return (
    <div>
      {site?.showNames && <ShownName />}
      <PasswordForm />
      {site && (site.mail || site.oidc) && (
        <Folded title={doors.waysIn}>
          <WaysIn site={site} />
        </Folded>
      )}
      <Folded title={security.passkeys.title}>
        <Passkeys />
      </Folded>
      <Folded title={words.title}>
        <Sessions />
      </Folded>
      {rights.value === null && (!isPointsOnly.value || !!keys?.items.length) && (
        <Folded title={doors.keys}>
          <OwnKeys />
        </Folded>
      )}
    </div>
  );
}

/** Its content makes no request until it is opened. */
function Folded({ title, children }: { title: string; children: ComponentChildren }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && children}
    </details>
  );
}

function Sessions() {
  const { value, problem, reload } = useAnswer(() => commands.sessions(), []);
  const end = async ({ id, device }: UserSession): Promise<void> => {
    const answer = await commands.endSession(id);
    if (answer.ok) notices.show("good", words.ended(device));
    else notices.show("bad", problemText(answer.problem));
    reload();
  };
  if (!value) return <p class="quiet">{problem ? problemText(problem) : strings.loading}</p>;
  return (
    <Table
      testId="sessions"
      rows={value.items}
      keyOf={(row) => row.id}
      columns={[
        { name: words.device, kind: "title", cell: (row) => row.device },
        { name: words.address, cell: (row) => row.address },
        { name: words.started, cell: (row) => formatTime(row.startedAt) },
        { name: words.used, cell: (row) => formatTime(row.usedAt) },
        {
          name: words.end,
          kind: "actions",
          cell: (row) =>
            row.isThisOne ? (
              <span class="badge">{words.thisOne}</span>
            ) : (
              <button type="button" class="button small" onClick={() => void end(row)}>
                {words.end}
              </button>
            ),
        },
      ]}
    />
  );
}
