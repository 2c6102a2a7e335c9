// Serves the description of the interface: OpenAPI 3.1 for programs, and a page made from it for people.
// Making them takes longer than an election time-out lasts, so `npm run docs:reference` writes both files.
import { readFile } from "node:fs/promises";
import { NoQuery } from "../contract/requests.ts";
import type { App } from "./app.ts";

const FOLDER = import.meta.url.endsWith(".ts") ? "../../description" : ".";
const PAGE_POLICY = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'; base-uri 'none'";

export function docsRoutes(app: App): void {
  let json: Buffer | undefined;
  let page: Buffer | undefined;
  const options = { schema: { hide: true, querystring: NoQuery } };

  app.get("/api/openapi.json", options, async (_request, reply) => {
    json ??= await readFile(new URL(`${FOLDER}/node-api.json`, import.meta.url));
    return await reply.type("application/json; charset=utf-8").send(json);
  });

  app.get("/api/docs", options, async (_request, reply) => {
    page ??= await readFile(new URL(`${FOLDER}/node-api.html`, import.meta.url));
    reply.header("content-security-policy", PAGE_POLICY);
    return await reply.type("text/html; charset=utf-8").send(page);
  });
}
