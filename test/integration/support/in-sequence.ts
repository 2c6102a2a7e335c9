import { assertNo } from "@quorumbook/test-support";
import { afterEach } from "vitest";

/**
 * Returns `assertNo` for tests that each go on from the one before. Once one of them has failed, nobody knows what the book
 * should hold, so the later ones fail in the ordinary way.
 */
export function inSequence(): typeof assertNo {
  let hasFailed = false;
  afterEach(({ task }) => void (hasFailed ||= task.result?.state === "fail"));
  return (kind, assertions) => (hasFailed ? assertions() : assertNo(kind, assertions));
}
