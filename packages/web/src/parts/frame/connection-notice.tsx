import { cluster, streamState } from "../../page/client.ts";
import { formatTimeOfDay } from "../../text/time.ts";
import { router } from "../../page/routing.ts";
import { strings } from "../../strings/first-load.ts";
import { polling } from "../../sync/sync.ts";

/** Shows connection problems in place of the search field. The round says by itself what becomes of a pick. */
export function ConnectionNotice() {
  const [state, title, detail] = describe();
  return (
    <p
      class={title === undefined ? "visually-hidden" : "connection"}
      role="status"
      data-testid="connection"
      data-state={state}
    >
      {title !== undefined && (
        <>
          <strong>{title}</strong> {router.route.value.page !== "round" && <span>{detail}</span>}
        </>
      )}
    </p>
  );
}

function describe(): [state: string, title?: string, detail?: string] {
  const words = strings.connection;
  const stream = streamState.value;
  const polled = polling.value;
  if (polled !== "answered") {
    const since = polled?.silentSince ?? (stream.type === "stale" ? stream.since : null);
    if (since !== null) return ["offline", words.offline(formatTimeOfDay(since)), words.offlineDetail];
  }
  // Without a majority there is no leader.
  if (cluster.cluster.value?.leader === null) return ["delayed", words.delayed, words.delayedDetail];
  return polled === "answered" ? ["polling", words.polling, words.pollingDetail] : [stream.type];
}
