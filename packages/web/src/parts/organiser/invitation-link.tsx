// The server keeps only the hash of an invitation's code, so the browser that made one keeps its link.
import "../../styles/club.css";
import { signal } from "@preact/signals";
import type { Invitation } from "@quorumbook/client";
import { browserStorage, commands, serverClock } from "../../page/client.ts";
import { site } from "../../page/site.ts";
import { doors } from "../../strings/doors.ts";
import { owner } from "../../strings/owner.ts";
import { formatTime } from "../../text/time.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { useSubmit } from "../controls/use-submit.ts";
import { Icon } from "../graphics/icon.tsx";
import { CopyField } from "../staff/copy-field.tsx";
import { QrCode } from "../staff/qr-code.tsx";
import { Trouble } from "../staff/trouble.tsx";

type Made = Pick<Invitation, "id" | "createdAt"> & { readonly url: string };

export const CLUB_PLACES = 50;
const KEPT_MAX = 5;
const words = owner.invitations;
const stored = browserStorage.list<Made>("quorumbook.invitations");
const made = signal(stored.load());

export function keepInvitation({ id, createdAt, url }: Made): void {
  made.value = [{ id, createdAt, url }, ...stored.load()].slice(0, KEPT_MAX);
  stored.save(made.value);
}

/** Whether any invitation still admits somebody, and the newest such one that this browser made. */
export function useInvitation(changes?: unknown) {
  const { value } = useAnswer(() => commands.doors.invitations(null), [made.value, changes]);
  const good = value?.items.filter(
    ({ usesLeft, expiresAt }) => usesLeft > 0 && Date.parse(expiresAt) > serverClock.now.value,
  );
  // Another book at this address, or a restored one, may use the same id again.
  const [own] = (good ?? []).flatMap((invitation) =>
    made.value
      .filter(({ id, createdAt }) => id === invitation.id && createdAt === invitation.createdAt)
      .map(({ url }) => ({ ...invitation, url })),
  );
  return good && { exists: good.length > 0, own };
}

/** One press makes an invitation for a whole club. */
export function InviteButton({ isAnother }: { isAnother: boolean }) {
  const { isBusy, trouble, onSubmit } = useSubmit(
    () => commands.doors.invite({ uses: CLUB_PLACES }),
    keepInvitation,
  );
  return (
    <form class="stack invite-button" onSubmit={onSubmit}>
      <p class="quiet">{isAnother ? words.elsewhere : words.forClub(CLUB_PLACES)}</p>
      <Trouble of={trouble} />
      <BusyButton type="submit" class="button small primary" isBusy={isBusy}>
        {isAnother ? words.another : words.create}
      </BusyButton>
    </form>
  );
}

export function InvitationLink({ invitation }: { invitation: Invitation & Made }) {
  const url = new URL(invitation.url, location.origin);
  return (
    <div class="invite" role="status">
      <QrCode text={url.href} label={words.qrCode} />
      <div>
        <CopyField label={words.link} text={url.href} />
        <p class="quiet">{words.admits(invitation.usesLeft, formatTime(invitation.expiresAt))}</p>
        {isLocal(url) && <p class="note warn">{words.onlyHere}</p>}
      </div>
      {"share" in navigator && (
        <button type="button" class="button primary" onClick={() => void share(url)}>
          <Icon name="share" /> {words.share}
        </button>
      )}
    </div>
  );
}

export function isLocal({ hostname }: { readonly hostname: string }): boolean {
  return ["localhost", "127.0.0.1", "[::1]"].includes(hostname);
}

/** Closing the phone's share sheet is no failure, and after a real one the link can still be copied. */
async function share({ href }: URL): Promise<void> {
  const { name } = site.peek();
  await navigator.share({ title: name, text: doors.join(name), url: href }).catch(console.debug);
}
