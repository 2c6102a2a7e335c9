import { directCaller } from "@quorumbook/server-kit";
import type { NatsServerSpec } from "./server-command.ts";

const ANSWER_MS = 1_000;

/** Whether a server says that its part of JetStream is up to date. */
export async function isHealthy({ host, monitorPort }: NatsServerSpec): Promise<boolean> {
  try {
    await directCaller.json(`http://${host}:${monitorPort}/healthz`, { timeoutMs: ANSWER_MS });
    return true;
  } catch {
    // It is not up, or still catches up.
    return false;
  }
}
