import type { Server } from "node:net";
import { Child, type Process, type Start } from "./process.ts";
import { Volume } from "./volume.ts";
import { onBehalfOf, really, world } from "./world.ts";

/** Every world begins at noon on a Saturday. */
const BEGINNING = Date.UTC(2027, 0, 9, 12);

/** The working folder of every process. */
export const HOME = "/home/book";

/** Sees each command before the book applies it, and may throw. */
export type Bug = (command: Command) => void;

export interface Command {
  readonly type: string;
  readonly stake?: number;
  readonly amount?: number;
}

/** A computer with an address, a disk and a clock. Its faults are its fields. */
export class Host {
  readonly name: string;
  readonly address = `192.0.2.${world.hosts.size + 1}`;
  readonly disk: Volume;
  /** It moves the bytes of sockets, and is never paused or killed. */
  readonly kernel: Process;
  readonly listeners = new Map<string, Server>();
  /** The programs that it has besides Node, by their paths. */
  readonly programs = new Map<string, Start["main"]>();
  /** Its packets to these hosts are lost. A host is listed once for each fault, so that faults can overlap. */
  readonly cutFrom: Host[] = [];
  /** Its firewall lets no datagram in. */
  dropsUdp = false;
  hasPower = true;
  clockAheadMs = 0;
  /** Each new process takes so much longer to start. */
  startDelayMs = 0;
  bug: Bug | undefined;
  /** Lookups of names get no answer meanwhile. */
  isNameServerHanging = false;
  /** Counts the calls that change a file down. The power fails in the last one. */
  fuse: { left: number; readonly blow: () => void } | undefined;
  /** Decides for each message to another host whether its connection is reset instead. */
  resetsNow: (() => boolean) | undefined;
  lastPort = 32_767;

  constructor(name: string) {
    this.name = name;
    this.disk = new Volume(name, { isLocal: true });
    this.kernel = new Child(this, { argv: ["kernel"], main: () => new Promise(() => undefined) }).process;
    this.kernel.resources.set(this.disk, () => this.disk.cache?.flushAll());
    world.hosts.set(this.address, this);
  }

  get clock(): number {
    return BEGINNING + Math.floor(world.now + this.clockAheadMs);
  }

  reaches(other: Host): boolean {
    return other === this || (this.hasPower && other.hasPower && !this.cutFrom.includes(other));
  }

  /** Signals all its processes. */
  signal(signal: NodeJS.Signals): void {
    for (const child of world.children.values())
      if (child.process.host === this && child.process !== this.kernel) child.kill(signal);
  }

  /** Ends its processes without a word to anybody, and spoils what they have not flushed. */
  losePower(): void {
    this.hasPower = false;
    this.fuse = undefined;
    this.signal("SIGKILL");
    really(() => this.disk.cache?.losePower(world.delays));
  }

  /** Runs synchronous work here, such as reading a file. */
  does<Value>(work: () => Value): Value {
    return onBehalfOf(this.kernel, work);
  }

  /** Runs a function as a process of this host. It lives until the function has returned and its servers are closed. */
  spawn(name: string, main: () => unknown): Child {
    return new Child(this, { argv: [name], main });
  }
}
