// Routes for operators and game nodes. The entry point hides them.
import type { Jobs } from "@quorumbook/server-kit";
import { Registry } from "@prometheus-io/client";
import { StoreError } from "../errors.ts";
import type { Server } from "../http/fastify-types.ts";
import { RevocationsAnswer, RevocationsQuery } from "../http/schemas.ts";
import type { Services } from "../services.ts";
import { listRevocations } from "../tokens/revocations.ts";

/**
 * A query to a database that is cut off hangs for seconds. Meanwhile this server still answers other requests, so the
 * entry point cannot tell by silence that logins must go elsewhere.
 */
const PING_MS_MAX = 1_000;

export function operationsRoutes(
  app: Server,
  { accounts, accessTokens, programKeys, sessions, metrics, registration }: Services,
  jobs: Jobs | undefined,
): void {
  app.get("/healthz", { schema: { hide: true } }, async () => ({ status: "ok" }));
  // The error handler turns a store that cannot answer into a 503.
  app.get("/readyz", { schema: { hide: true } }, async () => {
    await inTime(accounts.users.ping());
    return { status: "ready" };
  });
  const revocations = { hide: true, querystring: RevocationsQuery, response: { 200: RevocationsAnswer } };
  app.get("/internal/revocations", { schema: revocations }, async (request, reply) => {
    reply.header("cache-control", "no-store");
    const { users, clock } = accounts;
    const list = await listRevocations(
      { users, sessions, accessTokens, programKeys },
      clock,
      request.query.since,
    );
    return { ...list, ...(registration !== "open" && { restrictsSignUp: true as const }) };
  });
  app.get("/metrics", { schema: { hide: true } }, async (_request, reply) => {
    reply.type(Registry.PROMETHEUS_CONTENT_TYPE);
    return (await metrics.text()) + (jobs?.metrics() ?? "");
  });
}

function inTime(ping: Promise<void>): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(
      () => reject(new StoreError("STORE_UNAVAILABLE", `the database did not respond in ${PING_MS_MAX} ms`)),
      PING_MS_MAX,
    );
    void ping.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
