import { session } from "../../client.ts";
import type { Inbox } from "./use-inbox.ts";

/** How much of each kind waits for this user. Their own requests wait for somebody else, unless they have failed. */
export function countsOf(waiting: Inbox): [kind: keyof Inbox, count: number][] {
  const approvals = waiting.approvals.filter(
    ({ by, byKey, state }) => by !== session.user.value?.id || byKey || state !== "open",
  );
  return Object.entries({ ...waiting, approvals }).map(([kind, { length }]) => [kind as keyof Inbox, length]);
}
