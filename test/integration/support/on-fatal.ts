import { SafetyViolation } from "@quorumbook/test-support";

/** For a server inside the test's process. As a program, it would end at this error. */
export function onFatal(cause: unknown): never {
  throw new SafetyViolation("crash", String(cause), { cause });
}
