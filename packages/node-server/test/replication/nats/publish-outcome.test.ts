import { JetStreamApiError } from "@nats-io/jetstream";
import { expect, it } from "vitest";
import { publishOutcome } from "../../../src/replication/log/nats/publish-outcome.ts";

const answer = (err_code: number, description: string, code = 503) =>
  new JetStreamApiError({ code, err_code, description });

it.each([
  answer(10_054, "message size exceeds maximum allowed", 400),
  answer(10_109, "invalid operation on sealed stream", 400),
  answer(10_077, "maximum bytes exceeded"),
  answer(10_077, "maximum messages exceeded"),
])("treats an error of all servers as a refusal: $message", (error) => {
  expect(publishOutcome(error)).toBe("refused");
});

it.each([
  answer(10_023, "insufficient resources"),
  answer(10_002, "resource limits exceeded for account", 400),
  answer(10_077, "write /var/lib/nats/1.blk: no space left on device"),
  answer(10_158, "expected message id is in process"),
  new Error("timeout"),
])("treats an error of one server as an unknown outcome: $message", (error) => {
  expect(publishOutcome(error)).toBe("unknown");
});
