// Serves the OpenAPI document, which `npm run docs:reference` writes.
import { readFile } from "node:fs/promises";
import type { Server } from "./fastify-types.ts";
import { NoQuery } from "./schemas.ts";

const FOLDER = import.meta.url.endsWith(".ts") ? "../../description" : ".";

export function docsRoute(api: Server): void {
  let json: string | undefined;
  api.get("/openapi.json", { schema: { hide: true, querystring: NoQuery } }, async (_request, reply) => {
    json ??= await documentOf(api);
    return await reply.type("application/json; charset=utf-8").send(json);
  });
}

/** The file also has the routes that exist only with an identity provider. */
async function documentOf(api: Server): Promise<string> {
  const text = await readFile(new URL(`${FOLDER}/accounts-api.json`, import.meta.url), "utf8");
  const document = JSON.parse(text) as { paths: Record<string, object> };
  const served = Object.entries(document.paths).filter(([path, operations]) => {
    const url = path.replaceAll(/\{(\w+)\}/g, ":$1");
    return Object.keys(operations).some((method) => api.hasRoute({ method: method.toUpperCase(), url }));
  });
  return JSON.stringify({ ...document, paths: Object.fromEntries(served) });
}
