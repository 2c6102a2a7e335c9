// The thread that sends a node's pulses, and the UDP that carries them. Its real program runs as a part of its process.
import crypto from "node:crypto";
import dgram from "node:dgram";
import { EventEmitter } from "node:events";
import { compileFunction } from "node:vm";
import type { Host } from "../runtime/host.ts";
import { replace } from "../runtime/replace.ts";
import { after, running, world } from "../runtime/world.ts";

const DELAY_MS = 0.2;

const bound = new WeakMap<Host, Map<number, UdpSocket>>();

class UdpSocket extends EventEmitter {
  readonly #owner = running();

  bind({ port }: { port?: number }): this {
    if (port === undefined) return this;
    const sockets = bound.getOrInsertComputed(this.#owner.host, () => new Map());
    sockets.set(port, this);
    this.#owner.resources.set(this, () => sockets.delete(port));
    return this;
  }

  send(bytes: Buffer, port: number, address: string): void {
    const { host } = this.#owner;
    const remote = address.startsWith("127.") ? host : world.hosts.get(address);
    if (remote === undefined || !host.reaches(remote) || remote.dropsUdp) return;
    const [receiver, copy] = [bound.get(remote)?.get(port), Buffer.from(bytes)];
    if (receiver !== undefined) after(DELAY_MS, () => receiver.emit("message", copy), receiver.#owner);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#owner.resources.get(this)?.();
    this.#owner.resources.delete(this);
  }
}

const createSocket = (): UdpSocket => new UdpSocket();

export class PulseThread extends EventEmitter {
  readonly #port = new EventEmitter();
  #timer: NodeJS.Timeout | undefined;

  constructor(program: string) {
    super();
    const modules: Record<string, unknown> = {
      "node:crypto": crypto,
      "node:dgram": { createSocket },
      "node:worker_threads": { parentPort: this.#port },
    };
    compileFunction(program, ["process", "setInterval"])(
      { getBuiltinModule: (name: string) => modules[name] },
      (work: () => void, ms: number) => (this.#timer = setInterval(work, ms).unref()),
    );
  }

  postMessage(order: unknown): void {
    this.#port.emit("message", order);
  }

  unref(): void {}

  async terminate(): Promise<void> {
    clearInterval(this.#timer);
  }
}

replace(dgram, { createSocket });
