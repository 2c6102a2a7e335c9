// Three NATS servers on loopback, with data on the real disk. Skipped with a message if NATS is not available.
import { join } from "node:path";
import { findNats, NatsCluster } from "@quorumbook/system";
import { freePort } from "@quorumbook/test-support";
import { findProgram } from "./programs.ts";

const PORTS = 9;

export interface BenchNats {
  readonly servers: NatsCluster;
  /** Whether messages are synced before they are acknowledged. This needs NATS 2.10. */
  readonly synced: boolean;
}

/** @param syncAlways ignored, with a message, if the server is too old */
export async function startNats(folder: string, syncAlways: boolean): Promise<BenchNats | undefined> {
  findProgram("nats-server", "nats-server");
  const program = findNats(process.env["PATH"] ?? "");
  if (program === undefined) {
    process.stderr.write("nats-server is not available: its rows are left out\n");
    return undefined;
  }
  const synced = syncAlways && program.canSyncAlways;
  const when = synced ? "before it acknowledges" : "every two minutes, whatever it has acknowledged";
  process.stderr.write(`nats-server ${program.version} syncs ${when}\n`);
  const ports: number[] = [];
  while (ports.length < PORTS) ports.push(await freePort());
  const servers = await NatsCluster.start(program, join(folder, "nats"), ports, { syncAlways });
  return { servers, synced };
}
