// Stands in for Raft with what Raft guarantees: every replica applies the same entries in the same order.
// fast-check's scheduler decides when an entry is committed, and how long each replica lags.
import type { Scheduler } from "fast-check";
import { BOOK_VERSION, type BookMachineOptions, type ReplicatedLog } from "../../src/index.ts";
import { NOON } from "./desk.ts";

/** @returns the option `log` for all replicas of one book */
export function scheduledLog(scheduler: Scheduler): (book: BookMachineOptions) => Promise<ReplicatedLog> {
  const entries: Uint8Array[] = [];
  const delay = (label: string) => scheduler.schedule(Promise.resolve(), label);

  return async ({ machine, codec }) => {
    const submitters = new Map<number, Parameters<ReplicatedLog["submitWith"]>[1]>();
    let applied = 0;
    async function applyUpTo(index: number): Promise<void> {
      await delay(`a replica reaches entry ${index}`);
      while (applied < index) {
        const result = machine.apply({ command: codec.decode(entries[applied]!), at: NOON + applied });
        submitters.get(++applied)?.applied(undefined, result);
      }
    }
    return {
      submitWith: (command, submitter) =>
        void delay("an entry is committed")
          .then(() => {
            submitters.set(entries.push(codec.encode(command)), submitter);
            return applyUpTo(entries.length);
          })
          .catch((error: Error) => submitter.failed(error)),
      readBarrier: () => applyUpTo(entries.length),
      once: (type, handler) => type === "ready" && handler(undefined),
      status: () => ({ machineVersion: BOOK_VERSION }),
      now: () => NOON + applied,
      raiseMachineVersion: async () => undefined,
      takeSnapshot: async () => undefined,
      close: async () => undefined,
    };
  };
}
