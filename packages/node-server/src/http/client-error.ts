// Answers malformed HTTP with problem+json, like every other refusal.
import { STATUS_CODES } from "node:http";
import type { Socket } from "node:net";
import type { Refusal } from "../contract/problem-codes.ts";
import { problemBody } from "./problem.ts";

interface ClientError extends Error {
  readonly code?: string;
}

export const HEADERS_TOO_LARGE: Refusal = {
  code: "headers_too_large",
  detail: "The headers are too large. Send fewer or shorter headers and cookies.",
};
export const NOT_WELL_FORMED: Refusal = {
  code: "invalid_request",
  detail: "This is not a well-formed HTTP request.",
};

/** The keys are the error codes of Node's HTTP server. */
const REFUSALS: Readonly<Record<string, Refusal>> = {
  HPE_HEADER_OVERFLOW: HEADERS_TOO_LARGE,
  ERR_HTTP_REQUEST_TIMEOUT: {
    code: "request_timeout",
    detail: "The request did not arrive in time. Send it again.",
  },
};

/** @param index the log index that this replica has applied */
export function answerClientError(error: ClientError, socket: Socket, index: number): void {
  if (error.code === "ECONNRESET" || !socket.writable) {
    socket.destroy();
    return;
  }
  const body = problemBody(REFUSALS[error.code ?? ""] ?? NOT_WELL_FORMED);
  const text = JSON.stringify(body);
  socket.end(
    `HTTP/1.1 ${body.status} ${STATUS_CODES[body.status]}\r\n` +
      "content-type: application/problem+json\r\n" +
      `content-length: ${Buffer.byteLength(text)}\r\n` +
      `book-index: ${index}\r\n` +
      `connection: close\r\n\r\n${text}`,
  );
}
