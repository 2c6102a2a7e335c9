// Records each answered request in the metrics and the log.
import { AUTH_SERVER } from "@quorumbook/server-kit";
import type { FastifyBaseLogger } from "fastify";
import type { RouteReply } from "./route-request.ts";

/** A request that takes longer is worth a line in the log. */
const SLOW_MS = 1_000;

export type OnAnswered = (method: string, route: string, status: number, seconds: number) => void;

export class RequestLog {
  readonly #logger: FastifyBaseLogger;
  readonly #onAnswered: OnAnswered;

  constructor(logger: FastifyBaseLogger, onAnswered: OnAnswered) {
    this.#logger = logger;
    this.#onAnswered = onAnswered;
  }

  answered(reply: RouteReply, ms: number): void {
    const { request, statusCode: status } = reply;
    const { method } = request;
    const route = request.routeOptions.url ?? "";
    this.#onAnswered(method, route, status, ms / 1_000);
    if (status < 500 && ms < SLOW_MS && this.#logger.level !== "debug" && this.#logger.level !== "trace")
      return;
    // The servers ask each other all the time. A change of readiness, an error and a failing job have their own lines.
    if (request.routeOptions.config.internal === true) return;
    if (method === "GET" && request.identity?.userId === AUTH_SERVER) return;
    const line = {
      method,
      route,
      status,
      ms: Math.round(ms),
      requestId: request.id,
      user: request.identity?.userId,
      key: request.idempotencyKey ?? undefined,
      // By this index, the deciding entry can be found on every node.
      index: Number(reply.getHeader("book-command-index")) || undefined,
    };
    if (status >= 500 || ms >= SLOW_MS) this.#logger.info(line, "a request failed, or was slow");
    else this.#logger.debug(line, "request");
  }
}
