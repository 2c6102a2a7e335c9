// Serves the OpenAPI document. A small book runs auth-server on the thread that takes bets, so another thread makes it.
import { describedInThread, type DescribedRoute } from "@quorumbook/server-kit";
import type { Server } from "./fastify-types.ts";
import { NoQuery } from "./schemas.ts";

const PROGRAM = import.meta.url.endsWith(".ts") ? "./auth-docs-thread.ts" : "./auth-docs-thread.js";

/** The document has all routes that are added after this call. */
export function docsRoute(api: Server): void {
  const routes: DescribedRoute[] = [];
  const document = describedInThread<Uint8Array>(new URL(PROGRAM, import.meta.url), routes);

  api.get("/openapi.json", { schema: { querystring: NoQuery } }, async (_request, reply) => {
    const json = await document();
    return await reply.type("application/json; charset=utf-8").send(json);
  });

  api.addHook("onRoute", ({ method, url, schema = {} }) => {
    if (method !== "HEAD") routes.push({ method, url, schema });
  });
}
