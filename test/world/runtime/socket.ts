// One end of a TCP connection. As in TCP, bytes that meet a partition wait, and arrive in order once it has ended.
import type { AddressInfo } from "node:net";
import { Duplex } from "node:stream";
import type { Host } from "./host.ts";
import { systemError } from "./replace.ts";
import { after, running, world } from "./world.ts";

const RESEND_MS = 200;
const RESEND_MS_MAX = 6_400;
const GIVE_UP_MS = 127_000;

export interface SocketOptions {
  readonly allowHalfOpen?: boolean;
  readonly signal?: AbortSignal;
  readonly onread?: { readonly buffer: Buffer; callback(length: number, buffer: Buffer): void };
}

type Done = (error?: Error | null) => void;

export class Socket extends Duplex {
  readonly owner = running();
  readonly remoteFamily = "IPv4";
  peer: Socket | undefined;
  localAddress = "";
  localPort = 0;
  remoteAddress = "";
  remotePort = 0;
  connecting = false;
  /** Writes wait for this event, if there is one. */
  opensWith: string | undefined;
  bytesRead = 0;
  bytesWritten = 0;
  timeout = 0;
  readonly #remote: Host;
  readonly #onread: SocketOptions["onread"];
  #onTheWay: (() => void)[] = [];
  #isPeerGone = false;
  #activeAt = 0;
  #idleTimer: NodeJS.Timeout | undefined;

  constructor(remote: Host, { allowHalfOpen = false, onread, signal }: SocketOptions) {
    super({ allowHalfOpen, signal });
    this.#remote = remote;
    this.#onread = onread;
    this.owner.resources.set(this, () => this.#hangUp());
  }

  /** Runs a function in the other host's kernel, after all that was sent before. */
  send(arrive: () => void): void {
    if (this.#onTheWay.push(arrive) > 1) return;
    const ms = this.#remote === this.owner.host ? 0.02 : 0.2 + 3 * world.delays.next() ** 4;
    after(ms, () => this.#deliver(0), this.#remote.kernel);
  }

  /** Runs a function in the other end's process, after all that was sent before. */
  tell(arrive: (peer: Socket) => void): void {
    this.send(() => {
      const { peer } = this;
      if (peer !== undefined) after(0, () => peer.destroyed || arrive(peer), peer.owner);
    });
  }

  /** Emits an event of the handshake. */
  reach(event: string): void {
    this.connecting = false;
    if (this.opensWith === event) this.opensWith = undefined;
    this.emit(event);
  }

  override _writev(chunks: { chunk: Buffer }[], done: Done): void {
    if (this.owner.isDead) return;
    if (this.opensWith !== undefined) this.once(this.opensWith, () => this._writev(chunks, done));
    else if (this.#isPeerGone) done(systemError("EPIPE", "write"));
    else if (this.#remote !== this.owner.host && this.owner.host.resetsNow?.())
      done(systemError("ECONNRESET", "write"));
    else {
      const bytes = Buffer.concat(chunks.map(({ chunk }) => chunk));
      world.record(
        `${this.owner.host.name}:${this.localPort}>${this.#remote.name}:${this.remotePort}`,
        bytes,
      );
      this.bytesWritten += bytes.length;
      this.#activeAt = world.now;
      this.tell((peer) => peer.#receive(bytes));
      done();
    }
  }

  override _read(): void {}

  override _final(done: Done): void {
    this.tell((peer) => peer.#receiveEnd());
    done();
  }

  override _destroy(error: Error | null, done: Done): void {
    clearTimeout(this.#idleTimer);
    this.owner.resources.delete(this);
    this.#hangUp();
    after(0.01, () => done(error), this.owner);
  }

  setTimeout(ms: number, listener?: () => void): this {
    if (listener) this[ms > 0 ? "once" : "off"]("timeout", listener);
    clearTimeout(this.#idleTimer);
    this.timeout = ms;
    this.#activeAt = world.now;
    if (ms > 0 && !this.destroyed) this.#watchIdleness();
    return this;
  }

  address(): AddressInfo {
    return { address: this.localAddress, port: this.localPort, family: "IPv4" };
  }

  destroySoon(): void {
    this.end(() => this.destroy());
  }

  resetAndDestroy(): this {
    return this.destroy();
  }

  #deliver(waitedMs: number): void {
    if (this.owner.host.reaches(this.#remote)) {
      for (const arrive of this.#onTheWay.splice(0)) arrive();
    } else if (!(this.connecting && this.destroyed)) {
      if (waitedMs > GIVE_UP_MS) after(0, () => this.destroy(systemError("ETIMEDOUT", "read")), this.owner);
      const ms = Math.min(waitedMs + RESEND_MS, RESEND_MS_MAX);
      after(ms, () => this.#deliver(waitedMs + ms));
    }
  }

  #receive(bytes: Buffer): void {
    const onread = this.#onread;
    this.bytesRead += bytes.length;
    this.#activeAt = world.now;
    if (onread === undefined) this.push(bytes);
    else
      for (let at = 0; at < bytes.length; at += onread.buffer.length)
        onread.callback(bytes.copy(onread.buffer, 0, at), onread.buffer);
  }

  #receiveEnd(): void {
    if (this.opensWith !== undefined) this.destroy(systemError("ECONNRESET", "read"));
    this.push(null);
    this.read(0);
  }

  #hangUp(): void {
    // A host without power has forgotten what it had not sent.
    if (!this.owner.host.hasPower) this.#onTheWay = [];
    this.tell((peer) => {
      peer.#isPeerGone = true;
      peer.#receiveEnd();
    });
  }

  #watchIdleness(): void {
    const leftMs = this.#activeAt + this.timeout - world.now;
    if (leftMs > 0) this.#idleTimer = setTimeout(() => this.#watchIdleness(), Math.ceil(leftMs));
    else this.emit("timeout");
  }
}

for (const name of ["setNoDelay", "setKeepAlive", "ref", "unref"]) {
  Reflect.set(Socket.prototype, name, function (this: Socket) {
    return this;
  });
}
