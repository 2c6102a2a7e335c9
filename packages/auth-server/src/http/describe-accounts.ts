// Describes auth-server's routes for `npm run docs:reference`. A running server only reads the result.
import swagger from "@fastify/swagger";
import fastify, { type RouteOptions } from "fastify";
import { completeOpenApi } from "./open-api.ts";

export async function describeAccounts(routes: readonly RouteOptions[]): Promise<object> {
  // This app gets no request, so it compiles no schema.
  const app = fastify({ exposeHeadRoutes: false });
  app.setValidatorCompiler(() => () => true);
  app.setSerializerCompiler(() => JSON.stringify);
  await app.register(swagger, {
    openapi: {
      openapi: "3.1.0",
      info: { title: "Quorumbook accounts", version: "1", description: "Accounts, credentials and tokens." },
      components: {
        securitySchemes: {
          accessToken: { type: "http", scheme: "bearer", bearerFormat: "JWT" },
          refreshCookie: { type: "apiKey", in: "cookie", name: "quorumbook_refresh" },
        },
      },
    },
  });
  for (const { method, url, schema = {}, handler } of routes) app.route({ method, url, schema, handler });
  await app.ready();

  return completeOpenApi(app.swagger());
}
