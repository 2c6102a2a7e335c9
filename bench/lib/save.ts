// Saves the result of a bench with the machine that it ran on, as figures compare only on one machine.
import { mkdir, writeFile } from "node:fs/promises";
import { arch, cpus, loadavg, release, totalmem } from "node:os";
import { join } from "node:path";

export const RESULTS = join(import.meta.dirname, "../results");

/** Replaces the bench's earlier result. @returns the file's path */
export async function saveResult(bench: string, json: string, began: Date): Promise<string> {
  const processors = cpus();
  const machine = {
    processor: processors[0]?.model ?? "unknown",
    cores: processors.length,
    memoryGiB: Math.round(totalmem() / 2 ** 30),
    system: `${process.platform} ${release()} ${arch()}`,
    /** The load of the last minute, including the bench itself. */
    loadAtEnd: Number((loadavg()[0] ?? 0).toFixed(1)),
  };
  const result = { date: began.toISOString(), machine, ...(JSON.parse(json) as object) };
  await mkdir(RESULTS, { recursive: true });
  const path = join(RESULTS, `${bench}.json`);
  await writeFile(path, `${JSON.stringify(result, undefined, 2)}\n`);
  return path;
}
