// Windows has no execve, and Node's `process.execve` refuses to run there (Node's doc/api/process.md).
import { isWindows } from "./system.mjs";

/**
 * Runs Node again in this process, which keeps its id and its standard streams. Returns only if the system cannot.
 *
 * @param args all that follows the name of Node
 */
export function replaceProcess(args: readonly string[], env: NodeJS.ProcessEnv): void {
  if (!isWindows) process.execve?.(process.execPath, [process.execPath, ...args], env);
}

/** Ends the process without waiting for its threads, as `process.exit` would. Returns only if the system cannot. */
export function exitAtOnce(code: number): void {
  replaceProcess(["--eval", `process.exit(${code})`], {});
}
