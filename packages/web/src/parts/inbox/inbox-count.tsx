import { session } from "../../client.ts";
import { inbox } from "./use-inbox.ts";

/** How much waits for this user. Their own requests wait for somebody else, unless they have failed. */
export function InboxCount() {
  const waiting = inbox.value;
  if (!waiting) return null;
  const { approvals, gains = [], ...others } = waiting;
  const due = approvals.filter(
    ({ by, byKey, state }) => by !== session.user.value?.id || byKey || state !== "open",
  );
  const count = Object.values(others).reduce((sum, { length }) => sum + length, due.length + gains.length);
  return count > 0 ? <span class="count">{count}</span> : null;
}
