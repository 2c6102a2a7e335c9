// The routes in `contract.ts` that can need a second admin.
import type { GuardedRoutes } from "../approvals/guarded.ts";
import { A_DAY, briefly } from "../approvals/watched.ts";
import type { SEASON_ROUTES } from "./contract.ts";
import { tryCommand } from "../approvals/checks.ts";

export const GUARDED_CLUB: GuardedRoutes<typeof SEASON_ROUTES> = {
  // Only a book with play money has seasons, so no withdrawal can need a balance that is levelled.
  "POST /api/admin/seasons": {
    waits: ({ body }) => (body.voidOpen === true ? briefly({}) : A_DAY),
    check({ body: { season, voidOpen } }, scene) {
      const next = scene.book.club.nextSeason();
      // The open bets are its only obstacle then, and the request voids them first.
      if (voidOpen === true && season === next.number && next.refusal === undefined) return;
      tryCommand(scene, "startSeason", { season });
    },
    stops: null,
    holds: null,
    summary: ({ body }) => ({
      title: "Start a season",
      values: [["Season", `${body.season}`]],
      warnings: [
        "Every member's balance is set to the same starting amount.",
        body.voidOpen && "All open bets are voided first.",
      ],
    }),
  },
};
