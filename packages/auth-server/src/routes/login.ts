// POST /api/auth/login: name and password for a session.
import { limitKeyOf } from "@quorumbook/server-kit";
import { logIn } from "../accounts/log-in.ts";
import { readDeviceCookie } from "../http/cookies.ts";
import { logAudit, recordFailedLogin } from "../http/audit-events.ts";
import type { App } from "../http/fastify-types.ts";
import { ACCOUNT_DISABLED, INVALID_CREDENTIALS, OVERLOADED, ProblemError } from "../http/problem.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { LOGIN_ROUTES } from "./contract.ts";
import { proveSecondFactor } from "../admission/prove-second-factor.ts";
import { openSession } from "../admission/open-session.ts";

export function loginRoute(app: App, services: Services): void {
  const { accounts, wrongAttempts, addressQueue, familiar, challenge, metrics } = services;
  const guard = { limiter: wrongAttempts, addresses: addressQueue, familiar };
  serve(app, LOGIN_ROUTES, {
    "POST /api/auth/login": async (request, reply) => {
      const refusal = await challenge.refuse(request, "login");
      if (refusal !== undefined) throw new ProblemError(refusal);
      const address = limitKeyOf(request.ip);
      const device = readDeviceCookie(request);
      const outcome = await logIn(accounts, guard, { ...request.body, address, device });
      if (!("refusal" in outcome)) {
        const isProved = await proveSecondFactor(
          services,
          request,
          outcome.user.id,
          request.body.secondFactor,
        );
        metrics.logins.inc({ outcome: "ok" });
        logAudit(request, { action: "logged_in", userId: outcome.user.id });
        return await openSession(services, outcome, request, reply, isProved);
      }
      metrics.logins.inc({ outcome: outcome.refusal });
      const userId = "userId" in outcome ? outcome.userId : undefined;
      recordFailedLogin(services, request, outcome.refusal, userId);
      switch (outcome.refusal) {
        case "wrong":
          throw new ProblemError(INVALID_CREDENTIALS);
        case "disabled":
          throw new ProblemError(ACCOUNT_DISABLED);
        case "full":
          throw new ProblemError(OVERLOADED);
        case "limited":
          throw new ProblemError({
            code: "rate_limited",
            detail: "Too many wrong logins for this name or from this address.",
            retryAfter: outcome.retryAfter,
          });
        default:
          return outcome satisfies never;
      }
    },
  });
}
