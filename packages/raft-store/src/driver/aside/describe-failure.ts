import type { SetAside } from "../../core/verdict.ts";
import { RaftError } from "../../errors.ts";
import { MISSING_KEYS_NOTE } from "../../plain-state/missing-keys.ts";
import type { SetAsideOptions } from "../../set-aside.ts";

/** Reports and verdicts must stay small. */
const ERROR_LENGTH_MAX = 500;
const SUBJECT_LENGTH_MAX = 2_000;

/** The engine's words for too little memory or stack. Another machine, or the next try, may have enough. */
const OUT_OF_MEMORY =
  /allocat|out of memory|call stack|invalid (?:string|array buffer|typed array) length|maximum size/i;

/** The driver adds these words only where it knows the entry. */
const NAMING_ENTRY = / \(entry \d+ cannot be applied\)$/;

/**
 * A failure in the form in which members compare it; undefined if the error is not the command's fault. The store calls it
 * by itself. You need it only to treat failures in the same way on another kind of log.
 */
export function describeFailure(
  error: unknown,
  options: Pick<SetAsideOptions<unknown, unknown>, "release" | "subjectOf">,
): SetAside | undefined {
  if (isOfEnvironment(error)) return undefined;
  const subject: string | undefined = JSON.stringify(options.subjectOf(error));
  if (subject === undefined || subject.length > SUBJECT_LENGTH_MAX) return undefined;
  return {
    release: options.release,
    error: String(error).replace(NAMING_ENTRY, "").replace(MISSING_KEYS_NOTE, "").slice(0, ERROR_LENGTH_MAX),
    subject: JSON.parse(subject) as unknown,
  };
}

/** Whether one release has failed with one error on one subject. */
export function isSameFailure(a: SetAside, b: SetAside): boolean {
  return (
    a.release === b.release && a.error === b.error && JSON.stringify(a.subject) === JSON.stringify(b.subject)
  );
}

function isOfEnvironment(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  if (error instanceof RaftError || "syscall" in error || "errno" in error) return true;
  return (error instanceof RangeError && OUT_OF_MEMORY.test(error.message)) || isOfEnvironment(error.cause);
}
