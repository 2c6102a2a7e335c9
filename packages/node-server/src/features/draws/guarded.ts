// The routes in `contract.ts` that can need a second admin.
import { gameId } from "@quorumbook/betting-core";
import type { GuardedRoutes } from "../approvals/guarded.ts";
import { marketName } from "../approvals/lookups.ts";
import type { DRAW_ROUTES } from "./contract.ts";
import { drawableGame } from "./draw-by-house.ts";

export const GUARDED_DRAWS: GuardedRoutes<typeof DRAW_ROUTES> = {
  // Nobody knows the winner before the approval, so a bet that comes meanwhile is a fair one.
  "POST /api/games/:id/draw": {
    check: ({ params }, { book }) => void drawableGame(book, gameId(params.id)),
    stops: null,
    holds: null,
    summary: ({ params: { id } }, scene) => ({
      title: "Draw a winner",
      subject: marketName(scene, id),
      values: [["Staked", scene.money(scene.book.game(gameId(id))?.totalStaked ?? 0)]],
      notes: ["The market closes, and chance decides whose bets are paid."],
    }),
  },
};
