// Records each answered request in the metrics and the log.
import { AUTH_SERVER } from "@quorumbook/server-kit";
import type { FastifyBaseLogger } from "fastify";
import type { RouteReply, RouteRequest } from "./route-request.ts";

/** A request that takes longer is worth a line in the log. */
const SLOW_MS = 1_000;

export type OnAnswered = (method: string, route: string, status: number, seconds: number) => void;

/** `no_stream`: it came as an HTTP request of its own. `body`: only fastify can read its content type or encoding. */
export type SlowPathReason = "no_stream" | "body";

const BET_ROUTE = /^\/api\/(?:bets|multiples)(?:\/:id\/cash-out)?$/;

export class RequestLog {
  readonly #logger: FastifyBaseLogger;
  readonly #onAnswered: OnAnswered;
  readonly #onSlowBet: (reason: SlowPathReason) => void;

  constructor(
    logger: FastifyBaseLogger,
    onAnswered: OnAnswered,
    onSlowBet: (reason: SlowPathReason) => void,
  ) {
    this.#logger = logger;
    this.#onAnswered = onAnswered;
    this.#onSlowBet = onSlowBet;
  }

  missedFastPath({ method, routeOptions }: RouteRequest, reason: SlowPathReason): void {
    if (method === "POST" && BET_ROUTE.test(routeOptions.url ?? "")) this.#onSlowBet(reason);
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
