import { deepStrictEqual } from "node:assert";
import { assertNo, noteViolation } from "@quorumbook/test-support";
import type { RaftEvent } from "../../src/index.ts";

/** Compares a node's commands, or a result that counts them. The node must have applied them, as after a read barrier. */
export function expectApplied(found: unknown, expected: unknown): void {
  assertNo("lost or doubled write", () => deepStrictEqual(found, expected));
}

/** A listener for a store that must not stop by itself. */
export function noteCrash(event: RaftEvent): void {
  if (event.type === "fatal") noteViolation("crash", event.error.message);
}
