// The routes in `contract.ts` that can need a second admin.
import { wireTime } from "../../contract/wire-time.ts";
import { asPreviewed } from "../approvals/effects.ts";
import type { Draft, GuardedRoutes } from "../approvals/guarded.ts";
import { heldByDecision } from "../approvals/held-money.ts";
import { counted, gainsOf, matchName, orRefusal } from "../approvals/lookups.ts";
import type { START_ROUTES } from "./contract.ts";
import { previewStart, startOf } from "./preview-start.ts";
import { requirePreviewed } from "../approvals/checks.ts";

export const GUARDED_STARTS: GuardedRoutes<typeof START_ROUTES> = {
  "POST /api/fixtures/:id/start": {
    risks: () => ({
      void: "Bets after this start become void.",
      settle: "The start decides which bets a result pays.",
    }),
    waits: "briefly",
    effect: ({ params, body }, services, call) =>
      asPreviewed(body, previewStart(services, call, startOf(params.id, body))),
    keys: (_request, key) => ({ keys: [key], mayGoOn: true }),
    check: async ({ params, body }, { services, call }) =>
      requirePreviewed(body, await previewStart(services, call, startOf(params.id, body))),
    stops: ({ params, body }) => ({
      starts: [{ fixtureId: params.id, startsAt: wireTime(body.startsAt, "/startsAt") }],
    }),
    holds: ({ params, body }, scene) =>
      heldByDecision(scene, { type: "start", start: startOf(params.id, body) }),
    async summary({ params: { id }, body }, scene) {
      const [start, listed] = [startOf(id, body), scene.book.fixture(id)?.startsAt];
      const preview = await orRefusal(() => previewStart(scene.services, scene.call, start));
      const draft: Draft = {
        title: "Record the real start",
        subject: matchName(scene, id),
        values: [["Start", scene.time(start.startsAt), listed && scene.time(listed)]],
      };
      if (typeof preview === "string") return { ...draft, previewHashes: [null] };
      const { voided, restored, picks, isDone, previewHash } = preview;
      return {
        ...draft,
        gains: await gainsOf(scene, { type: "start", start }),
        notes: [
          `Bets and cash-outs that become void: ${voided}. Those that stand again: ${restored}.`,
          picks !== undefined && `It may change the picks of ${counted(picks, "member")}.`,
        ],
        warnings: [!isDone && "These figures cover only the first 1000 bets, and more follow."],
        previewHashes: [previewHash],
      };
    },
  },
};
