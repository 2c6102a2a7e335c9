import type { Answer } from "./exchange.ts";
import { OUTAGE_PAGE } from "./outage-page.ts";

/** The gateway's own refusals. Each guarantees that nothing was done, so it is sent as problem+json. */
export const problems = {
  not_found: { status: 404, title: "Not found", detail: "There is nothing at this address." },
  payload_too_large: { status: 413, title: "Payload too large", detail: "The body is larger than 1 MiB." },
  no_leader: {
    status: 503,
    title: "No node is ready",
    detail: "No game node can take the request at the moment; nothing was done. Try again.",
  },
  overloaded: {
    status: 503,
    title: "Service unavailable",
    detail: "The service cannot be reached at the moment; nothing was done. Try again.",
  },
} as const;

export type ProblemCode = keyof typeof problems;

/** The detail of `overloaded` when a queue has refused the request, since the network is not at fault then. */
export const QUEUE_FULL = "Too many requests are waiting; nothing was done. Try again.";

/** A problem document (RFC 9457), as bytes. */
export function problemBody(code: ProblemCode, detail: string = problems[code].detail): string {
  const { status, title } = problems[code];
  return JSON.stringify({ type: `urn:quorumbook:problem:${code}`, title, status, detail, code });
}

export function problemAnswer(code: ProblemCode, requestId: string, detail?: string): Answer {
  const { status } = problems[code];
  const retry = status === 503 ? "retry-after: 1\r\n" : "";
  return ownAnswer(
    status,
    `content-type: application/problem+json\r\n${retry}`,
    problemBody(code, detail),
    requestId,
  );
}

/** A browser that asks for a page during an outage gets one that tries again. */
export function outageAnswer(requestId: string): Answer {
  return ownAnswer(
    503,
    "content-type: text/html; charset=utf-8\r\nretry-after: 1\r\n",
    OUTAGE_PAGE,
    requestId,
  );
}

/** The answer to a load balancer's probe. It is public, so it gives no reason. */
export function probeAnswer(isReady: boolean, requestId: string): Answer {
  return ownAnswer(
    isReady ? 200 : 503,
    "content-type: text/plain\r\n",
    isReady ? "yes\n" : "no\n",
    requestId,
  );
}

/** The answer is not problem+json: that tells a client to repeat with the same key. */
export function unknownOutcomeAnswer(status: 502 | 504, requestId: string): Answer {
  const body = `${status === 502 ? "Bad gateway: the server gave no final answer" : "Gateway time-out: the server did not answer in time"}; whether the request took effect is not known.\n`;
  return ownAnswer(status, "content-type: text/plain; charset=utf-8\r\n", body, requestId);
}

/** @param body in ASCII */
function ownAnswer(status: number, lines: string, body: string, requestId: string): Answer {
  const common = `content-length: ${body.length}\r\ncache-control: no-store\r\nx-request-id: ${requestId}\r\n`;
  return { status, lines: lines + common, body };
}
