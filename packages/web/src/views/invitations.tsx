import "../styles/club.css";
import type { Invitation } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands } from "../client.ts";
import { formText } from "../input/form-text.ts";
import { formatTime } from "../text/time.ts";
import { Field } from "../parts/controls/field.tsx";
import { formTime, TimeInput } from "../parts/controls/time-input.tsx";
import { useAnswer } from "../parts/controls/use-answer.ts";
import { Icon } from "../parts/graphics/icon.tsx";
import { ActionButton } from "../parts/staff/action-dialog.tsx";
import { CopyField } from "../parts/staff/copy-field.tsx";
import { PagedTable } from "../parts/staff/paged.tsx";
import { Screen } from "../parts/staff/panel.tsx";
import { QrCode } from "../parts/staff/qr-code.tsx";
import { site as shownSite } from "../site.ts";
import { doors } from "../strings/doors.ts";
import { owner } from "../strings/owner.ts";

const words = owner.invitations;

export function InvitationsPage() {
  const { value: site } = useAnswer(() => commands.doors.site(), []);
  const [created, setCreated] = useState<{ id: string; url: string } | null>(null);
  const [ended, setEnded] = useState<readonly string[]>([]);
  const endButton = ({ id }: Invitation) => (
    <ActionButton
      text={words.end}
      title={words.endTitle}
      action={words.end}
      reason="none"
      isDangerous
      send={() => commands.doors.endInvitation(id)}
      onDone={() => setEnded([...ended, id])}
    />
  );
  const createButton = (
    <ActionButton
      title={words.create}
      isMain
      action={words.create}
      reason="none"
      send={({ form }) =>
        commands.doors.invite({ uses: Number(formText(form, "uses")), ...formTime(form, "expiresAt") })
      }
      onDone={(invitation) => setCreated(invitation)}
    >
      <Field name="uses" label={words.uses} initial="10" inputMode="numeric" required />
      <TimeInput name="expiresAt" label={words.endsAt} />
    </ActionButton>
  );
  return (
    <Screen title={words.title} tools={createButton}>
      <p class="quiet">{site && words.modes[site.registration]}</p>
      {created && !ended.includes(created.id) && <Link url={new URL(created.url, location.origin)} />}
      <div class="panel">
        <PagedTable
          testId="invitations"
          read={(cursor) => commands.doors.invitations(cursor)}
          inputs={[created, ended]}
          empty={words.none}
          keyOf={({ id }) => id}
          columns={[
            { name: words.created, kind: "title", cell: ({ createdAt }) => formatTime(createdAt) },
            { name: words.ends, cell: ({ expiresAt }) => formatTime(expiresAt) },
            { name: words.left, kind: "number", cell: ({ usesLeft, uses }) => words.leftOf(usesLeft, uses) },
            { name: words.end, kind: "actions", cell: endButton },
          ]}
        />
      </div>
    </Screen>
  );
}

function Link({ url }: { url: URL }) {
  return (
    <div class="panel invite" role="alert">
      <QrCode text={url.href} label={words.qrCode} />
      <div>
        <CopyField label={words.link} text={url.href} />
        {["localhost", "127.0.0.1"].includes(url.hostname) && <p class="quiet">{words.onlyHere}</p>}
      </div>
      {"share" in navigator && (
        <button type="button" class="button primary" onClick={() => void share(url)}>
          <Icon name="share" /> {words.share}
        </button>
      )}
    </div>
  );
}

/** Closing the phone's share sheet is no failure, and after a real one the link can still be copied. */
async function share({ href }: URL): Promise<void> {
  const { name } = shownSite.peek();
  await navigator.share({ title: name, text: doors.join(name), url: href }).catch(console.debug);
}
