// The host removes a guest, or lets one back in.
import { useState } from "preact/hooks";
import { browserStorage, commands, http } from "../../page/client.ts";
import { roomBoard } from "../games/room-board.ts";
import { ActionDialog } from "../staff/action-dialog.tsx";

interface Guest {
  readonly userId: string;
  readonly name: string;
}

const REMOVED_MAX = 100;

const stored = browserStorage.list<Guest & { bookId: string | undefined }>("quorumbook.room-removed");

/** @param onRemoved is called after each removal */
export function GuestList({ onRemoved }: { onRemoved: (name: string) => void }) {
  const { bookId } = http.history;
  const [present] = useState(() => roomBoard.peek()?.guests ?? []);
  const [removed, setRemoved] = useState(() =>
    stored
      .load()
      .filter((one) => one.bookId === bookId && !present.some(({ userId }) => userId === one.userId)),
  );
  // The list stands still, so that a newcomer cannot move another name under the pointer.
  const [guests] = useState(() => [...present, ...removed].toSorted((a, b) => a.name.localeCompare(b.name)));
  const [asked, setAsked] = useState<Guest>();
  const isRemoved = ({ userId }: Guest): boolean => removed.some((one) => one.userId === userId);
  const send = (guest: Guest) => {
    const disabled = !isRemoved(guest);
    // A removal whose response is lost must be in the list too.
    if (disabled) stored.save([...removed.slice(1 - REMOVED_MAX), { ...guest, bookId }]);
    return commands.call("PATCH /api/auth/users/:id", { params: { id: guest.userId }, body: { disabled } });
  };
  const toggle = (guest: Guest): void =>
    setRemoved(
      isRemoved(guest)
        ? removed.filter(({ userId }) => userId !== guest.userId)
        : [...removed, { ...guest, bookId }],
    );
  return (
    <>
      <ul>
        {guests.map((guest) => (
          <li key={guest.userId} class="spread">
            <bdi class={isRemoved(guest) ? "cut quiet" : "cut"}>{guest.name}</bdi>
            <button
              type="button"
              class="button small"
              aria-label={isRemoved(guest) ? `Let back in: ${guest.name}` : `Remove ${guest.name}`}
              onClick={() => setAsked(guest)}
            >
              {isRemoved(guest) ? "Let back in" : "Remove"}
            </button>
          </li>
        ))}
      </ul>
      {asked && (
        <ActionDialog
          title={isRemoved(asked) ? `Let ${asked.name} back in?` : `Remove ${asked.name}?`}
          action={isRemoved(asked) ? "Let back in" : "Remove"}
          hint={
            isRemoved(asked)
              ? "Their phone signs in again, with their score. If it does not, they reload the page."
              : "They are signed out, and leave the leaderboard. You can let them back in here."
          }
          reason="none"
          isDangerous={!isRemoved(asked)}
          send={() => send(asked)}
          onDone={() => {
            if (!isRemoved(asked)) onRemoved(asked.name);
            toggle(asked);
          }}
          onClose={() => setAsked(undefined)}
        />
      )}
    </>
  );
}
