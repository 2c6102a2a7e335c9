// When the things that the kit starts are ended. The kit does not import vitest, because trials and benches use it too.
import { spawn } from "node:child_process";
import type { Socket } from "node:net";

type End = () => unknown;

/** What the test runner does for the kit; see `in-vitest.ts`. */
export interface Runner {
  /** Outside a test, as in `beforeAll`, this is the end of the file. */
  afterTest(end: End): void;
  afterFile(end: End): void;
  /** If a test fails, shows what `said` returns. */
  showOnFailure(said: () => string): void;
}

let runner: Runner | undefined;

export function runUnder(given: Runner): void {
  runner = given;
}

/** @param isShared later tests of the file use the thing too */
export function endLater(end: End, isShared = false): void {
  if (isShared) runner?.afterFile(end);
  else runner?.afterTest(end);
}

export function showOnFailure(said: () => string): void {
  runner?.showOnFailure(said);
}

/**
 * Has a shell run a script when this process ends, even by SIGKILL: the kernel then closes the shell's input.
 *
 * @param argument is `$0` in the script
 * @returns what calls it off
 */
export function afterDeath(script: string, argument: string): () => void {
  // Windows has no such shell, so a test that is killed there leaves its folder behind.
  if (process.platform === "win32") return () => undefined;
  const shell = spawn("/bin/sh", ["-c", `read -r _ || { ${script}; }`, argument], {
    stdio: ["pipe", "ignore", "ignore"],
    cwd: "/",
    // Out of reach of Ctrl-C.
    detached: true,
  });
  shell.unref();
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- a child's pipe is a Socket
  (shell.stdin as Socket).unref().on("error", () => undefined);
  return () => {
    if (shell.stdin.writable) shell.stdin.end("\n");
  };
}
