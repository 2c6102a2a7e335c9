// GET /api/auth/me and /me/ways-in: the token's user, and how they can get in.
import { callerOf } from "../http/authenticate.ts";
import type { App } from "../http/fastify-types.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { toMeAnswer } from "../users/user-answer.ts";
import { NO_PASSWORD } from "../contract/user.ts";
import { ME_ROUTES } from "./contract.ts";

export function meRoutes(app: App, { accounts, recovery, identities }: Services): void {
  serve(app, ME_ROUTES, {
    "GET /api/auth/me": async (request) => toMeAnswer(callerOf(request).user),

    "GET /api/auth/me/ways-in": async (request) => {
      const { id } = callerOf(request).user;
      return {
        hasPassword: (await accounts.users.findCredentialsById(id))?.passwordHash !== NO_PASSWORD,
        email: await recovery.addressOf(id),
        isLinked: await identities.isLinked(id),
      };
    },
  });
}
