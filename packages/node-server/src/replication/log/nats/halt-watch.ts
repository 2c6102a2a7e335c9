// What a node on NATS knows about failed entries, from the heads of the stream's messages. It does not depend on NATS.
import type { SetAside } from "@quorumbook/raft-store";
import type { LogHalt } from "../log-administration.ts";
import type { BatchHead } from "./batch-codec.ts";
import { AWAY_MS } from "./roster.ts";

/** An entry at which the book has thrown. */
export interface Failed {
  readonly index: number;
  /** The message that has it. */
  readonly seq: number;
  readonly failure: SetAside;
  readonly cause: unknown;
}

interface Heard {
  readonly head: BatchHead;
  /** The servers' stamp. */
  readonly at: number;
}

const OBSTACLE =
  "on NATS any node may come back later, so the nodes cannot know that none has answered the entry";

/** The verdicts of a stream. They stand after their entries, so a node reads ahead for them before it applies anything. */
export class StreamVerdicts {
  readonly #byEntry = new Map<number, { readonly setAside: SetAside; readonly seq: number }>();

  note(seq: number, { setsAside }: BatchHead): void {
    if (setsAside === undefined) return;
    const { index, ...setAside } = setsAside;
    this.#byEntry.set(index, { setAside, seq });
  }

  at(index: number): SetAside | undefined {
    return this.#byEntry.get(index)?.setAside;
  }

  /** Whether a replica is between an entry and its verdict. No snapshot is taken there. */
  isOpen({ index, position }: { readonly index: number; readonly position: number }): boolean {
    return [...this.#byEntry].some(([entry, { seq }]) => entry <= index && position < seq);
  }
}

/** The messages after a failed entry, as a halted node reads them. */
export class HaltWatch {
  readonly failed: Failed;
  /** The last message that was read. A verdict is stored only right behind it, so that it overlooks nothing. */
  position: number;
  readonly #nodeId: string;
  readonly #members: readonly string[];
  readonly #heard = new Map<string, Heard>();
  #passer: string | undefined;
  #at = 0;

  /** @param members the nodes that the stream knew before the entry */
  constructor(nodeId: string, failed: Failed, members: readonly string[]) {
    this.#nodeId = nodeId;
    this.failed = failed;
    this.position = failed.seq - 1;
    this.#members = members;
  }

  /** A node that has applied the entry, and may have answered it. */
  get passer(): string | undefined {
    return this.#passer;
  }

  /** The nodes that run and have not halted at the entry. They may yet apply it. */
  get awaited(): string[] {
    const isRunning = ({ head, at }: Heard): boolean => head.leaving !== true && this.#at - at < AWAY_MS;
    return [...this.#heard].flatMap(([nodeId, heard]) =>
      isRunning(heard) && !this.hasHalted(nodeId) ? nodeId : [],
    );
  }

  get halt(): LogHalt {
    const { index, failure } = this.failed;
    const known = new Set([...this.#members, ...this.#heard.keys()]);
    const missing = [...known].filter((nodeId) => !this.hasHalted(nodeId));
    return { index, ...failure, obstacles: [OBSTACLE], missing };
  }

  hasHalted(nodeId: string): boolean {
    return nodeId === this.#nodeId || this.#heard.get(nodeId)?.head.haltedAt === this.failed.index;
  }

  note(seq: number, at: number, head: BatchHead | undefined): void {
    if (seq <= this.position) return;
    this.position = seq;
    this.#at = Math.max(this.#at, at);
    if (head === undefined) return;
    this.#heard.set(head.nodeId, { head, at });
    if (head.appliedIndex >= this.failed.index) this.#passer ??= head.nodeId;
  }
}
