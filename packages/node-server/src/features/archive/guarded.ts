// The routes in `contract.ts` that can need a second admin.
import type { GuardedRoutes } from "../approvals/guarded.ts";
import type { ARCHIVE_ROUTES } from "./contract.ts";
import { wireTime } from "../../contract/wire-time.ts";
import { tryCommand } from "../approvals/checks.ts";

export const GUARDED_ARCHIVE: GuardedRoutes<typeof ARCHIVE_ROUTES> = {
  "POST /api/admin/archive/forget": {
    waits: "aDay",
    check: ({ body: { before, reason } }, scene) =>
      tryCommand(scene, "forgetArchive", { before: wireTime(before, "/before"), reason }),
    stops: null,
    holds: null,
    summary: ({ body }, { time }) => ({
      title: "Delete old records",
      values: [["Records from before", time(body.before)]],
      warnings: ["They are deleted permanently, on all machines."],
    }),
  },
};
