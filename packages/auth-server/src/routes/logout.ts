// POST /api/auth/logout and /logout-all: the end of one login, or of all.
import { callerOf } from "../http/authenticate.ts";
import { logAudit } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { clearRefreshCookie, readRefreshCookie } from "../http/cookies.ts";
import { originOf } from "../http/request-origin.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { LOGOUT_ROUTES } from "./contract.ts";

export function logoutRoutes(app: App, services: Services): void {
  serve(app, LOGOUT_ROUTES, {
    "POST /api/auth/logout": async (request, reply) => {
      await services.refreshTokens.end(readRefreshCookie(request) ?? "");
      clearRefreshCookie(request, reply);
    },

    "POST /api/auth/logout-all": async (request, reply) => {
      const { id: userId } = callerOf(request).user;
      await services.refreshTokens.endAll(userId, originOf(request));
      logAudit(request, { action: "logged_out_everywhere", userId });
      clearRefreshCookie(request, reply);
    },
  });
}
