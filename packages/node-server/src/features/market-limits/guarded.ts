// The routes in `contract.ts` that can need a second admin.
import { type Book, gameId, minorUnits } from "@quorumbook/betting-core";
import { isRaised, limitOf } from "../../security/approval-limits.ts";
import type { GuardedRoutes, Scene, Value } from "../approvals/guarded.ts";
import { marketName, matchName } from "../approvals/lookups.ts";
import { HIGH_LIMIT } from "../approvals/risks.ts";
import type { MARKET_LIMIT_ROUTES } from "./contract.ts";
import { tryCommand } from "../approvals/checks.ts";
import { refuseChanged } from "../edits/edit.ts";
import { limitEdit } from "./limit-edit.ts";

export const GUARDED_MARKET_LIMITS: GuardedRoutes<typeof MARKET_LIMIT_ROUTES> = {
  "PUT /api/games/:id/limit": {
    risks: ({ params, body }, { book }) => ({
      bankroll: isRaised(book, body) && body.marginMax > limitOfGame(book, params.id) && HIGH_LIMIT,
    }),
    waits: "briefly",
    check: ({ params, body: { marginMax, reason } }, scene) =>
      tryCommand(scene, "setMarginMax", {
        gameId: gameId(params.id),
        marginMax: minorUnits(marginMax),
        reason,
      }),
    stops: null,
    holds: null,
    summary: ({ params: { id }, body }, scene) => ({
      title: "Raise a limit",
      subject: marketName(scene, id),
      values: [limitValue(scene, body.marginMax, limitOf(scene.book.game(gameId(id))?.pricing))],
    }),
  },
  "PUT /api/fixtures/:id/limit": {
    // Markets that come later get the limit too, so it is never just a lower one.
    risks: ({ body }, { book }) => ({ bankroll: isRaised(book, body) && HIGH_LIMIT }),
    waits: "briefly",
    check({ params, body }, scene) {
      refuseChanged(limitEdit(scene.book, params.id, body), scene);
      tryCommand(scene, "setMarginMax", {
        fixtureId: params.id,
        marginMax: minorUnits(body.marginMax),
        reason: body.reason,
      });
    },
    stops: null,
    holds: null,
    summary: ({ params: { id }, body }, scene) => ({
      title: "Raise a limit",
      subject: matchName(scene, id),
      values: [limitValue(scene, body.marginMax, scene.book.fixture(id) && scene.book.highestLimit(id))],
      notes: ["Each market of the match gets this limit, also one that is opened later."],
    }),
  },
};

function limitOfGame(book: Book, id: number): number {
  return limitOf(book.game(gameId(id))?.pricing);
}

function limitValue({ money }: Scene, after: number, before: number | undefined): Value {
  return [
    "Most that the house may lose on a market",
    money(after),
    before === undefined ? undefined : money(before),
  ];
}
