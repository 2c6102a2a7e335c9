// Serves the description of the interface: OpenAPI 3.1 for programs, and a page made from it for people.
import { describedInThread, type DescribedRoute } from "@quorumbook/server-kit";
import { NoQuery } from "../contract/requests.ts";
import type { App } from "./app.ts";

export type Docs = Readonly<Record<"json" | "page", Uint8Array>>;

const PROGRAM = import.meta.url.endsWith(".ts") ? "./node-docs-thread.ts" : "./node-docs-thread.js";
const PAGE_POLICY = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'; base-uri 'none'";

/** The description has all routes that are added after this call, except the internal ones. */
export function docsRoutes(app: App): void {
  const routes: DescribedRoute[] = [];
  const docs = describedInThread<Docs>(new URL(PROGRAM, import.meta.url), routes);
  const options = { schema: { querystring: NoQuery } };

  app.get("/api/openapi.json", options, async (_request, reply) => {
    const { json } = await docs();
    return await reply.type("application/json; charset=utf-8").send(json);
  });

  app.get("/api/docs", options, async (_request, reply) => {
    const { page } = await docs();
    reply.header("content-security-policy", PAGE_POLICY);
    return await reply.type("text/html; charset=utf-8").send(page);
  });

  app.addHook("onRoute", ({ method, url, schema = {}, config }) => {
    if (method !== "HEAD" && config?.internal !== true)
      routes.push({ method, url, schema, ...(config && { config }) });
  });
}
