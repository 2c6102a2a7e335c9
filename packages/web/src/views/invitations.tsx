import type { Invitation } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands } from "../page/client.ts";
import { formText } from "../input/form-text.ts";
import { isOrganiser } from "../page/may.ts";
import { formatTime } from "../text/time.ts";
import { Field } from "../parts/controls/field.tsx";
import { formTime, TimeInput } from "../parts/controls/time-input.tsx";
import { useAnswer } from "../parts/controls/use-answer.ts";
import {
  CLUB_PLACES,
  InvitationLink,
  InviteButton,
  keepInvitation,
  useInvitation,
} from "../parts/organiser/invitation-link.tsx";
import { ActionButton } from "../parts/staff/action-dialog.tsx";
import { PagedTable } from "../parts/staff/paged.tsx";
import { Screen } from "../parts/staff/panel.tsx";
import { owner } from "../strings/owner.ts";

const words = owner.invitations;

export function InvitationsPage() {
  const { value: site } = useAnswer(() => commands.doors.site(), []);
  const [ended, setEnded] = useState<readonly string[]>([]);
  const invitation = useInvitation(ended);
  const isClub = isOrganiser();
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
      text={isClub ? words.custom : words.create}
      isMain={!isClub}
      action={words.create}
      reason="none"
      send={({ form }) =>
        commands.doors.invite({ uses: Number(formText(form, "uses")), ...formTime(form, "expiresAt") })
      }
      onDone={keepInvitation}
    >
      <Field
        name="uses"
        label={words.uses}
        initial={isClub ? String(CLUB_PLACES) : "10"}
        inputMode="numeric"
        required
      />
      <TimeInput name="expiresAt" label={words.endsAt} />
    </ActionButton>
  );
  return (
    <Screen title={words.title} tools={createButton}>
      <p class="quiet">{site && words.modes[site.registration]}</p>
      {invitation && (invitation.own || isClub) && (
        <div class="panel">
          {invitation.own ? (
            <InvitationLink invitation={invitation.own} />
          ) : (
            <InviteButton isAnother={invitation.exists} />
          )}
        </div>
      )}
      <div class="panel">
        <PagedTable
          testId="invitations"
          read={(cursor) => commands.doors.invitations(cursor)}
          inputs={[invitation?.own?.id, ended]}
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
