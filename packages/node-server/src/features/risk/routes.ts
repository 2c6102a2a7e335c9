// The handlers of the routes in `contract.ts`.
import { gameId, type UserId } from "@quorumbook/betting-core";
import type { Static } from "typebox";
import type { App } from "../../app/app.ts";
import { accountOf } from "../../http/account-of.ts";
import { logTime, orThrow } from "../../http/route-steps.ts";
import { serve } from "../../http/serve.ts";
import type { Services } from "../../services.ts";
import { RISK_ROUTES } from "./contract.ts";
import type { CapsBody } from "./schemas.ts";

export function riskRoutes(app: App, services: Services): void {
  const capsOf = (user: UserId, { picks }: Static<typeof CapsBody>) => ({
    picks: picks.map((pick) => {
      const { risk } = services.machine.book;
      return {
        ...pick,
        ...orThrow(risk.largestStake(user, gameId(pick.gameId), pick.outcome, logTime(services))),
      };
    }),
  });
  serve(app, services, RISK_ROUTES, {
    "POST /api/caps": ({ body }, { actor }) => capsOf(actor, body),
    "POST /api/admin/users/:id/caps": ({ params, body }) =>
      capsOf(accountOf(services, params.id).userId, body),
  });
}
