// PUT /api/auth/password: changes the password.
import { changePassword } from "../accounts/change-password.ts";
import { callerOf } from "../http/authenticate.ts";
import { logAudit } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { clearRefreshCookie } from "../http/cookies.ts";
import { originOf } from "../http/request-origin.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { tellOwner } from "../recovery/tell-owner.ts";
import { PASSWORD_ROUTES } from "./contract.ts";
import { unconfirmed } from "../admission/unconfirmed.ts";
import { refuseWeakPassword } from "../admission/refuse-weak-password.ts";

export function passwordRoute(app: App, services: Services): void {
  serve(app, PASSWORD_ROUTES, {
    "PUT /api/auth/password": async (request, reply) => {
      refuseWeakPassword("/newPassword", request.body.newPassword, services.passwordLengthMin);
      const change = { userId: callerOf(request).user.id, origin: originOf(request), ...request.body };
      const outcome = await changePassword(services.accounts, services.wrongAttempts, change);
      if (outcome !== "changed") throw unconfirmed(outcome);
      logAudit(request, { action: "password_changed", userId: change.userId });
      await tellOwner(services, request, change.userId, "password");
      clearRefreshCookie(request, reply);
    },
  });
}
