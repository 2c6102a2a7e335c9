import { JetStreamApiError } from "@nats-io/jetstream";
import type { Sent } from "./outbox.ts";

/** Error codes of nats-server for which the client has no names. */
const MESSAGE_TOO_LARGE = 10_054;
const STREAM_SEALED = 10_109;
const STORE_FAILED = 10_077;
/** These refusals follow from the stream's own settings, so every server gives them alike. */
const STREAM_FULL = /^maximum (?:bytes|messages) exceeded$/;

/**
 * Classifies a failed publish. The stream's leader can fail to store a message that it has already replicated. So an
 * error of a single server leaves the outcome unknown.
 */
export function publishOutcome(error: unknown): Exclude<Sent, "stored"> {
  // Nobody listens on the subject: while the stream has no leader, the servers have nowhere to put it.
  if (error instanceof Error && error.name === "JetStreamNotEnabled") return "nobody";
  if (!(error instanceof JetStreamApiError)) return "unknown";
  const { code, message } = error;
  const isRefused =
    code === MESSAGE_TOO_LARGE ||
    code === STREAM_SEALED ||
    (code === STORE_FAILED && STREAM_FULL.test(message));
  return isRefused ? "refused" : "unknown";
}
