import { limits } from "../../page/client.ts";
import { strings } from "../../strings/strings.ts";
import { formatTime } from "../../text/time.ts";

const MINUTE_MS = 60_000;

/** Says when the customer's limits leave more. The time is rounded up, so that it is never too early. */
export function MoreRoom() {
  const growsAt = limits.value?.remaining?.growsAt;
  if (growsAt === undefined) return null;
  const minute = new Date(Math.ceil(Date.parse(growsAt) / MINUTE_MS) * MINUTE_MS);
  return <p class="hint">{strings.limits.moreFrom(formatTime(minute.toISOString()))}</p>;
}
