// The handler of the route in `contract.ts`.

import { timeToWire } from "../../contract/times.ts";
import { wireTime } from "../../contract/wire-time.ts";
import type { App } from "../../app/app.ts";
import { serve } from "../../http/serve.ts";
import type { Services } from "../../services.ts";
import { OFFER_ROUTES } from "./contract.ts";

export function offerRoutes(app: App, services: Services): void {
  serve(app, services, OFFER_ROUTES, {
    "GET /api/offer"({ query: { resultsFrom, cursor = "0-0" } }) {
      // The cursor holds the start too, so that no match is skipped when the one at the cursor is moved.
      const [startsAt = 0, id = 0] = cursor.split("-").map(Number);
      const { competitions, next } = services.machine.book.offer({
        from: { startsAt, id },
        ...(resultsFrom !== undefined && { resultsFrom: wireTime(resultsFrom, "/resultsFrom") }),
      });
      return {
        competitions: competitions.map((competition) => ({
          ...competition,
          fixtures: competition.fixtures.map((row) => ({ ...row, startsAt: timeToWire(row.startsAt) })),
        })),
        nextCursor: next && `${next.startsAt}-${next.id}`,
        nextStartsAt: next && timeToWire(next.startsAt),
      };
    },
  });
}
