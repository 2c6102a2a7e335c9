// The routes in `contract.ts` that can need a second admin.
import type { GuardedRoutes } from "../approvals/guarded.ts";
import type { ARCHIVE_ROUTES } from "./contract.ts";

export const GUARDED_ARCHIVE: GuardedRoutes<typeof ARCHIVE_ROUTES> = {
  "POST /api/admin/archive/forget": {
    waits: "aDay",
    stops: null,
    holds: null,
    summary: ({ body }, { time }) => ({
      title: "Delete old records",
      values: [["Records from before", time(body.before)]],
      warnings: ["They are deleted permanently, on all machines."],
    }),
  },
};
