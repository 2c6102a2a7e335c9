// The scheduler. One event runs at a time, to the end of its promises, on behalf of one simulated process.
import type { Applied, Book, Command } from "@quorumbook/betting-core";
import { crc32 } from "node:zlib";
import type { RaftTuning } from "@quorumbook/raft-store";
import { Dice } from "./dice.ts";
import { EventQueue, type WorldEvent } from "./event-queue.ts";
import type { Host } from "./host.ts";
import type { Child, Process } from "./process.ts";
import type { Volume } from "./volume.ts";

const realSetImmediate = setImmediate;
/** Runs all ticks and promises that wait. It is private to Node, whose version the project pins. */
const { _tickCallback: runTicks } = process as unknown as { _tickCallback: () => void };

/** The world that plays now. */
export let world: World;
/** The process whose code runs now. Without one, Node's modules are the real ones. */
export let current: Process | undefined;

/** These take the place of the product's constants. build/plugin.ts says where. */
export interface Limits {
  /** The size of each process's thread pool. On Windows, the launcher cannot raise it above four. */
  readonly fileThreads?: number;
  readonly log?: Pick<RaftTuning, "segmentBytes" | "snapshotAfterBytes" | "trailingLogBytes">;
  /** The lease on payouts, which a restored book waits out. */
  readonly leaseMs?: number;
  /** The backup takes a new snapshot so often. */
  readonly backupSnapshotMs?: number;
  /** A new setting is tried for so long. */
  readonly trialMs?: number;
  /** The archive takes every settled game at once, in segments of so many rows. */
  readonly archiveRows?: number;
}

/** Hears what the nodes do with their books. */
export interface Observer {
  digest(index: number, at: number, value: string): void;
  applied(book: Book, command: Command, applied: Applied): void;
}

export interface WorldOptions {
  readonly seed: string;
  /** The planted faults that are switched on. */
  readonly plants: ReadonlySet<string>;
  /** A real folder for all disks. No simulated process sees its name. */
  readonly folder: string;
  /** The folder of the built product. */
  readonly release: string;
  readonly onNote: (line: string) => void;
  readonly onMessage: ((line: string) => void) | undefined;
  /** Gets each error that no code has caught. */
  readonly onCrash: (process: Process, error: unknown) => void;
}

export class World {
  readonly options: WorldOptions;
  /** Milliseconds since the world began. */
  now = 0;
  messages = 0;
  /** A checksum of all messages and their times. */
  trace = 0;
  /** The delays of disks and networks. */
  readonly delays: Dice;
  /** What programs get when they ask for random numbers. */
  readonly entropy: Dice;
  readonly hosts = new Map<string, Host>();
  /** The addresses of each name, and of all names below it. A connection takes one of them. */
  readonly names = new Map<string, () => readonly string[]>();
  /** What every host sees under /mnt, by name. */
  readonly mounts = new Map<string, Volume>();
  readonly children = new Map<number, Child>();
  readonly events = new EventQueue();
  /** How often each planted fault was reached. */
  readonly reached = new Map<string, number>();
  limits: Limits = {};
  /** A story may damage files by hand, and a life never does. */
  mayHaveDamage = true;
  observer: Observer | undefined;
  /** Gets the real file of a user database after each commit, and the host that has written. */
  onCommit: ((file: string, writer: Host) => unknown) | undefined;
  #realWork: (() => Promise<unknown>) | undefined;
  #ending: { readonly failure: unknown } | undefined;

  private constructor(options: WorldOptions) {
    this.options = options;
    this.delays = new Dice(`delays ${options.seed}`);
    this.entropy = new Dice(`entropy ${options.seed}`);
  }

  static begin(options: WorldOptions): World {
    return (world = new World(options));
  }

  /** Plays until `end` is called, and returns the failure that it was given. */
  async play(): Promise<unknown> {
    while (this.#ending === undefined) {
      // Inside a promise's callback, V8 would run no other promises.
      await new Promise((resolve) => realSetImmediate(() => resolve(this.#runEvents())));
      await this.#realWork?.();
      this.#realWork = undefined;
    }
    for (const child of this.children.values()) child.process.release();
    return this.#ending.failure;
  }

  end(failure?: unknown): void {
    this.#ending ??= { failure };
  }

  /** Runs work that needs a real thread. The world stands still meanwhile, so its real duration has no effect. */
  standStillFor<Value>(work: () => Promise<Value>): Promise<Value> {
    const owner = running();
    return new Promise((resolve, reject) => {
      after(0.05, () => {
        this.#realWork = () =>
          work().then(
            (value) => after(0, () => resolve(value), owner),
            (error: unknown) => after(0, () => reject(error), owner),
          );
      });
    });
  }

  record(way: string, bytes: Buffer): void {
    this.messages++;
    this.trace = crc32(bytes, (this.trace ^ (this.now * 1_000)) >>> 0);
    const { onMessage } = this.options;
    if (onMessage) really(() => onMessage(`${this.now} ${way} ${JSON.stringify(bytes.toString("latin1"))}`));
  }

  #runEvents(): void {
    while (this.#ending === undefined && this.#realWork === undefined) {
      const event = this.events.take();
      if (event === undefined) this.end(new Error("everybody waits, and nothing is left to happen"));
      else if (event.run !== undefined && !event.owner.isDead) {
        this.now = event.at;
        current = event.owner;
        if (current.held === undefined) runToEnd(event.run);
        else current.held.push(event);
      }
    }
    current = undefined;
  }
}

function runToEnd(run: () => unknown): void {
  try {
    run();
    runTicks();
  } catch (error) {
    runToEnd(() => running().crash(error));
  }
}

export function running(): Process {
  if (current === undefined) throw new Error("only a simulated process can do this");
  return current;
}

export function after(ms: number, run: () => unknown, owner = running()): WorldEvent {
  return world.events.add(world.now + ms, owner, run);
}

/** Runs synchronous work on behalf of another process. */
export function onBehalfOf<Value>(process: Process | undefined, work: () => Value): Value {
  const before = current;
  current = process;
  try {
    return work();
  } finally {
    current = before;
  }
}

/** Runs synchronous work with Node's real modules. */
export function really<Value>(work: () => Value): Value {
  return onBehalfOf(undefined, work);
}

/** Adds to the timeline. */
export function note(who: string, text: string): void {
  const head = `${(world.now / 1_000).toFixed(3).padStart(9)}  ${who.padEnd(9)} `;
  really(() => world.options.onNote(head + text.trim().replaceAll(/\n+/g, `\n${" ".repeat(head.length)}`)));
}
