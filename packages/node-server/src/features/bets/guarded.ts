// The routes in `contract.ts` that can need a second admin.
import { betId } from "@quorumbook/betting-core";
import type { Draft, GuardedRoutes, Scene } from "../approvals/guarded.ts";
import { gainOf, labelOf, marketName, oddsText } from "../approvals/lookups.ts";
import { statusValues, voiding } from "../approvals/voids.ts";
import { wireOdds } from "../games/wire-pricing.ts";
import type { BET_ROUTES } from "./contract.ts";
import { refused } from "../../http/route-steps.ts";
import { tryCommand } from "../approvals/checks.ts";
import { aboutNoSale } from "./sales.ts";

export const GUARDED_BETS: GuardedRoutes<typeof BET_ROUTES> = {
  "POST /api/admin/bets/:id/void": {
    check({ params, body: { gameId: meant, odds, ...fields } }, scene) {
      const id = betId(params.id);
      if (meant !== undefined && scene.book.bet(id)?.gameId !== meant)
        throw refused({ code: "bet_not_found", betId: id });
      tryCommand(scene, "voidBet", {
        betId: id,
        ...fields,
        ...(odds !== undefined && { odds: wireOdds(odds, "/odds") }),
      });
    },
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
    check: ({ params: { id }, body }, scene) =>
      Promise.try(() => tryCommand(scene, "voidSale", { betId: betId(id), ...body })).catch(
        aboutNoSale(`Bet ${id}`),
      ),
    ...voiding(
      ({ params }) => ({ type: "voidSale", betId: betId(params.id) }),
      ({ params }, scene) => betDraft(scene, params.id, "Void a cash-out", "stands again"),
    ),
  },
};

function betDraft(scene: Scene, id: number, title: string, after: string): Draft {
  const { book, money } = scene;
  const bet = book.bet(betId(id));
  if (bet === undefined) return { title };
  const label = labelOf(book.game(bet.gameId), bet.outcome);
  return {
    title,
    subject: `${money(bet.stake)} on ${label} at ${oddsText(bet.odds)} (bet ${id}, ${marketName(scene, bet.gameId)})`,
    values: statusValues(scene, bet, after),
    gains: gainOf(bet.userId),
  };
}
