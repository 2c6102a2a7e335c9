import { serverClock } from "../../page/client.ts";
import { formatCount } from "../../text/number.ts";
import { formatTime } from "../../text/time.ts";
import { liveDesk } from "../../strings/live-desk.ts";
import { FailedRead } from "../controls/failed-read.tsx";
import { ONCE, useAnswer } from "../controls/use-answer.ts";
import { useThrottled } from "../controls/use-throttled.ts";
import { FeedProposal, readFeeds, type Report } from "./feed-proposal.tsx";

/** Each shown proposal costs a preview. The next ones follow as these are dealt with. */
const PROPOSALS_SHOWN = 10;
const READ_EVERY_MS = 15_000;
/** A feed whose report is this much overdue has stopped. */
const OVERDUE_MS = 60_000;
const words = liveDesk.feeds;

/** How each feed is doing, and which matches wait for a person. */
export function Feeds() {
  const now = useThrottled(serverClock.now.value, READ_EVERY_MS);
  const { value, reload, problem } = useAnswer(readFeeds, [now], ONCE);
  if (!value || value.items.length === 0) return <FailedRead problem={problem} />;
  return (
    <section class="card panel" data-testid="feeds">
      <h2>{words.title}</h2>
      {value.items.map(({ name, lastSuccessAt, nextAt, reportedAt, quotaLeft, error, ...news }) => (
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
          <News feed={name} news={news} onDone={reload} />
        </div>
      ))}
    </section>
  );
}

function News(props: {
  feed: string;
  news: Pick<Report, "notices" | "proposals" | "waiting">;
  onDone: () => void;
}) {
  const { notices = [], proposals = [], waiting } = props.news;
  const others = waiting.filter((match) => !proposals.some(({ ref }) => ref === match.ref));
  return (
    <>
      {notices.length > 0 && <p class="loss">{notices.join(" ")}</p>}
      {proposals.slice(0, PROPOSALS_SHOWN).map((proposal) => (
        <FeedProposal
          key={`${proposal.kind} ${proposal.fixtureId}`}
          feed={props.feed}
          proposal={proposal}
          onDone={props.onDone}
        />
      ))}
      {proposals.length > PROPOSALS_SHOWN && <p>{words.more(proposals.length - PROPOSALS_SHOWN)}</p>}
      {others.map((match) => (
        <p key={match.ref} class="note warn">{`${match.name}: ${match.reason}`}</p>
      ))}
    </>
  );
}
