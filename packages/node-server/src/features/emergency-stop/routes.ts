// The handlers of the routes in `contract.ts`.
import { useOfKey } from "@quorumbook/betting-core/internal";
import { ProblemError } from "../../contract/problem-codes.ts";
import type { App } from "../../http/app-type.ts";
import { serve } from "../../http/serve.ts";
import type { Identity } from "../../security/identity.ts";
import type { SiteServices } from "../../services/site-services.ts";
import { EMERGENCY_STOP_ROUTES } from "./contract.ts";
import { authorOf, mayEnd } from "./may-end.ts";

export function emergencyStopRoutes(app: App, services: SiteServices): void {
  serve(app, services, EMERGENCY_STOP_ROUTES, {
    async "POST /api/admin/emergency-stop"({ body }, { actor, asker, deadline, reply }) {
      const { emergencyStop, gateway, machine } = services;
      await gateway.barrier(deadline);
      // A late copy must take back nothing that staff have done since, least of all the end of the stop.
      if (asker.key !== undefined && useOfKey(machine.book, { actor, key: asker.key }) !== undefined)
        return { ...emergencyStop.counts, isLasting: true };
      const author = authorOf(reply.request.identity as Identity);
      const { fixtures, games, isLasting } = await emergencyStop.pull(body.reason, actor, author);
      // Opening an open account changes nothing, but the book keeps its key for a day.
      if (asker.key !== undefined && isLasting) await gateway.submit({ type: "openAccount", ...asker });
      return { fixtures: fixtures.length, games: games.length, isLasting };
    },
    async "POST /api/admin/emergency-stop/end"({ body }, { actor, deadline, fromFeed, reply }) {
      await services.gateway.barrier(deadline);
      const identity = reply.request.identity as Identity;
      if (services.emergencyStop.pulledAt !== undefined && !mayEnd(services.emergencyStop, identity)) {
        const detail =
          "Somebody else has pulled the emergency stop, so only an admin who is signed in can end it.";
        throw new ProblemError({ code: "forbidden", detail, facts: { role: identity.role } });
      }
      const reopened = await services.emergencyStop.end({ actor, ...fromFeed }, body.seenIndex, body.reason);
      return { changed: reopened !== undefined, fixtures: 0, games: 0, ...reopened };
    },
  });
}
