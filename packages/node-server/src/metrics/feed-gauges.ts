import type { FeedView } from "@quorumbook/betting-core";
import type { Registry } from "@prometheus-io/client";
import { addLabelledGauge } from "./labelled-gauge.ts";

const GAUGES: readonly (readonly [
  name: string,
  help: string,
  valueOf: (feed: FeedView) => number | undefined,
])[] = [
  [
    "quorumbook_feed_last_success_seconds",
    "When its source last responded, since 1970",
    ({ lastSuccessAt = 0 }) => lastSuccessAt / 1000,
  ],
  [
    "quorumbook_feed_next_report_seconds",
    "When it is due to report again, since 1970",
    ({ nextAt }) => nextAt && nextAt / 1000,
  ],
  [
    "quorumbook_feed_quota_left",
    "Requests or credits that its source still allows",
    ({ quotaLeft }) => quotaLeft,
  ],
  [
    "quorumbook_feed_waiting_matches",
    "Matches that wait for a person, 50 at most",
    ({ waiting }) => waiting.length,
  ],
  ["quorumbook_feed_notices", "Notices that its source is not current", ({ notices = [] }) => notices.length],
];

export function addFeedGauges(registry: Registry, feeds: () => readonly FeedView[]): void {
  for (const [name, help, valueOf] of GAUGES)
    addLabelledGauge(registry, [name, "feed", help], () => feeds().map((feed) => [feed.name, valueOf(feed)]));
}
