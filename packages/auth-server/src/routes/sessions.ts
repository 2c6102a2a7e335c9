// GET /api/auth/sessions and DELETE /api/auth/sessions/{id}: list and end a user's own sessions.
import { callerOf } from "../http/authenticate.ts";
import { logAudit } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { ProblemError } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
import { NoContent, NoQuery, problemAnswers, SessionListAnswer, SessionParams } from "../http/schemas.ts";
import type { Services } from "../http/services.ts";

/** Only the most recently used are listed. Programs that log in often leave many. */
const SESSIONS_MAX = 100;

export function sessionsRoutes(app: App, services: Services): void {
  const { accounts, sessions } = services;
  const time = (at: number) => new Date(at).toISOString();

  app.get(
    "/sessions",
    {
      config: { needs: "token" },
      schema: {
        summary: "My sessions, most recently used first",
        description: `At most ${SESSIONS_MAX}.`,
        security: [{ accessToken: [] }],
        querystring: NoQuery,
        response: { 200: SessionListAnswer, ...problemAnswers("invalid_request", "unauthenticated") },
      },
    },
    async (request) => {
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
  );

  app.delete(
    "/sessions/:id",
    {
      config: { needs: "token" },
      schema: {
        summary: "End one of my sessions",
        security: [{ accessToken: [] }],
        querystring: NoQuery,
        params: SessionParams,
        response: {
          204: NoContent,
          ...problemAnswers("invalid_request", "unauthenticated", "not_found"),
        },
      },
    },
    async (request, reply) => {
      const { user } = callerOf(request);
      const by = { at: accounts.clock(), origin: originOf(request) };
      if (!(await sessions.end(user.id, request.params.id, by))) {
        throw new ProblemError({ code: "not_found", detail: "You have no session with this id." });
      }
      logAudit(request, { action: "session_ended", userId: user.id });
      return await reply.code(204).send(null);
    },
  );
}
