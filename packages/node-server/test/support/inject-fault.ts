import type { Command, FailedWork } from "@quorumbook/betting-core";
import { setFault } from "@quorumbook/betting-core/internal";
import type { BettingStateMachine } from "../../src/replication/book/betting-state-machine.ts";

/** A fault that also learns the index of its entry. */
export type EntryFault = (work: FailedWork, command: Command | undefined, index: number) => void;

/** Gives the machine's book a bug, which every rebuilt book has too. @returns a function that mends it */
export function injectFault(machine: BettingStateMachine, fault: EntryFault): () => void {
  const applyRun = machine.applyRun.bind(machine);
  let current: EntryFault | undefined = fault;
  machine.applyRun = (run) => {
    const { book } = machine;
    setFault(book, (work, command) => current?.(work, command as Command | undefined, book.index));
    return applyRun(run);
  };
  return () => {
    current = undefined;
  };
}
