import { constants } from "node:os";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Runs `work`. If Ctrl-C or a signal ends the process meanwhile, `undo` runs first; it must be synchronous. */
export async function undoIfInterrupted<Result>(
  undo: () => void,
  work: () => Promise<Result>,
): Promise<Result> {
  const exit = (signal: NodeJS.Signals): never => process.exit(128 + constants.signals[signal]);
  process.on("exit", undo);
  for (const signal of SIGNALS) process.on(signal, exit);
  try {
    return await work();
  } finally {
    process.off("exit", undo);
    for (const signal of SIGNALS) process.off(signal, exit);
  }
}
