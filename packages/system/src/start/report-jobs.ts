// The launcher has no check and no metrics of its own, so a node of its machine speaks for its jobs.
import type { Jobs } from "@quorumbook/server-kit";
import { callOwnNodes } from "../cluster-machine/shared-values/call-own-nodes.ts";

const REPORT_EVERY_MS = 5_000;

/** @returns a function that stops the reports */
export function reportJobs(jobs: Jobs, dataDir: string): () => void {
  const timer = setInterval(() => {
    const states = jobs.states();
    // The check reports a node that does not answer in any case.
    if (states.length > 0) callOwnNodes(dataDir, "/jobs", { states }).catch(() => undefined);
  }, REPORT_EVERY_MS).unref();
  return () => clearInterval(timer);
}
