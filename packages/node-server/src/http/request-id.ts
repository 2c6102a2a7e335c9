// A request has one name in all logs. It comes from the entry point or the client, or else the node makes one.
import { randomUUID } from "node:crypto";

export const REQUEST_ID_HEADER = "x-request-id";

/** The pattern excludes characters that could forge a log line. */
const REQUEST_ID = /^[A-Za-z0-9._~-]{1,64}$/;

export function requestIdOf(header: string | string[] | undefined): string {
  return typeof header === "string" && REQUEST_ID.test(header) ? header : randomUUID();
}
