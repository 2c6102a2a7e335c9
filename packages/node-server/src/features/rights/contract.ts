// The route that tells a page what to offer: see docs/security/accounts.md.
import { Type } from "typebox";
import { ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed } from "../../contract/scalars.ts";

export const RIGHTS_ROUTES = {
  "GET /api/rights": {
    summary: "The routes of the game nodes that I may call",
    description: "The list holds for the present settings. The web page offers only these routes.",
    query: ReadQuery,
    answer: closed({
      routes: Type.Array(Type.String({ description: "Method and path, such as GET /api/games/:id" })),
      needApproval: Type.Optional(
        Type.Array(Type.String(), {
          description: "Those that always need a second admin. Absent if there are none",
        }),
      ),
    }),
    access: "user",
    scopes: ["read"],
  },
} as const satisfies Routes;
