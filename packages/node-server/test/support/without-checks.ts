import { onTestFinished } from "vitest";
import { GUARDED_LIST } from "../../src/features/guarded-list.ts";

/**
 * Until the test ends, a request is filed even if the book would refuse it now. The book can change while a request waits,
 * so no guard may rely on that first check.
 */
export function withoutChecks(): void {
  for (const declared of GUARDED_LIST.values()) {
    const { check } = declared;
    Object.assign(declared, { check: undefined });
    // A second call in one test finds no check, and must not restore that.
    if (check !== undefined) onTestFinished(() => void Object.assign(declared, { check }));
  }
}
