// The routes in `contract.ts` that can need a second admin.
import { changedValues } from "../approvals/changed-values.ts";
import type { GuardedRoutes } from "../approvals/guarded.ts";
import { underEveryWord } from "../approvals/risks.ts";
import type { GUARD_ROUTES } from "./contract.ts";
import { weakeningOf } from "./weakening.ts";
import type { SiteServices } from "../../services/site-services.ts";

export const GUARDED_GUARDS: GuardedRoutes<typeof GUARD_ROUTES> = {
  "PUT /api/admin/guards": {
    risks: ({ body }, { book }) => underEveryWord(weakeningOf(book.guards(), body)),
    waits: "aDay",
    check: ({ body }, { services }) => (services as SiteServices).guards.refuseBelowSettings(body),
    stops: null,
    holds: null,
    summary: ({ body: { reason: _reason, ...change } }, scene) => ({
      title: "Change the guards",
      values: changedValues(scene, change, scene.book.guards()),
    }),
  },
};
