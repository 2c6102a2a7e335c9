// The route that reads what became of a write, without carrying it out.
import { Type } from "typebox";
import { ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed } from "../../contract/scalars.ts";

export const REQUEST_ROUTES = {
  "GET /api/requests/:key": {
    summary: "What became of my write with this idempotency key",
    description:
      "It carries nothing out, and includes every write that was decided before it. `unknown` is not final: " +
      "the request may still arrive, or its key may have expired, which takes at least an hour. " +
      "A list of prices, fixtures or results has no outcome under its own key.",
    params: closed({
      key: Type.String({ maxLength: 64, description: "The `Idempotency-Key` of the write" }),
    }),
    query: ReadQuery,
    answer: closed({
      status: Type.Enum(["accepted", "waiting", "rejected", "unknown"]),
      code: Type.Optional(Type.String({ description: "Why the book rejected it" })),
    }),
    access: "user",
    scopes: ["read", "bets"],
  },
} as const satisfies Routes;
