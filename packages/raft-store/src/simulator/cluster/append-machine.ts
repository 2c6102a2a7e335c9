// The simulator's state machine: a deduplicated list of write names, which may wrap a user's machine. It records the
// index of each applied command, which is enough to check a history.
import type { Entry } from "../../core/entry.ts";
import type { Run } from "../../core/run.ts";
import { EntryRuns } from "../../core/run-list.ts";
import type { NodeMachine } from "../../raft-node.ts";
import type { InnerMachine } from "./inner-subject.ts";

/** A command: the name of a write, and which attempt at it this is. No two calls of `submit` carry the same bytes. */
export interface AppendCommand {
  readonly name: string;
  readonly attempt: number;
  /** Filler, or the inner machine's command in hex. */
  readonly padding: string;
}

export function encodeCommand(command: AppendCommand): Uint8Array {
  return new TextEncoder().encode(`${command.name}/${command.attempt}/${command.padding}`);
}

export function decodeCommand(bytes: Uint8Array): AppendCommand {
  const [name = "", attempt = "", padding = ""] = new TextDecoder().decode(bytes).split("/");
  return { name, attempt: Number(attempt), padding };
}

export interface AppendMachineOptions {
  /** Receives each command once, deduplicated by name. */
  readonly inner?: InnerMachine | undefined;
  /** Padding that makes snapshots as large as real ones. */
  readonly ballastBytes?: number;
  /** A suffix for the digest, to simulate memory corruption. */
  readonly damage?: () => string;
  /** Called after each apply and restore, with the index and a hash of the state. */
  readonly reached?: (index: number, state: number) => void;
}

type Image = [appliedIndex: number, at: number, state: number, indexes: [string, number][]];

/** Marks the digest of a machine with corrupt memory. */
export const DIVERGED_MARK = "!";
const NEWLINE = 0x0a;

export class AppendMachine implements NodeMachine {
  readonly #options: AppendMachineOptions;
  #indexes = new Map<string, number>();
  #appliedIndex = 0;
  #at = 0;
  /** A running hash of all applied commands, their positions and times, and the inner machine's results. */
  #state = 0;
  #image: string | undefined;

  constructor(options: AppendMachineOptions = {}) {
    this.#options = options;
  }

  get inner(): InnerMachine | undefined {
    return this.#options.inner;
  }

  /** The index of the last command applied. */
  get appliedIndex(): number {
    return this.#appliedIndex;
  }

  /** Each name and the index at which it took effect, in that order. */
  get effects(): Iterable<readonly [index: number, name: string]> {
    return [...this.#indexes].map(([name, index]) => [index, name] as const);
  }

  /** The digest that replicas compare through the log. */
  stateDigest(): string {
    return `${this.#state}${this.#options.damage?.() ?? ""}`;
  }

  /** The full state as text, for exact comparison. */
  get image(): string {
    this.#image ??= JSON.stringify([this.#appliedIndex, this.#at, this.#state, [...this.#indexes]]);
    return this.#image;
  }

  /** @returns the index at which the name took effect: this entry's, or that of an earlier attempt */
  apply(entry: Entry, version = 1): number {
    if (entry.index <= this.#appliedIndex) {
      throw new RangeError(`entry ${entry.index} applied after ${this.#appliedIndex}`);
    }
    if (entry.at < this.#at) throw new RangeError(`time went back from ${this.#at} to ${entry.at}`);
    this.#image = undefined;
    this.#appliedIndex = entry.index;
    this.#at = entry.at;
    const { name, padding } = decodeCommand(entry.data);
    const earlier = this.#indexes.get(name);
    this.#state = hashed(this.#state ^ version, entry);
    if (earlier === undefined) {
      this.#indexes.set(name, entry.index);
      const result = this.inner?.apply([{ ...entry, data: Buffer.from(padding, "hex") }])[0];
      if (result !== undefined) this.#state = hashedText(this.#state, result);
    }
    this.#options.reached?.(entry.index, this.#state);
    return earlier ?? entry.index;
  }

  snapshot(): { encode(): AsyncIterable<Uint8Array> } {
    const { ballastBytes = 0 } = this.#options;
    const { image, inner } = this;
    const view = inner?.snapshot();
    return {
      encode: async function* encode() {
        const bytes = new TextEncoder().encode(image);
        for (let at = 0; at < bytes.length; at += 1024) yield bytes.subarray(at, at + 1024);
        // JSON allows trailing spaces.
        if (ballastBytes > 0) yield new Uint8Array(ballastBytes).fill(0x20);
        if (view === undefined) return;
        yield new Uint8Array([NEWLINE]);
        yield await view();
      },
    };
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const parts: Uint8Array[] = [];
    for await (const chunk of chunks) parts.push(chunk.slice());
    const whole = Buffer.concat(parts);
    const newline = whole.indexOf(NEWLINE);
    const end = newline === -1 ? whole.length : newline;
    const [appliedIndex, at, state, indexes] = JSON.parse(whole.toString("utf8", 0, end)) as Image;
    await this.inner?.restore(whole.subarray(end + 1));
    this.#image = undefined;
    this.#appliedIndex = appliedIndex;
    this.#at = at;
    this.#state = state;
    this.#indexes = new Map(indexes);
    this.#options.reached?.(appliedIndex, state);
  }
}

/** An `AppendMachine` that applies batches. */
export class BatchAppendMachine extends AppendMachine {
  applyRuns(runs: readonly Run[], version: number): number[] {
    return runs.flatMap((run) => Array.from(new EntryRuns([run]), (entry) => this.apply(entry, version)));
  }
}

/** FNV-1a, 32 bits. */
function hashed(state: number, { index, term, at, data }: Entry): number {
  let hash = state;
  for (const part of [index, term, at]) hash = Math.imul(hash ^ (part | 0), 0x01000193);
  for (const byte of data) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash;
}

function hashedText(state: number, text: string): number {
  let hash = state;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
}
