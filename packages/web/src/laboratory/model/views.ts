// What can be seen of a node. The page draws this, and the stories' claims are about it.
import { majority, type Role } from "@quorumbook/raft-store/core";
import type { BookView, Verdict } from "./book.ts";
import type { Machine, MachineState } from "./machine.ts";
import type { Order, Place } from "./run.ts";
import type { World } from "./world.ts";

/** An entry passes through these in turn. Each is what this node itself knows. */
export const ENTRY_STATES = ["writing", "stored", "committed", "applied"] as const;
export type EntryState = (typeof ENTRY_STATES)[number];

export interface EntryView {
  readonly index: number;
  readonly term: number;
  readonly order: Order | undefined;
  readonly state: EntryState;
  readonly verdict: Verdict | undefined;
}

export interface NodeView {
  readonly place: Place;
  readonly state: MachineState;
  /** Undefined without a process, like the timer and the book. */
  readonly role: Role | undefined;
  readonly term: number;
  readonly votedFor: string | null;
  /** The share of its election timer that is left. A leader has none. */
  readonly timer: number | undefined;
  readonly log: readonly EntryView[];
  readonly book: BookView | undefined;
}

export function viewOf({ place, state, process, disk }: Machine): NodeView {
  const core = process?.core.view();
  const { currentTerm, votedFor } = core ?? disk.hardState;
  const timer = core?.role === "leader" ? undefined : process?.core.electionTimer;
  const stateOf = (index: number): EntryState => {
    if (process === undefined || core === undefined) return "stored";
    if (index <= process.verdicts.length) return "applied";
    if (index > core.durableIndex) return "writing";
    return index <= core.commitIndex ? "committed" : "stored";
  };
  return {
    place,
    state,
    role: core?.role,
    term: currentTerm,
    votedFor,
    timer: timer && Math.max(0, 1 - timer.elapsed / timer.timeout),
    log: (process ?? disk).log.map(({ index, term, order }) => ({
      index,
      term,
      order,
      state: stateOf(index),
      verdict: process?.verdicts[index - 1],
    })),
    book: process?.book.view,
  };
}

/** How far a bet has come. Only an observer of all nodes knows this; its bettor knows only `told`. */
export function progressOf(world: World, key: number) {
  const hasHappened = (what: string) =>
    world.journal.notes.some((note) => note.key === key && note.what === what);
  return {
    // A node that has dropped the entry is about to overwrite it on its disk, and its lane leaves it out.
    disks: world.machines.filter(({ disk, process }) =>
      [disk, process ?? disk].every(({ log }) => log.some(({ order }) => order?.key === key)),
    ).length,
    disksNeeded: majority(world.machines.length),
    isCommitted: hasHappened("committed"),
    isApplied: hasHappened("applied"),
  };
}
