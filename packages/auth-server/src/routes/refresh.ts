// POST /api/auth/refresh: exchanges the cookie for a new access token and a new cookie.
import type { App } from "../http/fastify-types.ts";
import { ProblemError, UNAUTHENTICATED } from "../http/problem.ts";
import { clearRefreshCookie, readRefreshCookie, setRefreshCookie } from "../http/cookies.ts";
import { NoBody, NoQuery, problemAnswers, TokenAnswer } from "../http/schemas.ts";
import type { Services } from "../http/services.ts";

export function refreshRoute(
  app: App,
  { accessTokens, accounts, refreshTokens, secondFactors }: Services,
): void {
  app.post(
    "/refresh",
    {
      schema: {
        summary: "Exchange the refresh cookie for a new access token",
        security: [{ refreshCookie: [] }],
        querystring: NoQuery,
        body: NoBody,
        response: {
          200: TokenAnswer,
          ...problemAnswers("invalid_request", "unauthenticated", "rate_limited"),
        },
      },
    },
    async (request, reply) => {
      const rotated = await refreshTokens.rotate(readRefreshCookie(request) ?? "");
      if (rotated === "too_often") {
        const detail = "This session was renewed too often. Try again in a minute with the same cookie.";
        throw new ProblemError({ code: "rate_limited", detail, retryAfter: 60 });
      }
      if (rotated === undefined || rotated.user.disabled) {
        clearRefreshCookie(request, reply);
        throw new ProblemError(UNAUTHENTICATED);
      }
      setRefreshCookie(request, reply, rotated, accounts.clock());
      const role = secondFactors.roleIn(rotated.user, rotated.isProved);
      return await accessTokens.issue(rotated.user, rotated, role);
    },
  );
}
