// A slow start says what it has seen so far. It gives no advice, because nothing is known to be wrong.
import type { Cluster } from "@quorumbook/client";
import { httpJson } from "../lib/http-json.ts";
import { lastLine } from "../processes/log-file.ts";
import { type Managed, nameOf } from "../processes/managed-process.ts";
import { loadOf } from "./progress-deadline.ts";

const LOOK_EVERY_MS = 10_000;
const ANSWER_MS = 1_000;

/** Returns a function to call again and again with the servers that are not ready. */
export function startProgress(
  nodes: readonly Managed[],
  say: (line: string) => void,
): (waiting: readonly Managed[]) => Promise<void> {
  const began = performance.now();
  let lookedMs = 0;
  let last = { words: "", ms: 0 };
  return async (waiting) => {
    const ms = performance.now() - began;
    if (ms < lookedMs + LOOK_EVERY_MS) return;
    lookedMs = ms;
    const describe = async (one: Managed) => `${nameOf(one.spec)} ${await stateOf(one, nodes.includes(one))}`;
    const words = (await Promise.all(waiting.map(describe))).join("; ");
    // Without news, each pause is twice as long as the last.
    if (words === last.words && ms < 2 * last.ms) return;
    last = { words, ms };
    say(`not ready yet after ${Math.round(ms / 1_000)} s: ${words}`);
  };
}

/** Says why a server waits for its database, if that is the last thing in its log. */
export function databaseWait({ spec }: Managed): string | undefined {
  const reason = /(?:waiting for the database|STORE_UNAVAILABLE): (.*)/.exec(lastLine(spec.logFile))?.[1];
  return reason && `waits for the database: ${reason}`;
}

async function stateOf(one: Managed, isNode: boolean): Promise<string> {
  const { state, spec } = one;
  if (state !== "up") return "does not run";
  if (!isNode) return spec.name === "gateway" ? "waits for the others" : (databaseWait(one) ?? "is starting");
  const { activity } = await loadOf(spec.readyUrl);
  if (activity !== undefined) return activity;
  const answer = await httpJson(new URL("/api/cluster", spec.readyUrl).href, { timeoutMs: ANSWER_MS }).catch(
    () => undefined,
  );
  if (answer?.status !== 200) return "is starting";
  const { nodeId, leader, nodes } = answer.json as Cluster;
  const applied = nodes.find((node) => node.nodeId === nodeId)?.appliedIndex ?? 0;
  const known = Math.max(applied, ...nodes.map(({ lastIndex }) => lastIndex ?? 0));
  const progress = `has applied ${applied} of ${known} entries`;
  if (leader !== null) return progress;
  const silent = nodes.filter(({ reachable }) => !reachable).map((node) => node.nodeId);
  return `${progress}, and waits for a leader${silent.length > 0 ? ` (no answer from ${silent.join(", ")})` : ""}`;
}
