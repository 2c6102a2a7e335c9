// What a freeze does to the requests that wait.

import type { BookState } from "../../all-features/book-state.ts";
import { subjectOfRow } from "../../kernel/apply/failed-work.ts";
import type { FrozenSubject } from "../../kernel/apply/freezes-table.ts";
import type { WaitingRecord } from "./waiting-table.ts";

/** A frozen request keeps waiting, and is refused after the release. */
export function isWaitingFrozen(state: BookState, record: WaitingRecord): boolean {
  const { freezes } = state;
  if (freezes.isEmpty) return false;
  return (
    freezes.stopsBets || freezes.has(subjectOfWaiting(state, record)) || freezes.has(ownerOf(state, record))
  );
}

export function subjectOfWaiting(state: BookState, record: WaitingRecord): FrozenSubject {
  return record.type === "placeMultiple"
    ? ownerOf(state, record)
    : subjectOfRow(state, "game", record.gameId);
}

function ownerOf({ accounts }: BookState, { account }: WaitingRecord): FrozenSubject {
  return { kind: "account", userId: accounts.nameOf(account) };
}
