// Records each answered request in the metrics and the log.
import type { FastifyBaseLogger } from "fastify";

/** A request that takes longer is worth a line in the log. */
const SLOW_MS = 1_000;

export interface AnsweredRequest {
  readonly method: string;
  /** This is the route's pattern, and not the requested address. */
  readonly route: string;
  readonly status: number;
  readonly ms: number;
  readonly requestId: string;
  readonly user?: string | undefined;
  readonly key?: string | undefined;
  /** The deciding entry has this index, by which it can be found on every node. */
  readonly index?: number | undefined;
}

export type OnAnswered = (method: string, route: string, status: number, seconds: number) => void;

export class RequestLog {
  readonly #logger: FastifyBaseLogger;
  readonly #onAnswered: OnAnswered;

  constructor(logger: FastifyBaseLogger, onAnswered: OnAnswered) {
    this.#logger = logger;
    this.#onAnswered = onAnswered;
  }

  answered(request: AnsweredRequest): void {
    const { method, route, status, ms } = request;
    this.#onAnswered(method, route, status, ms / 1_000);
    if (status < 500 && ms < SLOW_MS && this.#logger.level !== "debug" && this.#logger.level !== "trace")
      return;
    const line = { ...request, ms: Math.round(ms) };
    if (status >= 500 || ms >= SLOW_MS) this.#logger.info(line, "a request failed, or was slow");
    else this.#logger.debug(line, "request");
  }

  failed(error: unknown, requestId: string, url: string): void {
    this.#logger.error({ err: error, requestId, url }, "request failed");
  }
}
