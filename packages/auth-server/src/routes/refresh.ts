// POST /api/auth/refresh: exchanges the cookie for a new access token and a new cookie.
import type { App } from "../http/fastify-types.ts";
import { ProblemError, UNAUTHENTICATED } from "../http/problem.ts";
import {
  clearRefreshCookie,
  hasSignedInCookie,
  readRefreshCookie,
  setRefreshCookie,
  setSignedInCookie,
} from "../http/cookies.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { REFRESH_ROUTES } from "./contract.ts";

export function refreshRoute(
  app: App,
  { accessTokens, accounts, refreshTokens, secondFactors }: Services,
): void {
  serve(app, REFRESH_ROUTES, {
    "POST /api/auth/refresh": async (request, reply) => {
      const renewalId = request.headers["renewal-id"]?.toString();
      const rotated = await refreshTokens.rotate(readRefreshCookie(request) ?? "", renewalId);
      if (rotated === "too_often") {
        const detail = "This session was renewed too often. Try again in a minute with the same cookie.";
        throw new ProblemError({ code: "rate_limited", detail, retryAfter: 60 });
      }
      if (rotated === undefined || rotated.user.disabled) {
        clearRefreshCookie(request, reply);
        throw new ProblemError(UNAUTHENTICATED);
      }
      setRefreshCookie(request, reply, rotated, accounts.clock());
      // Otherwise a response that arrives after a sign-out would bring the cookie back.
      if (!hasSignedInCookie(request)) setSignedInCookie(request, reply, rotated, accounts.clock());
      const role = secondFactors.roleIn(rotated.user, rotated.isProved);
      return await accessTokens.issue(rotated.user, rotated, role, rotated.isProved);
    },
  });
}
