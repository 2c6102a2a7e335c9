// `idle`: the CPU time that a whole system uses while nobody uses it.
import { setTimeout as sleep } from "node:timers/promises";
import { startSystem } from "../test/trials/system/trial-system.ts";
import { cpuUsOf } from "./lib/cpu-time.ts";
import { type Row, rowOf } from "./lib/report.ts";

/** In its first minute, a process still compiles code and gives memory back. */
const SETTLE_MS = 60_000;
const [ROUNDS, ROUND_MS] = [3, 10_000];

export async function benchIdle(): Promise<Row[]> {
  const system = await startSystem(process.env, [], () => undefined);
  try {
    const { processes } = await system.control.report();
    await sleep(SETTLE_MS);
    const cores = [];
    for (let round = 0; round < ROUNDS; round++) {
      const before = cpuUsOf(processes);
      await sleep(ROUND_MS);
      cores.push((cpuUsOf(processes) - before) / 1_000 / ROUND_MS);
    }
    return [rowOf("idle.cores", "cores", cores)];
  } finally {
    await system.close(false);
  }
}
