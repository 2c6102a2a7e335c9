// The thread that sends pulses. It has its own heap and event loop, so neither a long garbage collection nor a long task
// of the main thread delays it.
import { Worker } from "node:worker_threads";
import { COUNTER_BYTES, PROOF_BYTES } from "./pulse-datagram.ts";

/** The ends of the TCP connection to a peer. Its pulses take the same route, and need no lookup of a name. */
export interface Route {
  readonly localAddress: string;
  readonly address: string;
  readonly port: number;
}

export interface PulseOrder {
  readonly nodeId: string;
  readonly key: Uint8Array;
  readonly everyMs: number;
  readonly routes: readonly Route[];
}

/**
 * The program is text, because a file would be lost when a user bundles this library. It ignores errors of the network:
 * a pulse that cannot be sent is a lost one.
 */
const PROGRAM = `
const { hash } = process.getBuiltinModule("node:crypto");
const { createSocket } = process.getBuiltinModule("node:dgram");
const { parentPort } = process.getBuiltinModule("node:worker_threads");
const sockets = new Map();
let counter = 0;
let timer;

function socketAt(address) {
  if (!sockets.has(address)) {
    const socket = createSocket(address.includes(":") ? "udp6" : "udp4");
    socket.on("error", () => {
      sockets.delete(address);
      socket.close();
    });
    sockets.set(address, socket.bind({ address, exclusive: true }));
  }
  return sockets.get(address);
}

parentPort.on("message", ({ nodeId, key, everyMs, routes }) => {
  const datagram = Buffer.concat([Buffer.alloc(${COUNTER_BYTES + PROOF_BYTES}), Buffer.from(nodeId)]);
  const signed = Buffer.concat([key, Buffer.alloc(${COUNTER_BYTES})]);
  const send = () => {
    signed.writeUIntBE(++counter, key.length, ${COUNTER_BYTES});
    datagram.writeUIntBE(counter, 0, ${COUNTER_BYTES});
    datagram.write(hash("sha3-256", signed, "latin1"), ${COUNTER_BYTES}, ${PROOF_BYTES}, "latin1");
    for (const { localAddress, address, port } of routes) socketAt(localAddress).send(datagram, port, address);
  };
  clearInterval(timer);
  timer = setInterval(send, everyMs);
  send();
});`;

export class PulseThread {
  readonly #worker: Worker | undefined;

  /** @param onFailed is called if the thread cannot start or has ended, as under Node's permission model */
  constructor(onFailed: (error: Error) => void) {
    try {
      // The process's own options would load its preloaded modules a second time.
      this.#worker = new Worker(PROGRAM, {
        eval: true,
        name: "raft-pulse",
        execArgv: [],
        env: {},
        resourceLimits: { maxYoungGenerationSizeMb: 1 },
      });
      this.#worker.on("error", onFailed).unref();
    } catch (error) {
      onFailed(error as Error);
    }
  }

  /** Replaces the previous order, and sends a pulse at once. */
  order(order: PulseOrder): void {
    this.#worker?.postMessage(order, []);
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
  }
}
