// POST /api/auth/logout and /logout-all: the end of one login, or of all.
import { callerOf } from "../http/authenticate.ts";
import { logAudit } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { clearRefreshCookie, readRefreshCookie } from "../http/cookies.ts";
import { originOf } from "../http/request-origin.ts";
import { NoBody, NoContent, NoQuery, problemAnswers } from "../http/schemas.ts";
import type { Services } from "../http/services.ts";

export function logoutRoutes(app: App, services: Services): void {
  app.post(
    "/logout",
    {
      schema: {
        summary: "End this login",
        description: "Works without a valid token.",
        querystring: NoQuery,
        body: NoBody,
        response: { 204: NoContent, ...problemAnswers("invalid_request") },
      },
    },
    async (request, reply) => {
      await services.refreshTokens.end(readRefreshCookie(request) ?? "");
      clearRefreshCookie(request, reply);
      return await reply.code(204).send(null);
    },
  );

  app.post(
    "/logout-all",
    {
      config: { needs: "token" },
      schema: {
        summary: "End every login of this user",
        security: [{ accessToken: [] }],
        querystring: NoQuery,
        body: NoBody,
        response: { 204: NoContent, ...problemAnswers("invalid_request", "unauthenticated") },
      },
    },
    async (request, reply) => {
      const { id: userId } = callerOf(request).user;
      await services.refreshTokens.endAll(userId, originOf(request));
      logAudit(request, { action: "logged_out_everywhere", userId });
      clearRefreshCookie(request, reply);
      return await reply.code(204).send(null);
    },
  );
}
