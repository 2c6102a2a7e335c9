// Serves the description of the interface: OpenAPI 3.1 for programs, and a page made from it for people.
import { NoQuery } from "../contract/requests.ts";
import type { Services } from "../services.ts";
import type { App } from "./app.ts";
import { completeOpenApi } from "./complete-open-api.ts";
import { docsPage } from "./docs-page.ts";

const PAGE_POLICY = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'; base-uri 'none'";

export function docsRoutes(app: App, _services: Services): void {
  // Neither changes, so each is built on its first request.
  let json: string | undefined;
  let page: string | undefined;
  const schema = { hide: true, querystring: NoQuery };
  const document = (): object => completeOpenApi(app.swagger());

  app.get("/api/openapi.json", { schema }, (_request, reply) => {
    json ??= JSON.stringify(document());
    reply.type("application/json; charset=utf-8").send(json);
  });

  app.get("/api/docs", { schema }, (_request, reply) => {
    page ??= docsPage(document());
    reply.header("content-security-policy", PAGE_POLICY);
    reply.type("text/html; charset=utf-8").send(page);
  });
}
