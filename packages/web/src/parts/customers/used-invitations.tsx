// A blocked member could join again with the invitation that they still have.
import type { Invitation } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands } from "../../page/client.ts";
import { isRoom } from "../../page/site.ts";
import { owner } from "../../strings/owner.ts";
import { formatTime } from "../../text/time.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { InvitationLink, keepInvitation } from "../organiser/invitation-link.tsx";
import { ActionButton } from "../staff/action-dialog.tsx";

const words = owner.invitations.used;

export function UsedInvitations({ userId }: { userId: string }) {
  const { value, reload } = useAnswer(
    () => commands.call("GET /api/auth/invitations", { query: { usedBy: userId } }),
    [userId],
  );
  const [made, setMade] = useState<Invitation & { url: string }>();
  if (isRoom.value) return value?.items.length ? <p class="note warn">{words.inRoom}</p> : null;
  return (
    <>
      {value?.items.map((used) => (
        <div key={used.id} class="stack" data-testid="used-invitation">
          <p class="note warn">{words.stillAdmits(formatTime(used.createdAt), used.usesLeft)}</p>
          <div class="button-row">
            <ActionButton
              title={words.replace}
              action={words.replace}
              hint={words.hint}
              reason="none"
              isMain
              send={() => replace(used)}
              onDone={(invitation) => {
                keepInvitation(invitation);
                setMade(invitation);
                reload();
              }}
            />
          </div>
        </div>
      ))}
      {made && <InvitationLink invitation={made} />}
    </>
  );
}

/** The old one ends first, so a failure leaves no way in. A retry finds it gone. */
async function replace({ id, usesLeft, expiresAt }: Invitation) {
  const ended = await commands.doors.endInvitation(id);
  if (!ended.ok && ended.problem.code !== "not_found") return ended;
  return await commands.doors.invite({ uses: usesLeft, expiresAt });
}
