// POST /api/auth/register: a new bettor, logged in at once.
import { limitKeyOf } from "@quorumbook/server-kit";
import { registerAccount } from "../accounts/register-account.ts";
import { logAudit } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { OVERLOADED, ProblemError } from "../http/problem.ts";
import { originOf } from "../http/request-origin.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { readShownName } from "../names/read-shown-name.ts";
import { usernameKey } from "../contract/user.ts";
import { notAdmitted, requireAdmission } from "../admission/admission.ts";
import { REGISTER_ROUTES } from "./contract.ts";
import { openSession } from "../admission/open-session.ts";
import { refuseWeakPassword } from "../admission/refuse-weak-password.ts";

/** @param perMinute new accounts of one address */
export function registerRoute(app: App, services: Services, perMinute: number): void {
  serve(
    app,
    REGISTER_ROUTES,
    {
      "POST /api/auth/register": async (request, reply) => {
        const refusal = await services.challenge.refuse(request, "register");
        if (refusal !== undefined) throw new ProblemError(refusal);
        const admission = await requireAdmission(services, request.body);
        if ((await services.room?.isReserved(request.body)) === true) throw notAdmitted("username_taken");
        refuseWeakPassword("/password", request.body.password, services.passwordLengthMin);
        const registration = { ...request.body, origin: originOf(request) };
        const shownName = readShownName(request.body.shownName);
        const verified = await registerAccount(services.accounts, registration, { ...admission, shownName });
        if (verified === "full") throw new ProblemError(OVERLOADED);
        if (typeof verified === "string") throw notAdmitted(verified);
        services.metrics.registrations.inc();
        logAudit(request, { action: "user_created", userId: verified.user.id });
        services.familiar.remember(usernameKey(verified.user.username), limitKeyOf(request.ip));
        return await openSession(services, verified, request, reply);
      },
    },
    // A whole room may share one address, so there the invitation's places are the limit.
    services.room === undefined ? { perMinute } : {},
  );
}
