// Nobody can enter a container that has ended, and a restart mends neither damage nor a wrong setting. So after such a
// failure, `start` becomes a process that only waits. That one holds no lock and no port, so every repair can run beside it.
// The deployment has to ask for this, because others act on the exit code.
import { replaceProcess } from "@quorumbook/raft-store/platform";
import { ADDRESS, KEEP_CONTAINER } from "../config/placement.ts";
import { exitCodes } from "../lib/exit-codes.ts";

/** The word by which the process tells its successor to wait. The exit code follows it. */
export const AWAIT_PERSON = "--await-person";
const TIMER_MS_MAX = 2 ** 31 - 1;

/** It does not return in a container whose start has ended with a failure that needs a person. */
export function keepContainerOpen(code: number | null, env: NodeJS.ProcessEnv): void {
  if (!env[ADDRESS] || env[KEEP_CONTAINER] !== "1") return;
  if (code !== exitCodes.damaged && code !== exitCodes.config) return;
  replaceProcess([...process.execArgv, process.argv[1] ?? "", "start", AWAIT_PERSON, String(code)], env);
}

/** Resolves when the container is told to stop. */
export function awaitPerson(): Promise<void> {
  return new Promise((resolve) => {
    // Node does not stay alive for a signal alone.
    const timer = setTimeout(resolve, TIMER_MS_MAX);
    for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const)
      process.on(signal, () => {
        clearTimeout(timer);
        resolve();
      });
    process.stdout.write(
      "quorumbook: this container serves nobody, and keeps running so that you can enter it. Remove the cause above, and then restart it\n",
    );
  });
}
