// Killed processes clean nothing up, so the real process keeps much of each world. A long run goes on in a fresh one.
import { randomInt } from "node:crypto";

const VARIABLE = "WORLD_PROGRESS";
const BYTES_MAX = 1_500 * 2 ** 20;

const fresh = {
  freshSeed: randomInt(1, 1e9),
  passed: 0,
  failed: 0,
  seconds: 0,
  /** The CPU time that went into finding which planted fault had failed a run. */
  blameSeconds: 0,
  /** How often each rare state was reached. */
  counts: {} as Record<string, number>,
  /** Each kind of command that a node has applied, and whether the book has accepted one. */
  commands: {} as Record<string, boolean>,
  /** Each planted fault that has been found, and how. */
  found: {} as Record<string, string>,
};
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
