// GET /api/auth/.well-known/jwks.json: what game nodes verify tokens with.
import type { App } from "../http/fastify-types.ts";
import { serve } from "../http/serve.ts";
import type { Services } from "../services.ts";
import { JWKS_ROUTES } from "./contract.ts";

/** Half the lead that a new key has before it signs, so that no cache misses it. */
const CACHE_SECONDS = 60;

export function jwksRoute(app: App, { accessTokens }: Services): void {
  serve(app, JWKS_ROUTES, {
    "GET /api/auth/.well-known/jwks.json": async (_request, reply) => {
      reply.header("cache-control", `public, max-age=${CACHE_SECONDS}`);
      return accessTokens.jwks();
    },
  });
}
