// A year of a chat game on one replicated `Bookmaker`: what its snapshots cost, and what they save at a restart.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PREVIOUS_RELEASE } from "@quorumbook/test-support/released";
import { bundleLibrary } from "../test/released/bundles.ts";
import { type Library, storedText } from "../test/released/releases.ts";
import type { YearOptions, YearReport } from "./embedded/year.ts";
import { sized } from "./lib/brief.ts";
import { startChild } from "./lib/child.ts";
import { type Row, rowOf } from "./lib/report.ts";

const ROOT = join(import.meta.dirname, "..");

type Year = Readonly<Record<"filled" | "restarted", YearReport>>;

export async function benchEmbeddedYear(
  bets: number = sized(367_000, 200),
  rounds: number = sized(3, 1),
): Promise<Row[]> {
  const ownBundles = await writeBundles("own", (library) => bundleLibrary(ROOT, library));
  const baselineBundles = await writeBundles(PREVIOUS_RELEASE, (library) =>
    storedText(PREVIOUS_RELEASE, `${library}.js.gz`),
  );
  const [own, baseline]: [Year[], Year[]] = [[], []];
  for (let round = 0; round < rounds; round++) {
    const years = await playYears(bets, [ownBundles, baselineBundles]);
    own.push(years[0]!);
    baseline.push(years[1]!);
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

/** @returns a folder in `node_modules`, where the bundles find their dependencies */
async function writeBundles(
  name: string,
  codeOf: (library: Library) => string | Promise<string>,
): Promise<string> {
  const folder = join(ROOT, "node_modules/.cache/embedded-year", name);
  mkdirSync(folder, { recursive: true });
  for (const library of ["betting-core", "raft-store"] as const)
    writeFileSync(join(folder, `${library}.mjs`), await codeOf(library));
  return folder;
}

/** All sides run at once, so that whatever slows the machine slows each of them alike. */
async function playYears(bets: number, sides: readonly string[]): Promise<Year[]> {
  const folder = mkdtempSync(join(tmpdir(), "embedded-year-"));
  const nodes = sides.map((bundles, side) => ({ bundles, dataDir: join(folder, String(side)) }));
  try {
    const fills = await Promise.all(nodes.map((node) => runNode({ ...node, bets })));
    const restarts = await Promise.all(nodes.map((node) => runNode({ ...node, bets: 0 })));
    return fills.map((filled, side) => {
      const restarted = restarts[side]!;
      if (restarted.digest !== filled.digest) throw new Error("The restart has changed the book.");
      return { filled, restarted };
    });
  } finally {
    rmSync(folder, { recursive: true });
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
