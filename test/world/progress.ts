// Killed processes clean nothing up, so the real process keeps much of each world. A long run goes on in a fresh one.
import { randomInt } from "node:crypto";

const VARIABLE = "WORLD_PROGRESS";
const BYTES_MAX = 1_500 * 2 ** 20;

const fresh = { beganAt: Date.now(), freshSeed: randomInt(1, 1e9), passed: 0, failed: 0, seconds: 0 };
const inherited = process.env[VARIABLE];

/** What this run has done so far, also in earlier processes. */
export const progress = inherited === undefined ? fresh : (JSON.parse(inherited) as typeof fresh);

/** Replaces this process with the same command, if it has grown too large. */
export function shedMemory(): void {
  if (process.memoryUsage.rss() < BYTES_MAX) return;
  const { execPath, execArgv, argv, env } = process;
  process.execve?.(execPath, [execPath, ...execArgv, ...argv.slice(1)], {
    ...env,
    [VARIABLE]: JSON.stringify(progress),
  });
}
