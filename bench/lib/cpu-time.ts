import { readFileSync } from "node:fs";

/** USER_HZ of Linux. */
const TICKS_PER_SECOND = 100;

/** The CPU time that these processes have used, in microseconds. */
export function cpuUsOf(processes: readonly { readonly pid?: number | null | undefined }[]): number {
  const ticks = processes.map(({ pid }) => {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return Number(fields[11]) + Number(fields[12]);
  });
  return (ticks.reduce((sum, each) => sum + each, 0) * 1_000_000) / TICKS_PER_SECOND;
}

/** The CPU time that this thread has used, in microseconds. */
export function threadUs(): number {
  // Linux brings a running thread's time up to date only at a tick, or when it is asked for that of the process.
  process.cpuUsage();
  const { user, system } = process.threadCpuUsage();
  return user + system;
}
