// Records each answered request in the metrics and the log.
import { AUTH_SERVER, LogLimit } from "@quorumbook/server-kit";
import type { FastifyBaseLogger } from "fastify";
import type { RouteReply, RouteRequest } from "./route-request.ts";

/** A request that takes longer is worth a line in the log. */
const SLOW_MS = 1_000;

export type OnAnswered = (method: string, route: string, status: number, seconds: number) => void;

/** `no_stream`: it came as an HTTP request of its own. `body`: only fastify can read its content type or encoding. */
export type SlowPathReason = "no_stream" | "body";

const BET_ROUTE = /^\/api\/(?:bets|multiples)(?:\/:id\/cash-out)?$/;

const REFUSED = "a write was refused";

export class RequestLog {
  readonly #logger: FastifyBaseLogger;
  readonly #onAnswered: OnAnswered;
  readonly #onSlowBet: (reason: SlowPathReason) => void;
  /** Each has its own limit, so that a flood of refusals hides no failure. */
  readonly #refusals = this.#newLimit("refused writes");
  readonly #failures = this.#newLimit("failed or slow requests");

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
    const user = request.identity?.userId;
    const code = request.refusedWith ?? undefined;
    const hasFailed = status >= 500 || ms >= SLOW_MS;
    const isRefusedWrite = code !== undefined && user !== undefined && method !== "GET" && method !== "HEAD";
    const logsAll = this.#logger.level === "debug" || this.#logger.level === "trace";
    if (!hasFailed && !isRefusedWrite && !logsAll) return;
    // The servers ask each other all the time. A change of readiness, an error and a failing job have their own lines.
    if (request.routeOptions.config.internal === true) return;
    if (method === "GET" && user === AUTH_SERVER) return;
    const isNotable = hasFailed ? this.#failures.allows(user) : isRefusedWrite && this.#refusals.allows(user);
    if (!isNotable && !logsAll) return;
    const line = {
      method,
      route,
      status,
      code,
      ms: Math.round(ms),
      requestId: request.id,
      user,
      key: request.idempotencyKey ?? undefined,
      // By this index, the deciding entry can be found on every node.
      index: Number(reply.getHeader("book-command-index")) || undefined,
    };
    if (isNotable) this.#logger.info(line, hasFailed ? "a request failed, or was slow" : REFUSED);
    else this.#logger.debug(line, "request");
  }

  /** A signed-in user's bet over a WebSocket was refused. */
  refusedOnSocket(user: string, requestId: string, code: string): void {
    if (this.#refusals.allows(user)) this.#logger.info({ route: "/ws", code, requestId, user }, REFUSED);
  }

  #newLimit(what: string): LogLimit {
    return new LogLimit((count) =>
      this.#logger.info(`${count} more ${what} of the last minute were not logged`),
    );
  }
}
