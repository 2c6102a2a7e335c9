// The route by which a program follows the book: see docs/guides/changes.md.
import type { Routes } from "../../contract/route.ts";
import { ChangesPage, ChangesQuery } from "./schemas.ts";

export const CHANGE_ROUTES = {
  "GET /api/admin/changes": {
    summary: "All that has changed, oldest first: balances, bets, payouts, results and payments",
    description:
      "Any node gives the same items for a cursor. The payouts of a result come before the result's own item. " +
      "Read on while `hasMore` is true, even after an empty page, and then ask with `wait`. " +
      "After a restore or a rollback, an older cursor gets `cursor_outdated`, which says where to resume. " +
      "docs/guides/changes.md explains each type of item.",
    query: ChangesQuery,
    answer: ChangesPage,
    access: "admin",
    scopes: ["read", "games"],
    staff: [],
  },
} as const satisfies Routes;
