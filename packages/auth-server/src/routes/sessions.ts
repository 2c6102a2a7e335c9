// GET /api/auth/sessions and DELETE /api/auth/sessions/{id}: list and end a user's own sessions.
import { callerOf } from "../http/authenticate.ts";
import { logAudit } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { ProblemError } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { SESSION_ROUTES, SESSIONS_MAX } from "./contract.ts";

export function sessionsRoutes(app: App, services: Services): void {
  const { accounts, sessions } = services;
  const time = (at: number) => new Date(at).toISOString();

  serve(app, SESSION_ROUTES, {
    "GET /api/auth/sessions": async (request) => {
      const { user, sessionId } = callerOf(request);
      const found = await sessions.list(user.id, accounts.clock(), SESSIONS_MAX);
      const items = found.map(({ id, device, address, startedAt, usedAt, expiresAt }) => ({
        id,
        device,
        address,
        startedAt: time(startedAt),
        usedAt: time(usedAt),
        expiresAt: time(expiresAt),
        isThisOne: id === sessionId,
      }));
      return { items };
    },

    "DELETE /api/auth/sessions/:id": async (request) => {
      const { user } = callerOf(request);
      const by = { at: accounts.clock(), origin: originOf(request) };
      if (!(await sessions.end(user.id, request.params.id, by))) {
        throw new ProblemError({ code: "not_found", detail: "You have no session with this id." });
      }
      logAudit(request, { action: "session_ended", userId: user.id });
    },
  });
}
