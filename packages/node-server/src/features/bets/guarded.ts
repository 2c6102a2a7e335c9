// The routes in `contract.ts` that can need a second admin.
import { betId } from "@quorumbook/betting-core";
import type { Draft, GuardedRoutes, Scene } from "../approvals/guarded.ts";
import { gainOf, labelOf, marketName, oddsText, wouldRefuse } from "../approvals/lookups.ts";
import { statusValues, voiding } from "../approvals/voids.ts";
import { wireOdds } from "../games/wire-pricing.ts";
import type { BET_ROUTES } from "./contract.ts";

export const GUARDED_BETS: GuardedRoutes<typeof BET_ROUTES> = {
  "POST /api/admin/bets/:id/void": {
    ...voiding(
      ({ params, body: { odds } }) => ({
        type: "voidBet",
        betId: betId(params.id),
        ...(odds !== undefined && { odds: wireOdds(odds, "/odds") }),
      }),
      ({ params, body: { odds } }, scene) =>
        odds === undefined
          ? betDraft(scene, params.id, "Void a bet", "void")
          : betDraft(scene, params.id, "Correct the odds of a bet", `placed again at ${oddsText(odds, 1)}`),
    ),
  },
  "POST /api/admin/bets/:id/void-sale": {
    ...voiding(
      ({ params }) => ({ type: "voidSale", betId: betId(params.id) }),
      ({ params }, scene) => betDraft(scene, params.id, "Void a cash-out", "stands again"),
    ),
  },
};

function betDraft(scene: Scene, id: number, title: string, after: string): Draft {
  const { book, money } = scene;
  const bet = book.bet(betId(id));
  if (bet === undefined) return { title, warnings: [wouldRefuse(`There is no bet ${id}.`)] };
  const label = labelOf(book.game(bet.gameId), bet.outcome);
  return {
    title,
    subject: `${money(bet.stake)} on ${label} at ${oddsText(bet.odds)} (bet ${id}, ${marketName(scene, bet.gameId)})`,
    values: statusValues(scene, bet, after),
    gains: gainOf(bet.userId),
  };
}
