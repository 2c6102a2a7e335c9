import { constants } from "node:os";
import { stopSignals } from "../../lib/stop-signals.ts";

/** Runs `work`. If Ctrl-C or a signal ends the process meanwhile, `undo` runs first; it must be synchronous. */
export async function undoIfInterrupted<Result>(
  undo: () => void,
  work: () => Promise<Result>,
): Promise<Result> {
  const exit = (signal: NodeJS.Signals): never => process.exit(128 + constants.signals[signal]);
  process.on("exit", undo);
  for (const signal of stopSignals()) process.on(signal, exit);
  try {
    return await work();
  } finally {
    process.off("exit", undo);
    for (const signal of stopSignals()) process.off(signal, exit);
  }
}
