import { exitCodes } from "@quorumbook/system/command";
import { hasViolations } from "@quorumbook/test-support";
import { openSystem, type TrialSystem } from "./trial-system.ts";

/**
 * Runs a trial on the running system, or on a temporary one. It stops a temporary system afterwards, also on a signal,
 * and keeps its data if the trial failed.
 *
 * @param options for `npm start`; any option forces a temporary system
 * @returns the exit code
 */
export async function onSystem(
  env: NodeJS.ProcessEnv,
  options: readonly string[],
  say: (line: string) => void,
  work: (system: TrialSystem) => Promise<boolean>,
): Promise<number> {
  const system = await openSystem(env, options, say);
  let passed = false;
  for (const signal of ["SIGINT", "SIGTERM"] as const) {
    process.once(signal, () => {
      say(`${signal}: broken off`);
      void system.close(false).then(() => process.exit(exitCodes.failed));
    });
  }
  try {
    passed = (await work(system)) && !hasViolations();
  } finally {
    await system.close(!passed);
  }
  return passed ? exitCodes.ok : exitCodes.failed;
}
