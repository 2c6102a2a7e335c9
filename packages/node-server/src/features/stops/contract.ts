// The list of what stops markets: see docs/reference/stops.md.
import { Type } from "typebox";
import { paging, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Id, pageOf } from "../../contract/scalars.ts";
import { StopAnswer, StopCause } from "./schemas.ts";

export const STOP_ROUTES = {
  "GET /api/admin/stops": {
    summary: "What keeps markets from taking bets, and who owns each stop",
    description:
      "With `fixtureId` or `gameId`, it lists the stops of that match or market. Otherwise a page has those of up to 200 " +
      "suspended markets, newest first, so a page can be empty although another follows, and a match can be on two pages.",
    query: closed({
      ...ReadQuery.properties,
      fixtureId: Type.Optional(Id),
      gameId: Type.Optional(Id),
      cause: Type.Optional(StopCause),
      cursor: paging.cursor,
    }),
    answer: pageOf(StopAnswer),
    access: "admin",
    scopes: ["read", "prices", "games"],
    staff: ["trader", "cashier", "support"],
  },
} as const satisfies Routes;
