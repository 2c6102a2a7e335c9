// Limits processes to a share of a core, so that nodes on one machine do not compete for CPU.
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The cpu controller of cgroup v1. */
const ROOT = "/sys/fs/cgroup/cpu";
/** Much shorter than a heartbeat, because a throttled process waits for the rest of the period. */
const PERIOD_US = 10_000;

/** Why this machine cannot limit processes; undefined if it can. */
export function whyNoCoreShares(): string | undefined {
  if (process.getuid?.() !== 0) return "only root can hold processes to a share of a core";
  return existsSync(join(ROOT, "cpu.cfs_quota_us"))
    ? undefined
    : "the cpu controller of cgroup v1 is not mounted";
}

/** The processes get this share together. @returns the function that lets them go */
export function holdToShare(pids: readonly number[], share: number): () => void {
  const folder = join(ROOT, `quorumbook-bench-${pids[0]}`);
  mkdirSync(folder);
  writeFileSync(join(folder, "cpu.cfs_period_us"), String(PERIOD_US));
  writeFileSync(join(folder, "cpu.cfs_quota_us"), String(Math.round(PERIOD_US * share)));
  for (const pid of pids) writeFileSync(join(folder, "cgroup.procs"), String(pid));
  return () => {
    for (const pid of readFileSync(join(folder, "cgroup.procs"), "utf8").match(/\d+/g) ?? [])
      writeFileSync(join(ROOT, "cgroup.procs"), pid);
    rmdirSync(folder);
  };
}
