// A launcher restarts a server that has crashed, and clients repeat their requests. So a test would see a crash only as a
// delay, or not at all. The kit therefore watches each program that it starts.
import { endLater } from "./lifetime.ts";
import { noteViolation } from "./safety.ts";

/** Every program of the product ends with this code after a fatal error. */
const EXIT_FATAL = 70;
const FAULT_SIGNALS = new Set(["SIGABRT", "SIGBUS", "SIGFPE", "SIGILL", "SIGSEGV", "SIGTRAP"]);
/** How Node ends after an error that nothing caught. */
const UNCAUGHT = /\nNode\.js v[\d.]+\n$/;
const PRODUCT_PROGRAM = /\/(?:dist\/\w+\.js|src\/main\.ts|quorumbook\.mjs)$/;
/** A launcher's report on one of its servers. A test's kill is no crash, and neither is a database that is away. */
const LAUNCHER_REPORT =
  /\b(?:node\d+|auth|gateway|feeds|the process) (?:crashed \((?!signal SIG(?:KILL|TERM)\)|exit code 0\)|STORE_UNAVAILABLE\))|is damaged: )/;

const excuses = new Set<() => void>();

/**
 * Says that this test makes a program crash on purpose. Outside a test, it holds for the whole file or trial.
 *
 * @returns what ends the excuse earlier
 */
export function expectCrashes(): () => void {
  const end = (): void => void excuses.delete(end);
  excuses.add(end);
  endLater(end);
  return end;
}

/** Takes whole lines of a launcher's output. */
export function noteCrashesIn(output: string): void {
  for (const line of output.split("\n")) if (LAUNCHER_REPORT.test(line)) noteCrash(line);
}

/** @param how the program's exit code or signal */
export function watchExit(
  name: string,
  command: readonly string[],
  how: number | string | null,
  err: string,
): void {
  const isProduct = command.some((word) => PRODUCT_PROGRAM.test(word));
  const isUncaught = how === 1 && isProduct && UNCAUGHT.test(err);
  if (how === EXIT_FATAL || FAULT_SIGNALS.has(String(how)) || isUncaught)
    noteCrash(`${name} ended with ${how}`);
}

function noteCrash(what: string): void {
  if (excuses.size === 0)
    noteViolation("crash", `${what}\nIf the test means to cause this, call expectCrashes().`);
}
