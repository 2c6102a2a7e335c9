import { onTestFinished } from "vitest";
import { ProblemError } from "../../src/contract/problem-codes.ts";
import { GUARDED_LIST } from "../../src/features/guarded-list.ts";

const checks = [...GUARDED_LIST.values()].map((declared) => ({ declared, check: declared.check }));

/**
 * Until the test ends, a request is filed even if the book would refuse it now. The book can change while a request waits,
 * so no guard may rely on that first check. The checks still run, so that one which fails or changes the book is noticed.
 */
export function withoutChecks(): void {
  for (const { declared, check } of checks) {
    const unheeded: typeof check = async (request, scene) => {
      try {
        await check?.(request, scene);
      } catch (error) {
        if (!(error instanceof ProblemError)) throw error;
      }
    };
    Object.assign(declared, { check: unheeded });
    onTestFinished(() => void Object.assign(declared, { check }));
  }
}
