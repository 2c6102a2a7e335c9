import { type Fault, setFault } from "@quorumbook/betting-core/internal";
import type { BettingStateMachine } from "../../src/replication/book/betting-state-machine.ts";

/** Gives the machine's book a bug, which every rebuilt book has too. @returns a function that mends it */
export function injectFault(machine: BettingStateMachine, fault: Fault): () => void {
  const applyRun = machine.applyRun.bind(machine);
  let current: Fault | undefined = fault;
  machine.applyRun = (run) => {
    setFault(machine.book, current);
    return applyRun(run);
  };
  return () => {
    current = undefined;
  };
}
