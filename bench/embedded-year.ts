// A year of a chat game on one replicated `Bookmaker`: what its snapshots cost, and what they save at a restart.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { YearOptions, YearReport } from "./embedded/year.ts";
import { sized } from "./lib/brief.ts";
import { startChild } from "./lib/child.ts";
import { type Row, rowOf } from "./lib/report.ts";

/** The last release whose book waited for 64 MiB of log. */
const BASELINE = "0.7.0";

type Year = Readonly<Record<"filled" | "restarted", YearReport>>;

export async function benchEmbeddedYear(
  bets: number = sized(367_000, 200),
  rounds: number = sized(3, 1),
): Promise<Row[]> {
  const [own, baseline]: [Year[], Year[]] = [[], []];
  for (let round = 0; round < rounds; round++) {
    own.push(await playYear(bets, undefined));
    baseline.push(await playYear(bets, BASELINE));
  }
  const row = (name: string, unit: string, valueOf: (year: Year) => number): Row =>
    rowOf(`embedded-year.${name}`, unit, own.map(valueOf), baseline.map(valueOf));
  return [
    row("throughput", "bets/s", ({ filled }) => bets / filled.seconds),
    row("per_cpu", "bets/CPU s", ({ filled }) => bets / filled.cpuSeconds),
    row("restart", "CPU s", ({ restarted }) => restarted.cpuSeconds),
    row("replayed", "entries", ({ filled }) => filled.entriesAfterSnapshot),
  ];
}

async function playYear(bets: number, release: string | undefined): Promise<Year> {
  const dataDir = mkdtempSync(join(tmpdir(), "embedded-year-"));
  try {
    const filled = await runNode({ dataDir, release, bets });
    const restarted = await runNode({ dataDir, release, bets: 0 });
    if (restarted.digest !== filled.digest) throw new Error("The restart has changed the book.");
    return { filled, restarted };
  } finally {
    rmSync(dataDir, { recursive: true });
  }
}

async function runNode(options: YearOptions): Promise<YearReport> {
  const node = startChild(join(import.meta.dirname, "embedded/year.ts"), { options });
  try {
    return (await node.ready) as YearReport;
  } finally {
    await node.kill();
  }
}
