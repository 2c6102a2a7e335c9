// Runs a user's machine inside the simulator's, through the adapter that `RaftStore` uses.
import type { Entry } from "../../core/entry.ts";
import { FIRST_MACHINE_VERSION } from "../../core/machine-version-codec.ts";
import { below, type Random } from "../../core/random.ts";
import { Run } from "../../core/run.ts";
import { commandMachine } from "../../driver/commands/command-machine.ts";
import { readResult } from "../../driver/commands/lazy-result.ts";
import { messagePack } from "../../message-pack.ts";
import type { CommandCodec, SnapshotView } from "../../state-machine.ts";
import { between, chance, pick } from "./chance.ts";
import { comparable } from "./comparable.ts";
import type { Draw, Subject } from "./subject.ts";
import { quiescent } from "./virtual-time.ts";

/** A subject's machine. Its results and states are texts, which are equal for equal values. */
export interface InnerMachine {
  /** @param entries consecutive, and with one term and time */
  apply(entries: readonly Entry[]): string[];
  /** Takes a view, and returns the function that encodes it. */
  snapshot(): () => Promise<Uint8Array>;
  restore(bytes: Uint8Array): Promise<void>;
  digest(): Promise<string>;
  check(): void;
}

/** Even a small snapshot comes back in pieces, and in other ones than `encode` gave. */
const RESTORED_CHUNKS = 7;

/** A subject during one run. */
export class InnerSubject {
  readonly codec: CommandCodec<unknown>;
  readonly #subject: Subject<unknown, unknown>;
  readonly #log: Entry[] = [];
  readonly #working: Promise<unknown>[] = [];

  constructor(subject: Subject<unknown, unknown>) {
    this.#subject = subject;
    this.codec = subject.codec ?? messagePack();
  }

  /** The commands that have reached any machine, in order, including one that threw. */
  get log(): readonly Entry[] {
    return this.#log;
  }

  command(random: Random): Uint8Array {
    return this.codec.encode(this.#subject.command(drawOf(random)));
  }

  /** Applies the log to a new machine of the subject, and yields each result as it is. */
  *resultsOf(own: ReturnType<Subject<unknown, unknown>["machine"]>): Generator {
    const { version = FIRST_MACHINE_VERSION } = this.#subject;
    const machine = commandMachine(own, this.codec);
    if (version > FIRST_MACHINE_VERSION) machine.onVersion?.(version);
    for (const entry of this.#log)
      yield readResult(machine.apply({ ...entry, data: new Uint8Array(entry.data) }, version));
  }

  machine(): InnerMachine {
    const subject = this.#subject;
    const { version = FIRST_MACHINE_VERSION } = subject;
    const own = subject.machine();
    const machine = commandMachine(own, this.codec);
    if (version > FIRST_MACHINE_VERSION) machine.onVersion?.(version);
    return {
      apply: (entries) => {
        this.#log.push(...entries.filter(({ index }) => index > (this.#log.at(-1)?.index ?? 0)));
        // A machine may keep the bytes of a command, and change them.
        const copies = entries.map((entry) => ({ ...entry, data: new Uint8Array(entry.data) }));
        if (machine.applyRuns === undefined)
          return copies.map((entry) => comparable(readResult(machine.apply(entry, version))));
        return machine
          .applyRuns(
            copies.map((entry) => Run.of(entry)),
            version,
          )
          .map(comparable);
      },
      snapshot: () => {
        const view = machine.snapshot();
        return () => this.#track(encoded(view));
      },
      restore: (bytes) => this.#track(machine.restore(rechunk(bytes))),
      digest: async () =>
        comparable(
          await (subject.digest === undefined
            ? (own.digest?.() ?? encoded(machine.snapshot()))
            : subject.digest(own)),
        ),
      check: () => subject.check?.(own),
    };
  }

  /** A snapshot may wait for real work, such as compression. Virtual time stands still until that is done. */
  async idle(): Promise<void> {
    while (this.#working.length > 0) {
      await Promise.allSettled(this.#working.splice(0));
      await quiescent();
    }
  }

  #track<Value>(work: Promise<Value>): Promise<Value> {
    this.#working.push(work);
    return work;
  }
}

async function encoded(view: SnapshotView): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of view.encode()) chunks.push(Buffer.from(chunk));
  const bytes = Buffer.concat(chunks);
  await view.verify?.(rechunk(bytes));
  return bytes;
}

async function* rechunk(bytes: Uint8Array): AsyncIterable<Uint8Array> {
  const length = Math.ceil(bytes.length / RESTORED_CHUNKS);
  for (let at = 0; at < bytes.length; at += length)
    yield await Promise.resolve(Buffer.from(bytes.subarray(at, at + length)));
}

function drawOf(random: Random): Draw {
  return {
    below: (n) => below(random, n),
    between: (low, high) => between(random, low, high),
    chance: (p) => chance(random, p),
    pick: (items) => pick(random, items),
  };
}
