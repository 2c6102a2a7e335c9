// PUT /api/auth/password: changes the password.
import { changePassword } from "../accounts/change-password.ts";
import { callerOf } from "../http/authenticate.ts";
import { logAudit } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { clearRefreshCookie } from "../http/cookies.ts";
import { originOf } from "../http/request-origin.ts";
import { NoContent, NoQuery, PasswordBody, problemAnswers } from "../http/schemas.ts";
import type { Services } from "../http/services.ts";
import { unconfirmed } from "./unconfirmed.ts";
import { refuseWeakPassword } from "./refuse-weak-password.ts";

export function passwordRoute(app: App, services: Services): void {
  app.put(
    "/password",
    {
      config: { needs: "token" },
      schema: {
        summary: "Change the password; ends every login",
        security: [{ accessToken: [] }],
        querystring: NoQuery,
        body: PasswordBody,
        response: {
          204: NoContent,
          ...problemAnswers(
            "invalid_request",
            "unauthenticated",
            "wrong_password",
            "rate_limited",
            "overloaded",
          ),
        },
      },
    },
    async (request, reply) => {
      refuseWeakPassword("/newPassword", request.body.newPassword, services.passwordLengthMin);
      const change = { userId: callerOf(request).user.id, origin: originOf(request), ...request.body };
      const outcome = await changePassword(services.accounts, services.wrongAttempts, change);
      if (outcome !== "changed") throw unconfirmed(outcome);
      logAudit(request, { action: "password_changed", userId: change.userId });
      clearRefreshCookie(request, reply);
      return await reply.code(204).send(null);
    },
  );
}
