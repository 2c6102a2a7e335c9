// The routes that move the limit of a market or a match: see docs/reference/pricing.md.

import { IfUnchanged } from "@quorumbook/server-kit/edit-schemas";
import { IdParams } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { AmountOrZero, closed, Count, Id, Text } from "../../contract/scalars.ts";

import { Type } from "typebox";

const limit = {
  params: IdParams,
  description:
    "A limit below the present margin is refused. A limit that is set on a fixture also holds for its " +
    "later markets that name no margin.",
  body: closed({ marginMax: AmountOrZero, reason: Text }),
  answer: closed({
    marginMax: Count,
    gameIds: Type.Array(Id, { description: "The games that have this limit now" }),
  }),
  access: "admin",
  scopes: [],
  staff: ["trader"],
  key: "optional",
  secondPerson: "ifRisky",
} as const;

export const MARKET_LIMIT_ROUTES = {
  "PUT /api/games/:id/limit": { ...limit, summary: "Sets the most that the house may lose on a quoted game" },
  "PUT /api/fixtures/:id/limit": {
    ...limit,
    summary: "Sets that limit for each quoted market of a fixture",
    body: closed({ ...limit.body.properties, ifUnchanged: IfUnchanged }),
  },
} as const satisfies Routes;
