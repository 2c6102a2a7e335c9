// Runs an attack in a worker thread, so that it does not delay the honest clients in this process.
import { parentPort, Worker, workerData } from "node:worker_threads";
import { seededRandom } from "../crowd/random.ts";
import { attacks, type Target } from "./attacks.ts";

/** The options for the worker. */
export interface Order extends Omit<Target, "random"> {
  readonly attack: string;
  readonly seed: number;
  readonly ms: number;
}

/** Runs the attack, and resolves when it ends. */
export function runAttack(order: Order): Promise<void> {
  return new Promise((resolve, reject) => {
    const worker = new Worker(new URL(import.meta.url), { workerData: order });
    worker.once("error", reject);
    worker.once("exit", () => resolve());
  });
}

if (parentPort !== null) {
  const { attack, seed, ms, ...target } = workerData as Order;
  const endsAt = performance.now() + ms;
  const found = attacks.find(({ name }) => name === attack);
  if (found === undefined) throw new Error(`there is no attack ${attack}`);
  await found.run({ ...target, random: seededRandom(seed) }, () => performance.now() >= endsAt);
  process.exit(0);
}
