// A vitest pool whose processes can load uWebSockets.js.
import { ForksPoolWorker, type PoolRunnerInitializer } from "vitest/node";
import { nodeWithUws } from "./node-with-uws.ts";

class WorkerWithUws extends ForksPoolWorker {
  override async start(): Promise<void> {
    const own = process.execPath;
    process.execPath = nodeWithUws();
    // The process is forked before this returns its promise.
    const started = super.start();
    process.execPath = own;
    await started;
  }
}

export const poolWithUws: PoolRunnerInitializer = {
  name: "forks-with-uws",
  createPoolWorker: (options) => new WorkerWithUws(options),
};
