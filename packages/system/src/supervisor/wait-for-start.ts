// When a system that was started counts as ready, and when its start has failed.
import { setTimeout as sleep } from "node:timers/promises";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import type { Say } from "../processes/launcher-log.ts";
import {
  adviceAfter,
  type Managed,
  nameOf,
  whyHalted,
  withoutReplaceAdvice,
} from "../processes/managed-process.ts";
import { ProgressDeadline, READY_MS } from "./progress-deadline.ts";
import { databaseWait, startProgress } from "./start-progress.ts";

/** The start does not wait for a process after so many crashes. */
const CRASHES_AT_START_MAX = 4;
/** Once all else serves, the start waits so long for the remaining nodes. */
const STRAGGLERS_MS = 20_000;

export interface Starting {
  readonly all: readonly Managed[];
  readonly nodes: readonly Managed[];
  /** Servers that may be down because something outside is. The rest can serve without them. */
  readonly awaitingOthers: readonly Managed[];
  /** Whether these nodes could serve without the others. */
  readonly couldServe: (nodes: readonly Managed[]) => boolean;
  /** Whether its probe must wait for another process. */
  readonly isHeldBack: (one: Managed, waiting: ReadonlySet<Managed>) => boolean;
  readonly hasTimeLimit: boolean;
  /** With this, only the nodes may wait without a limit, since they depend on the other machines. */
  readonly canFallBack: boolean;
  readonly beforeEachLook: () => Promise<void>;
  readonly say: Say;
}

/**
 * Waits until everything is ready, except nodes that the others can do without. A node is ready only with a majority.
 *
 * @throws CommandError if the system cannot serve
 */
export async function waitForStart(system: Starting, signal: AbortSignal): Promise<void> {
  const { all, nodes, awaitingOthers, say } = system;
  const waiting = new Set(all);
  const deadline = new ProgressDeadline(nodes);
  const restartsWhenReady = new Map<Managed, number>();
  let servesSince: number | undefined;
  const showProgress = startProgress(nodes, say);
  while (!signal.aborted) {
    await system.beforeEachLook();
    for (const one of waiting) {
      const needed = new Set([...waiting].filter((other) => !awaitingOthers.includes(other)));
      if (system.isHeldBack(one, needed)) continue;
      const isReady = await one.isReady();
      // The operator needs the running system to decide about a halted node.
      const halt =
        !isReady && nodes.includes(one) && one.state === "up" ? await whyHalted(one.spec) : undefined;
      if (!isReady && halt === undefined) continue;
      waiting.delete(one);
      restartsWhenReady.set(one, one.restarts);
      say(
        halt?.text ?? `${nameOf(one.spec)} is ready (process ${one.identity?.pid})`,
        isReady ? "info" : "warn",
      );
    }
    // A process that was ready may have crashed while the others started.
    for (const [one, restarts] of restartsWhenReady)
      if (one.state === "waiting" || hasFailed(one) || (one.state === "up" && one.restarts > restarts))
        waiting.add(one);
    const left = [...waiting];
    refuseFailed(left.filter(hasFailed), system);
    const serves =
      left.every((one) => nodes.includes(one) || awaitingOthers.includes(one)) &&
      nodes.some((one) => !waiting.has(one));
    servesSince = serves ? (servesSince ?? performance.now()) : undefined;
    if (
      servesSince !== undefined &&
      (left.every(hasFailed) || performance.now() - servesSince > STRAGGLERS_MS)
    ) {
      for (const { spec } of left)
        say(`${nameOf(spec)} is not ready, and the others serve; its log: ${spec.logFile}`, "warn");
      return;
    }
    await showProgress(left);
    if (!system.hasTimeLimit && (!system.canFallBack || nodes.some((one) => waiting.has(one))))
      deadline.renew();
    else if (!serves && (await deadline.hasPassed())) {
      const names = left.map((one) => `${nameOf(one.spec)} (log: ${one.spec.logFile})`);
      throw new CommandError(
        `not ready within ${READY_MS / 1000} s: ${names.join(", ")}${left.map(whyLate).join("")}`,
      );
    }
    await sleep(50);
  }
}

export function hasFailed(one: Managed): boolean {
  return (one.state === "down" && one.lastExit !== undefined) || one.crashesInARow >= CRASHES_AT_START_MAX;
}

function refuseFailed(all: readonly Managed[], { nodes, awaitingOthers, couldServe }: Starting): void {
  const failed = all.filter(
    (one) => !awaitingOthers.includes(one) || one.lastExit?.code === exitCodes.config,
  );
  const needed = failed.find((one) => !nodes.includes(one) || one.lastExit?.code === exitCodes.config);
  if (needed !== undefined) {
    const isSetting = needed.lastExit?.code === exitCodes.config;
    throw new CommandError(describe(needed), isSetting ? exitCodes.config : exitCodes.failed);
  }
  if (failed.length === 0 || couldServe(nodes.filter((one) => !failed.includes(one)))) return;
  const lines = nodes.filter(({ lastExit }) => lastExit !== undefined).map(describe);
  const isDamage = failed.every(({ lastExit }) => lastExit?.code === exitCodes.damaged);
  if (nodes.length > 1)
    lines.push(
      `The other nodes do not form a quorum, so nothing was changed${isDamage ? ". To bring the book back, run: quorumbook recover" : ""}`,
    );
  const shown = isDamage && nodes.length > 1 ? lines.map(withoutReplaceAdvice) : lines;
  throw new CommandError(shown.join("\n"), isDamage ? exitCodes.damaged : exitCodes.failed);
}

export function describeFailed({ spec, lastExit }: Managed): string {
  const { how = "", lastWords = "" } = lastExit ?? {};
  return `${nameOf(spec)} does not start (${how}): ${lastWords}\n  its log: ${spec.logFile}`;
}

export function describeLate(one: Managed): string {
  return `${nameOf(one.spec)} is not ready within ${READY_MS / 1000} s; its log: ${one.spec.logFile}${whyLate(one)}`;
}

function whyLate(one: Managed): string {
  const wait = databaseWait(one);
  return wait === undefined ? "" : `\n  ${nameOf(one.spec)} ${wait}`;
}

function describe(one: Managed): string {
  return describeFailed(one) + adviceAfter(one.lastExit?.code, one.spec);
}
