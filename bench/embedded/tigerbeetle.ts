// Three replicas of an installed TigerBeetle, with its own benchmark as the client.
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { freePorts } from "@quorumbook/test-support";

const run = promisify(execFile);
const REPLICAS = 3;
/** Enough for a second or two. */
const BATCHES = 500;

export interface TigerBeetle {
  /** Transfers a second, with one request of `batch` transfers in flight. */
  perSecond(batch: number): Promise<number>;
  stop(): Promise<void>;
}

export async function startTigerBeetle(program: string, folder: string): Promise<TigerBeetle> {
  await mkdir(folder, { recursive: true });
  const addresses = `--addresses=${(await freePorts(REPLICAS)).join(",")}`;
  const replicas: ChildProcess[] = [];
  for (let replica = 0; replica < REPLICAS; replica++) {
    const file = join(folder, `0_${replica}.tigerbeetle`);
    const place = ["--cluster=0", `--replica=${replica}`, `--replica-count=${REPLICAS}`];
    await run(program, ["format", ...place, file]);
    replicas.push(spawn(program, ["start", addresses, file], { stdio: "ignore" }));
  }
  return {
    perSecond: async (batch) => {
      const load = [`--transfer-batch-size=${batch}`, `--transfer-count=${batch * BATCHES}`];
      const { stdout, stderr } = await run(program, ["benchmark", addresses, ...load]);
      const found = /load accepted = ([\d,]+) tx\/s/.exec(stdout + stderr)?.[1];
      if (found === undefined) throw new Error(`${program} benchmark does not say how many it took`);
      return Number(found.replaceAll(",", ""));
    },
    stop: async () => {
      for (const replica of replicas) {
        if (replica.exitCode !== null || replica.signalCode !== null) continue;
        replica.kill("SIGKILL");
        await once(replica, "exit");
      }
    },
  };
}
