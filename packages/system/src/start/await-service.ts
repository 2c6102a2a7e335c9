// A start also succeeds with nodes that wait for an operator, because the remedies need them running. That is not "ready".
import { setTimeout as sleep } from "node:timers/promises";
import { HOST } from "../config/ports.ts";
import type { Say } from "../processes/launcher-log.ts";
import { answersReady, whyHalted } from "../processes/managed-process.ts";
import type { Supervisor } from "../supervisor/supervisor.ts";

const LOOK_MS = 500;

/** If this machine's nodes serve nobody, it says why, and returns once one of them does. */
export async function awaitService(
  supervisor: Supervisor,
  canRecover: boolean,
  say: Say,
  stop: AbortSignal,
): Promise<void> {
  const probes = () =>
    supervisor.report().nodes.map(({ name, nodeId = name, httpPort }) => ({
      name: nodeId,
      readyUrl: `http://${HOST}:${httpPort}/readyz`,
    }));
  const serves = async (): Promise<boolean> => (await Promise.all(probes().map(answersReady))).includes(true);
  const problem = (await Promise.all(probes().map(whyHalted))).find((one) => one !== undefined);
  if (problem === undefined || (await serves())) return;
  const advice =
    canRecover && problem.isBehindBackup
      ? "\n  To get those entries back, stop the book, and run: quorumbook recover"
      : "";
  say(`\n  Quorumbook is running, but cannot serve customers.\n\n  ${problem.text}${advice}\n`, "warn");
  while (!stop.aborted && !(await serves())) await sleep(LOOK_MS);
}
