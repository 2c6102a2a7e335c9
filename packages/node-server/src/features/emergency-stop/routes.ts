// The handlers of the routes in `contract.ts`.
import { useOfKey } from "@quorumbook/betting-core/internal";
import { ProblemError } from "../../contract/problem-codes.ts";
import type { App } from "../../http/app-type.ts";
import { refuseIfGivenUp } from "../../http/given-up.ts";
import { serve } from "../../http/serve.ts";
import type { Identity } from "../../security/identity.ts";
import type { SiteServices } from "../../services/site-services.ts";
import { EMERGENCY_STOP_ROUTES } from "./contract.ts";
import { authorOf, mayEndAny } from "./may-end.ts";
import { emergencyStopAnswer } from "./stop-answer.ts";

export function emergencyStopRoutes(app: App, services: SiteServices): void {
  serve(app, services, EMERGENCY_STOP_ROUTES, {
    "GET /api/admin/emergency-stop"(_request, { reply }) {
      const emergencyStop = emergencyStopAnswer(services, reply.request.identity as Identity);
      return { ...(emergencyStop && { emergencyStop }) };
    },
    async "POST /api/admin/emergency-stop"({ body }, { actor, asker, deadline, reply }) {
      const { emergencyStop, gateway, machine } = services;
      await gateway.barrier(deadline);
      refuseIfGivenUp(machine.book, asker);
      // A late copy must take back nothing that staff have done since, least of all the end of the stop.
      const isRetry =
        asker.key !== undefined && useOfKey(machine.book, { actor, key: asker.key }) !== undefined;
      const { fixtures, games, isLasting } = isRetry
        ? { ...emergencyStop.covered, isLasting: true }
        : await emergencyStop.pull(body.reason, asker, authorOf(reply.request.identity as Identity));
      return { fixtures, games: games.length, isLasting };
    },
    async "POST /api/admin/emergency-stop/end"({ body }, { actor, deadline, fromFeed, reply }) {
      await services.gateway.barrier(deadline);
      const identity = reply.request.identity as Identity;
      const owner = !mayEndAny(identity) && { ifOnlyBy: authorOf(identity) };
      const reopened = await services.emergencyStop.end({ actor, ...fromFeed, ...body, ...owner });
      if (reopened === "foreign") {
        const detail =
          "Somebody else has pulled the emergency stop, so only an admin who is signed in can end it.";
        throw new ProblemError({ code: "forbidden", detail, facts: { role: identity.role } });
      }
      return { changed: reopened !== undefined, fixtures: 0, games: 0, ...reopened };
    },
  });
}
