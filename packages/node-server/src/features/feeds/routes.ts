// The handlers of the routes in `contract.ts`.

import type { FeedView } from "@quorumbook/betting-core";
import { timeToWire } from "../../contract/times.ts";
import { wireTime } from "../../contract/wire-time.ts";
import type { App } from "../../http/app.ts";
import { serve } from "../../http/serve.ts";
import type { Services } from "../../services.ts";
import { FEED_ROUTES } from "./contract.ts";

export function feedRoutes(app: App, services: Services): void {
  const feedsNow = () => ({ items: services.machine.book.feeds().map(feedAnswer) });
  serve(app, services, FEED_ROUTES, {
    "GET /api/feeds": () => ({ items: feedsNow().items.map(({ name, credit }) => ({ name, credit })) }),
    "GET /api/admin/feeds": feedsNow,
    async "PUT /api/feeds/:name"({ params, body }, { submit }) {
      const { lastSuccessAt, nextAt, validMs, waiting = [], ...others } = body;
      const report = {
        ...others,
        waiting,
        ...(lastSuccessAt !== undefined && { lastSuccessAt: wireTime(lastSuccessAt, "/lastSuccessAt") }),
        ...(nextAt !== undefined && { nextAt: wireTime(nextAt, "/nextAt") }),
      };
      await submit("reportFeed", { name: params.name, report, ...(validMs !== undefined && { validMs }) });
      return feedsNow();
    },
    async "DELETE /api/feeds/:name"({ params }, { submit }) {
      await submit("reportFeed", { name: params.name });
      return feedsNow();
    },
  });
}

function feedAnswer(feed: FeedView) {
  const { name, credit = null, quotaLeft = null, error = null } = feed;
  const timeOrNull = (at: number | undefined) => (at === undefined ? null : timeToWire(at));
  return {
    name,
    credit,
    reportedAt: timeToWire(feed.reportedAt),
    lastSuccessAt: timeOrNull(feed.lastSuccessAt),
    nextAt: timeOrNull(feed.nextAt),
    validUntil: timeOrNull(feed.validUntil),
    quotaLeft,
    error,
    waiting: [...feed.waiting],
  };
}
