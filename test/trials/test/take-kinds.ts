import { takeViolations } from "@quorumbook/test-support";

/** The kinds of the violations so far, each once. They then fail no test. */
export function takeKinds(): string[] {
  return [...new Set(takeViolations().map(({ kind }) => kind))];
}
