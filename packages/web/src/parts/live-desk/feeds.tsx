import { commands, serverClock } from "../../client.ts";
import { formatCount } from "../../format/number.ts";
import { formatTime } from "../../format/time.ts";
import { liveDesk } from "../../strings/live-desk.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { useThrottled } from "../controls/use-throttled.ts";

const READ_EVERY_MS = 15_000;
/** A feed whose report is this much overdue has stopped. */
const OVERDUE_MS = 60_000;
const words = liveDesk.feeds;

/** How each feed is doing, and which matches wait for a person. */
export function Feeds() {
  const now = useThrottled(serverClock.now.value, READ_EVERY_MS);
  const { value } = useAnswer(() => commands.call("GET /api/admin/feeds", { query: {} }), [now]);
  if (!value || value.items.length === 0) return null;
  return (
    <section class="card panel" data-testid="feeds">
      <h2>{words.title}</h2>
      {value.items.map(({ name, lastSuccessAt, nextAt, reportedAt, quotaLeft, error, waiting }) => (
        <div key={name} class="hint">
          <b>{name}</b>
          <p>
            {lastSuccessAt === null ? words.never : words.lastSuccess(formatTime(lastSuccessAt))}{" "}
            {quotaLeft !== null && words.quota(formatCount(quotaLeft))}
          </p>
          {nextAt !== null && now > Date.parse(nextAt) + OVERDUE_MS && (
            <p class="loss">{words.stopped(formatTime(reportedAt))}</p>
          )}
          {error !== null && <p class="loss">{error}</p>}
          {waiting.map((match) => (
            <p key={match.ref} class="note warn">{`${match.name}: ${match.reason}`}</p>
          ))}
        </div>
      ))}
    </section>
  );
}
