import { createSocket, type Socket } from "node:dgram";
import type { AddressInfo } from "node:net";
import type { NodeId } from "../../units.ts";
import type { PeerIdentity } from "../transport.ts";
import { provedCounter, pulseKey, type PulseSender, senderOf } from "./pulse-datagram.ts";
import { PulseThread, type Route } from "./pulse-thread.ts";

interface Self extends PulseSender {
  readonly secret: string;
  readonly otherSecret: string | undefined;
}

interface PulseHandler {
  /** The identity that this peer has proved on its open connection, if it has one. */
  identityOf(peer: NodeId): PeerIdentity | undefined;
  onPulse(from: NodeId): void;
  /** This node cannot send pulses, or cannot receive them. */
  onFailed(reason: string): void;
}

/** Sends and receives pulses, on the UDP port with the number of the node's TCP port. */
export class UdpPulses {
  readonly #handler: PulseHandler;
  readonly #thread: PulseThread;
  readonly #socket: Socket;
  #self: Self;
  /** By the identity of a connection, so an entry ends with it. */
  readonly #senders = new WeakMap<PeerIdentity, { self: Self; keys: Buffer[]; counter: number }>();

  constructor(self: Self, { address, port, family }: AddressInfo, handler: PulseHandler) {
    this.#self = self;
    this.#handler = handler;
    this.#thread = new PulseThread(({ message }) => handler.onFailed(`its thread has failed: ${message}`));
    this.#socket = createSocket(family === "IPv6" ? "udp6" : "udp4")
      .on("error", ({ message }) => handler.onFailed(`its UDP port has failed: ${message}`))
      .on("message", (datagram) => this.#onDatagram(datagram))
      .bind({ address, port, exclusive: true });
  }

  /** From now on, sends on these routes at this interval, and uses the secrets of `self`. */
  update(self: Self, routes: readonly Route[], everyMs: number): void {
    this.#self = self;
    this.#thread.order({ nodeId: self.nodeId, key: pulseKey(self.secret, self), everyMs, routes });
  }

  async close(): Promise<void> {
    await Promise.all([this.#thread.close(), this.#socket[Symbol.asyncDispose]()]);
  }

  #onDatagram(datagram: Buffer): void {
    const identity = this.#handler.identityOf(senderOf(datagram));
    if (identity?.process === undefined) return;
    const self = this.#self;
    let sender = this.#senders.get(identity);
    if (sender?.self !== self) {
      const from = { clusterId: self.clusterId, nodeId: identity.nodeId, process: identity.process };
      const secrets = [self.secret, self.otherSecret].filter((secret) => secret !== undefined);
      sender = { self, keys: secrets.map((secret) => pulseKey(secret, from)), counter: sender?.counter ?? 0 };
      this.#senders.set(identity, sender);
    }
    const counter = provedCounter(datagram, sender.keys);
    // A copy of an earlier pulse does not show that its sender still runs.
    if (counter === undefined || counter <= sender.counter) return;
    sender.counter = counter;
    this.#handler.onPulse(identity.nodeId);
  }
}
