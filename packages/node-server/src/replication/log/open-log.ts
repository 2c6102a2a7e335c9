// The log that the configuration asks for.
import type { BettingStateMachine } from "../book/betting-state-machine.ts";
import type { NatsSettings } from "./nats/nats-settings.ts";
import { openRaftLog, type RaftLogOptions } from "./raft-log.ts";
import type { ReplicatedLog } from "./replicated-log.ts";

export interface LogOptions extends RaftLogOptions {
  /** Without these settings, the log runs on raft-store. */
  readonly nats: NatsSettings | undefined;
}

export async function openLog(
  { nats, ...options }: LogOptions,
  machine: BettingStateMachine,
): Promise<ReplicatedLog> {
  if (nats === undefined) return openRaftLog(options, machine);
  // Imported here, so that nodes on Raft do not load the NATS client.
  const { openNatsLog } = await import("./nats/nats-log.ts");
  return openNatsLog({ ...options, nats }, machine);
}
