// The thread that describes a node's routes. `docs-routes.ts` starts it.
import { parentPort, workerData } from "node:worker_threads";
import swagger from "@fastify/swagger";
import type { DescribedRoute } from "@quorumbook/server-kit";
import Fastify from "fastify";
import { completeOpenApi } from "./complete-open-api.ts";
import { docsPage } from "./docs-page.ts";
import type { Docs } from "./docs-routes.ts";
import { openApi, withHeaders } from "./open-api.ts";

// This app gets no request, so it compiles no schema.
const app = Fastify({ exposeHeadRoutes: false });
app.setValidatorCompiler(() => () => true);
app.setSerializerCompiler(() => JSON.stringify);
await app.register(swagger, { openapi: openApi, transform: withHeaders });
for (const route of workerData as DescribedRoute[]) app.route({ ...route, handler: () => undefined });
await app.ready();

const document = completeOpenApi(app.swagger());
const docs: Docs = { json: Buffer.from(JSON.stringify(document)), page: Buffer.from(docsPage(document)) };
parentPort?.postMessage(docs, []);
