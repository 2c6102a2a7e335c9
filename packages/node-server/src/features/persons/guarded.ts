// The routes in `contract.ts` that can need a second admin.
import type { UserId } from "@quorumbook/betting-core";
import type { GuardedRoutes } from "../approvals/guarded.ts";
import { gainOf } from "../approvals/lookups.ts";
import { underEveryWord } from "../approvals/risks.ts";
import type { PERSON_ROUTES } from "./contract.ts";
import { wireTime } from "../../contract/wire-time.ts";
import { tryCommand } from "../approvals/checks.ts";

export const GUARDED_PERSONS: GuardedRoutes<typeof PERSON_ROUTES> = {
  "POST /api/admin/users/:id/lift-break": {
    risks: () => underEveryWord("An exclusion would end early."),
    isAlwaysRisky: true,
    waits: "aDay",
    check: ({ params, body: { until, keepUntil, ...fields } }, scene) =>
      tryCommand(scene, "liftBreak", {
        userId: params.id as UserId,
        ...fields,
        until: wireTime(until, "/until"),
        ...(keepUntil !== undefined && { keepUntil: wireTime(keepUntil, "/keepUntil") }),
      }),
    stops: null,
    holds: null,
    summary: ({ params, body: { by, until, keepUntil } }, { time }) => ({
      title: keepUntil === undefined ? "Lift an exclusion" : "Shorten an exclusion",
      values: [
        ["Set by", by === "staff" ? "staff" : "a register"],
        ["Ends", keepUntil === undefined ? "now" : time(keepUntil), time(until)],
      ],
      gains: gainOf(params.id),
    }),
  },
  "POST /api/admin/users/:id/unlink": {
    risks: () => underEveryWord("The exclusions and limits of one account would stop holding for the other."),
    isAlwaysRisky: true,
    waits: "aDay",
    check: ({ params, body: { together = [], reason } }, scene) =>
      tryCommand(scene, "partAccounts", { userIds: [params.id, ...together] as UserId[], reason }),
    stops: null,
    holds: null,
    summary: ({ params, body: { together = [] } }) => ({
      title: "Unlink an account from its person",
      gains: new Map([params.id, ...together].map((userId) => [userId as UserId, 0])),
      notes: [
        "These accounts then no longer share the exclusions and limits of the person's other accounts.",
      ],
    }),
  },
};
