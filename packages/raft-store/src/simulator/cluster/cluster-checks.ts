// Checks of what the engine adds to the paper: bindings, the first start, leases, a leader's guards and digests.
import {
  type Configuration,
  decodeConfiguration,
  isConfiguration,
  voters,
} from "../../core/configuration.ts";
import type { Effects, Input } from "../../core/effects.ts";
import type { Entry } from "../../core/entry.ts";
import type { RaftCore } from "../../core/raft-core.ts";
import { decodeStateDigest } from "../../core/state-digest.ts";
import type { NodeId } from "../../units.ts";
import { DIVERGED_MARK } from "./append-machine.ts";
import { check } from "./cluster-log.ts";

/** What the checks need to know about a process that runs. */
export interface CheckedProcess {
  readonly core: RaftCore;
  readonly monotonicMs: () => number;
  readonly hasWrongList: boolean;
  /** The first members, if commands have to wait for all of them. */
  readonly waitsFor: readonly NodeId[];
}

interface TrackedProcess extends CheckedProcess {
  ledTerm: number;
  lowSpace: boolean;
  /** The members that have replied to this leader in its term, and whether each has disk space. */
  readonly hasRoom: Map<string, boolean>;
}

export class ClusterChecks {
  readonly #processes = new Map<string, TrackedProcess>();
  readonly #bound = new Map<string, string>();
  readonly #holds: (node: string, entry: Entry) => boolean;
  #first: Entry | undefined;
  #hasCommands = false;

  /** @param holds whether a node has an entry on its disk */
  constructor(holds: (node: string, entry: Entry) => boolean) {
    this.#holds = holds;
  }

  /** Whether the first cluster entry is committed. */
  get isBound(): boolean {
    return this.#first !== undefined;
  }

  started(node: string, process: CheckedProcess): void {
    this.#processes.set(node, { ...process, ledTerm: 0, lowSpace: false, hasRoom: new Map() });
  }

  ended(node: string): void {
    this.#processes.delete(node);
  }

  /** An id has one binding in all committed entries, and the digest of a single wrong replica is never committed. */
  committed(entry: Entry): void {
    if (entry.type === "digest") {
      const digest = new TextDecoder().decode(decodeStateDigest(entry.data).digest);
      check(!digest.includes(DIVERGED_MARK), `the digest of a diverged replica was committed: ${digest}`);
    }
    if (entry.type !== "cluster") return;
    this.#first ??= entry;
    const configuration = decodeConfiguration(entry.data);
    for (const voter of voters(configuration)) {
      const incarnation = configuration.cluster?.bound.get(voter);
      check(incarnation !== undefined, `entry ${entry.index} does not bind voter ${voter}`);
      check(
        (this.#bound.get(voter) ?? incarnation) === incarnation,
        `entry ${entry.index} binds ${voter} to a second incarnation`,
      );
      this.#bound.set(voter, incarnation);
    }
  }

  stepped(node: string, input: Input, effects: Effects): void {
    const known = this.#processes.get(node);
    if (known === undefined) return;
    if (input.type === "space") known.lowSpace = input.low;
    if (input.type === "message") checkMessage(node, known, input, effects);
    const { role, currentTerm } = known.core.view();
    if (role !== "leader") return;
    if (known.ledTerm !== currentTerm) {
      known.ledTerm = currentTerm;
      known.hasRoom.clear();
      this.#checkLeases(node, currentTerm);
    }
    const entry = effects.persist?.entries.at(0);
    if (entry?.type === "command") this.#checkCommand(node, known);
    else if (entry !== undefined && isConfiguration(entry.type)) {
      const isAlive = (voter: NodeId): boolean => voter === node || known.hasRoom.has(voter);
      check(
        isMajority(known, isAlive),
        `${node} changes the members, but no majority of them has answered it`,
      );
    }
  }

  #checkLeases(node: string, term: number): void {
    for (const [other, { core, ledTerm, monotonicMs }] of this.#processes) {
      check(
        ledTerm >= term || core.leaseEnd <= monotonicMs(),
        `${node} leads term ${term} while ${other} holds a lease`,
      );
    }
  }

  #checkCommand(node: string, known: TrackedProcess): void {
    const hasRoom = !known.lowSpace && isMajority(known, (voter) => known.hasRoom.get(voter) !== false);
    check(hasRoom, `${node} takes a command, although it or a majority lacks room`);
    if (this.#hasCommands) return;
    this.#hasCommands = true;
    for (const member of known.waitsFor) {
      check(
        this.#first !== undefined && this.#holds(member, this.#first),
        `${node} takes a command before ${member} has the first cluster entry`,
      );
    }
  }
}

function checkMessage(
  node: string,
  known: TrackedProcess,
  { from, sender, message }: Extract<Input, { type: "message" }>,
  effects: Effects,
): void {
  check(!known.hasWrongList, `${node} has admitted ${from}, which has another list of first members`);
  if (message.type !== "AppendEntriesReply" && message.type !== "RequestVoteReply") return;
  const bound = latest(known).cluster?.bound.get(from);
  if (bound !== undefined && bound !== sender?.incarnation) {
    const isIgnored = effects.send.length + effects.events.length + effects.committed.length === 0;
    check(isIgnored, `${node} counts an answer of ${from} from another incarnation`);
  } else if (message.type === "AppendEntriesReply" && message.term === known.ledTerm)
    known.hasRoom.set(from, !message.lowSpace);
}

function isMajority(known: TrackedProcess, holds: (voter: NodeId) => boolean): boolean {
  const all = voters(latest(known));
  return 2 * all.filter(holds).length > all.length;
}

function latest({ core }: TrackedProcess): Configuration {
  return core.configurationAt(core.log.lastIndex).configuration;
}
