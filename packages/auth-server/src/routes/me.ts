// GET /api/auth/me: the token's user.
import { callerOf } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { MeAnswer, NoQuery, problemAnswers, toMeAnswer } from "../http/schemas.ts";

export function meRoute(app: App): void {
  app.get(
    "/me",
    {
      config: { needs: "token" },
      schema: {
        summary: "Who am I?",
        security: [{ accessToken: [] }],
        querystring: NoQuery,
        response: { 200: MeAnswer, ...problemAnswers("invalid_request", "unauthenticated") },
      },
    },
    async (request) => toMeAnswer(callerOf(request).user),
  );
}
