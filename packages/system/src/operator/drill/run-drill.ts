// A drill against any book: load, a line each second, somebody's faults, and the verdict.
import { type Commands, QuorumbookClient } from "@quorumbook/client";
import { ask } from "@quorumbook/sources";
import { DrillLoad } from "./drill-load.ts";
import { gatherEvidence } from "./gather-evidence.ts";
import { type Verdict, verdictOn } from "./verdict.ts";

/** How long the book may take for each last step. An operator can restart a node meanwhile. */
const PATIENCE_MS = 30_000;
const LINE_EVERY_MS = 1_000;
const HEADINGS = [
  "  time",
  "bets/s",
  "     p99",
  "waiting",
  "accepted",
  "refused",
  "lost",
  "doubled",
  "leader",
];

/** A time in which no bet was acknowledged. */
export interface Pause {
  /** Null if the drill did not cause it. */
  readonly fault: string | null;
  readonly at: string;
  readonly pauseMs: number;
}

export interface DrillReport extends Verdict {
  readonly gameId: number;
  readonly pauses: readonly Pause[];
}

export interface DrillOptions {
  readonly url: string;
  readonly admin: Commands;
  /** The customers bet until this ends. If it throws, the drill cannot pass. */
  readonly faults: (load: DrillLoad, onPause: (pause: Pause) => void) => Promise<void>;
  readonly print: (line: string) => void;
  readonly patienceMs?: number;
}

/** @throws CommandError if the drill cannot begin */
export async function runDrill({
  url,
  admin,
  faults,
  print,
  patienceMs = PATIENCE_MS,
}: DrillOptions): Promise<DrillReport> {
  const load = await DrillLoad.open(url, admin, patienceMs);
  const atStart = await ask(() => admin.cluster({ details: true }));
  const pauses: Pause[] = [];
  const obstacles: string[] = [];
  await load.start();
  const stopLines = printEachSecond(load, url, print);
  await faults(load, (pause) => pauses.push(pause)).catch((error: Error) => obstacles.push(error.message));
  await load.stop(patienceMs);
  stopLines();
  print(`\nSettling game ${load.game.id}, and checking every bet, balance and node …`);
  const evidence = await gatherEvidence(load, admin, atStart, patienceMs);
  const { lost, doubled } = load.figures;
  if (load.failure !== undefined) obstacles.push(`the customers have stopped early: ${load.failure}`);
  if (lost + doubled > 0 && verdictOn(evidence).result === "passed")
    obstacles.push(
      `reads during the drill showed ${lost} lost and ${doubled} doubled bets, but the last read does not`,
    );
  const verdict = verdictOn({ ...evidence, obstacles: [...obstacles, ...evidence.obstacles] });
  return { ...verdict, gameId: load.game.id, pauses };
}

/** @returns what stops it */
function printEachSecond(load: DrillLoad, url: string, print: (line: string) => void): () => void {
  const { http } = new QuorumbookClient({ url, timeoutMs: LINE_EVERY_MS / 2 });
  const began = performance.now();
  let isStopped = false;
  const printLine = async (): Promise<void> => {
    const seconds = Math.round((performance.now() - began) / 1000);
    const cluster = await http.get<{ leader: string | null }>("/api/cluster", { retries: 0, minIndex: 0 });
    const { acceptedPerSecond, latencyMs, inFlight, accepted, refused, lost, doubled } = load.figures;
    const p99 = latencyMs === null ? "-" : `${Math.round(latencyMs.p99)} ms`;
    const cells = [`${seconds} s`, acceptedPerSecond, p99, inFlight, accepted, refused, lost, doubled];
    const leader = cluster.ok ? (cluster.value.leader ?? "none") : "unknown";
    if (!isStopped)
      print(
        [...cells.map((cell, at) => String(cell).padStart(HEADINGS[at]?.length ?? 0)), leader].join("  "),
      );
  };
  print(`\n${HEADINGS.join("  ")}`);
  const timer = setInterval(() => void printLine(), LINE_EVERY_MS).unref();
  return () => {
    isStopped = true;
    clearInterval(timer);
  };
}
