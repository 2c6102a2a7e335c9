// The thread that describes auth-server's routes. `docs-route.ts` starts it.
import { parentPort, workerData } from "node:worker_threads";
import swagger from "@fastify/swagger";
import type { DescribedRoute } from "@quorumbook/server-kit";
import fastify from "fastify";
import { completeOpenApi } from "./open-api.ts";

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
for (const route of workerData as DescribedRoute[]) app.route({ ...route, handler: () => undefined });
await app.ready();

parentPort?.postMessage(Buffer.from(JSON.stringify(completeOpenApi(app.swagger()))), []);
