// GET /api/auth/me and /me/ways-in: the token's user, and how he can get in.
import { Type } from "typebox";
import { callerOf } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { MeAnswer, NoQuery, OrNull, problemAnswers, security, toMeAnswer } from "../http/schemas.ts";
import type { Services } from "../http/services.ts";
import { NO_PASSWORD } from "../users/user.ts";

const WaysInAnswer = Type.Object({
  hasPassword: Type.Boolean(),
  email: OrNull(Type.String({ description: "the confirmed address" })),
  isLinked: Type.Boolean({ description: "the OpenID provider signs this user in" }),
});

export function meRoutes(app: App, { accounts, recovery, identities }: Services): void {
  app.get(
    "/me",
    {
      config: { needs: "token" },
      schema: {
        summary: "Who am I?",
        security,
        querystring: NoQuery,
        response: { 200: MeAnswer, ...problemAnswers("invalid_request", "unauthenticated") },
      },
    },
    async (request) => toMeAnswer(callerOf(request).user),
  );

  app.get(
    "/me/ways-in",
    {
      config: { needs: "token" },
      schema: {
        summary: "My password, mail address and link to the OpenID provider",
        security,
        querystring: NoQuery,
        response: { 200: WaysInAnswer, ...problemAnswers("invalid_request", "unauthenticated") },
      },
    },
    async (request) => {
      const { id } = callerOf(request).user;
      return {
        hasPassword: (await accounts.users.findCredentialsById(id))?.passwordHash !== NO_PASSWORD,
        email: await recovery.addressOf(id),
        isLinked: await identities.isLinked(id),
      };
    },
  );
}
