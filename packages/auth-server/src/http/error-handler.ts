// Turns every error into problem+json. It names the client's mistakes and hides internal failures.
import { LogLimit, routeHint } from "@quorumbook/server-kit";
import type { FastifyError, FastifyReply, FastifyRequest } from "fastify";
import { SiteEndedError } from "../storage/ended/site-ended-error.ts";
import { StoreError } from "../errors.ts";
import { ProblemError, type Refusal, sendProblem } from "./problem.ts";

const NOT_FOUND: Refusal = { code: "not_found", detail: "No route has this method and path." };

/** What fastify's own errors mean to a client. https://fastify.dev/docs/latest/Reference/Errors/ */
const FRAMEWORK_REFUSALS: Readonly<Record<string, Refusal>> = {
  FST_ERR_CTP_BODY_TOO_LARGE: {
    code: "payload_too_large",
    detail: "The body must be at most 16 KiB, or hold a logo of at most 100 KB.",
  },
  FST_ERR_CTP_INVALID_MEDIA_TYPE: {
    code: "unsupported_media_type",
    detail: "Send JSON as application/json.",
  },
  FST_ERR_BAD_URL: NOT_FOUND,
  FST_ERR_MAX_PARAM_LENGTH: NOT_FOUND,
};

const MALFORMED: Refusal = {
  code: "invalid_request",
  detail: "The request cannot be read.",
  facts: { errors: [{ path: "", message: "is not valid JSON" }] },
};

/** Errors in the body, which are found before fastify notices that the route does not exist. */
const BODY_FAULTS: ReadonlySet<string> = new Set<Refusal["code"]>([
  "invalid_request",
  "payload_too_large",
  "unsupported_media_type",
]);

/** The other servers call these routes several times a second, also while the database is down. */
const PROBES = /^\/(?:readyz$|internal\/)/;
const PROBE_QUIET_MS = 60_000;
const REQUEST_ID_LENGTH_MAX = 128;

/** @param onFatal called for failures that must end the process */
export function errorHandler(onFatal: (error: Error) => void) {
  let quietUntil = 0;
  let refusals: LogLimit | undefined;
  const logRefusal = (request: FastifyRequest, code: string): void => {
    const { caller, method } = request;
    if (!caller || method === "GET" || method === "HEAD") return;
    const { log } = request.server;
    refusals ??= new LogLimit((count) =>
      log.info(`${count} more refused writes of the last minute were not logged`),
    );
    const user = String(caller.user.id);
    const requestId = request.headers["x-request-id"]?.slice(0, REQUEST_ID_LENGTH_MAX);
    if (refusals.allows(user))
      log.info({ method, route: request.routeOptions.url, code, requestId, user }, "a write was refused");
  };
  const isNews = ({ code }: StoreError, { routeOptions }: FastifyRequest): boolean => {
    if (code === "STORE_FAILED" || !PROBES.test(routeOptions?.url ?? "")) return true;
    if (performance.now() < quietUntil) return false;
    quietUntil = performance.now() + PROBE_QUIET_MS;
    return true;
  };
  return (error: FastifyError | Error, request: FastifyRequest, reply: FastifyReply): FastifyReply => {
    const refusal = refusalOf(error);
    logRefusal(request, refusal.code);
    if (refusal.code === "internal_error" || (error instanceof StoreError && isNews(error, request))) {
      request.log.error(
        { err: error, method: request.method, route: request.routeOptions?.url },
        error.message,
      );
    }
    if (error instanceof StoreError && error.code === "STORE_FAILED") onFatal(error);
    if (refusal.code === "payload_too_large") {
      // Keep the connection open and discard the rest of the body. Closing it now would reset it and lose the answer.
      reply.removeHeader("connection");
      reply.raw.shouldKeepAlive = true;
    }
    const hasNoRoute = request.is404 && BODY_FAULTS.has(refusal.code);
    return hasNoRoute ? notFound(reply) : sendProblem(reply, refusal);
  };
}

export function notFound(reply: FastifyReply): FastifyReply {
  const detail = routeHint(reply.request, (method, url) => {
    const found = reply.server.findRoute({ method, url });
    // The page's files are served by a wildcard, which matches every path.
    return found !== null && !("*" in found.params);
  });
  return sendProblem(reply, detail === undefined ? NOT_FOUND : { ...NOT_FOUND, detail });
}

function refusalOf(error: FastifyError | Error): Refusal {
  if (error instanceof ProblemError) return error.refusal;
  if (error instanceof SiteEndedError) return { code: "book_ended", detail: error.message, retryAfter: 10 };
  if (error instanceof StoreError) {
    return { code: "overloaded", detail: "The account database is unavailable. Try again.", retryAfter: 2 };
  }
  const known = "code" in error ? FRAMEWORK_REFUSALS[error.code] : undefined;
  if (known !== undefined) return known;
  const status = "statusCode" in error ? error.statusCode : undefined;
  if (status !== undefined && status >= 400 && status < 500) return MALFORMED;
  return { code: "internal_error", detail: "Internal error. It has been logged." };
}
