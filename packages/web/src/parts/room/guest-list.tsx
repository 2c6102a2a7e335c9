// The host removes a guest, or lets one back in. The dialog is on the projector, so a removed nickname is masked.
import { useState } from "preact/hooks";
import { commands } from "../../page/client.ts";
import { formatTimeOfDay } from "../../text/time.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { roomBoard } from "../games/room-board.ts";
import { ActionDialog } from "../staff/action-dialog.tsx";
import { Pending } from "../staff/trouble.tsx";

interface Guest {
  readonly userId: string;
  readonly name: string;
}

interface Removed extends Guest {
  readonly joinedAt: string;
  readonly playsAs: string | null;
}

/** @param onRemoved is called after each removal */
export function GuestList({ onRemoved }: { onRemoved: () => void }) {
  const { value, problem, reload } = useAnswer(() => commands.call("GET /api/auth/room/removed", {}), []);
  if (!value) return <Pending problem={problem} />;
  return <Guests removed={value.items} onRemoved={onRemoved} onChange={reload} />;
}

function Guests(props: { removed: readonly Removed[]; onRemoved: () => void; onChange: () => void }) {
  const removalOf = ({ userId }: Guest) => props.removed.find((one) => one.userId === userId);
  // The list stands still, so that a newcomer cannot move another name under the pointer.
  const [guests] = useState((): readonly Guest[] => [
    ...(roomBoard.peek()?.guests ?? [])
      .filter((one) => !removalOf(one))
      .toSorted((a, b) => a.name.localeCompare(b.name)),
    ...props.removed,
  ]);
  const [asked, setAsked] = useState<{ guest: Guest; removal: Removed | undefined }>();
  const [showsRemoved, setShowsRemoved] = useState(false);
  const nameOf = (guest: Guest): string => {
    const name = roomBoard.value?.guests.find(({ userId }) => userId === guest.userId)?.name ?? guest.name;
    return removalOf(guest) && !showsRemoved ? `${Array.from(name)[0]}•••` : name;
  };
  return (
    <>
      <ul>
        {guests.map((guest) => {
          const removal = removalOf(guest);
          return (
            <li key={guest.userId} class="spread">
              <span class={removal ? "cut quiet" : "cut"}>
                <bdi>{nameOf(guest)}</bdi>
                {removal && <small> joined {formatTimeOfDay(Date.parse(removal.joinedAt))}</small>}
              </span>
              <button
                type="button"
                class="button small"
                aria-label={removal ? `Let back in: ${guest.name}` : `Remove ${nameOf(guest)}`}
                onClick={() => setAsked({ guest, removal })}
              >
                {removal ? "Let back in" : "Remove"}
              </button>
            </li>
          );
        })}
      </ul>
      {props.removed.length > 0 && (
        <label class="choice">
          <input
            type="checkbox"
            checked={showsRemoved}
            onInput={(event) => setShowsRemoved(event.currentTarget.checked)}
          />
          <span>Show removed nicknames</span>
        </label>
      )}
      {asked && (
        <ActionDialog
          title={asked.removal ? `Let ${nameOf(asked.guest)} back in?` : `Remove ${nameOf(asked.guest)}?`}
          action={asked.removal ? "Let back in" : "Remove"}
          hint={
            asked.removal
              ? returnHint(asked.removal)
              : "They are signed out, and leave the leaderboard. You can let them back in here."
          }
          reason="none"
          isDangerous={!asked.removal}
          send={() =>
            commands.call("PATCH /api/auth/users/:id", {
              params: { id: asked.guest.userId },
              body: { disabled: !asked.removal },
            })
          }
          onDone={() => {
            if (!asked.removal) props.onRemoved();
            props.onChange();
          }}
          onClose={() => setAsked(undefined)}
        />
      )}
    </>
  );
}

function returnHint({ playsAs }: Removed): string {
  return [
    playsAs !== null &&
      `Their phone is in the room as ${playsAs}. That account is removed, and its score no longer counts.`,
    "Their phone signs in again, with their earlier score and nickname. If it does not, they reload the page.",
    "If another guest has taken the nickname, it gets a number.",
  ]
    .filter(Boolean)
    .join(" ");
}
