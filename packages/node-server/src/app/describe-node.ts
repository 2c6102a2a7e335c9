// Describes a node's routes for `npm run docs:reference`. A running server only reads the result.
import swagger from "@fastify/swagger";
import Fastify, { type RouteOptions } from "fastify";
import { completeOpenApi } from "./complete-open-api.ts";
import { openApi, withHeaders } from "./open-api.ts";

export async function describeNode(routes: readonly RouteOptions[]): Promise<object> {
  // This app gets no request, so it compiles no schema.
  const app = Fastify({ exposeHeadRoutes: false });
  app.setValidatorCompiler(() => () => true);
  app.setSerializerCompiler(() => JSON.stringify);
  await app.register(swagger, { openapi: openApi, transform: withHeaders });
  for (const { method, url, schema, config, handler } of routes) {
    if (config?.internal === true) continue;
    // A running node has no use for these, and each such object would take 3 KiB there, twice for every route.
    const { answer, status = 200, waiting } = config ?? {};
    const response = answer && { response: { [status]: answer, ...(waiting && { 202: waiting }) } };
    app.route({ method, url, schema: { ...schema, ...response }, handler, ...(config && { config }) });
  }
  await app.ready();

  return completeOpenApi(app.swagger());
}
