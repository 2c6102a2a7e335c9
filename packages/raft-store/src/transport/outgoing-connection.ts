import type { Runtime, Timer } from "../runtime.ts";
import type { NodeId } from "../units.ts";
import { FramedSocket, FrameKind, HANDSHAKE_FRAME_BYTES_MAX } from "./framed-socket.ts";
import { type HandshakeSession, dialerHandshake } from "./handshake-session.ts";
import type { Route } from "./pulse/pulse-thread.ts";
import type { TcpLink } from "./tcp-link.ts";
import type { ResolvedTcpOptions } from "./tcp-options.ts";
import { CLOSING, type TransportHandler } from "./transport.ts";

/**
 * Maintains the outgoing connection to a peer, and redials with exponential back-off. If one address fails, it tries
 * the next. A working connection is never replaced.
 */
export class OutgoingConnection {
  #addresses: readonly string[];
  /** The address being dialled, or connected to. */
  #address: string;
  #options: ResolvedTcpOptions;
  readonly #runtime: Runtime;
  readonly #link: TcpLink;
  readonly #peer: NodeId;
  readonly #handler: TransportHandler;
  #socket: FramedSocket | undefined;
  #route: Route | undefined;
  #ready = false;
  #closed = false;
  #redialMs: number;
  #redial: Timer | undefined;
  #lastWarning = "";
  #hangUps = 0;
  #dropping = false;

  constructor(
    options: ResolvedTcpOptions,
    context: { readonly runtime: Runtime; readonly link: TcpLink },
    peer: NodeId,
    addresses: readonly [string, ...string[]],
    handler: TransportHandler,
  ) {
    this.#options = options;
    this.#runtime = context.runtime;
    this.#link = context.link;
    this.#peer = peer;
    this.#addresses = addresses;
    this.#address = addresses[0];
    this.#handler = handler;
    this.#redialMs = options.redialMsMin;
    this.#dial();
  }

  /** The peer's address while connected, otherwise undefined. */
  get address(): string | undefined {
    return this.#ready ? this.#address : undefined;
  }

  /** The IP addresses of the connection while it is open, otherwise undefined. */
  get route(): Route | undefined {
    return this.#ready ? this.#route : undefined;
  }

  /** Replaces the peer's candidate addresses, the most likely first. */
  setAddresses(addresses: readonly [string, ...string[]]): void {
    if (addresses.join() === this.#addresses.join()) return;
    this.#addresses = addresses;
    // A dial that is under way keeps its address: its success must not count for another one.
    if (this.#socket !== undefined) return;
    this.#address = addresses[0];
    this.dialNow();
  }

  /** The next dial uses these options. Returns the socket that was opened with the old ones. */
  replaceOptions(options: ResolvedTcpOptions): FramedSocket | undefined {
    this.#options = options;
    return this.#socket;
  }

  /** Whether the handshake is complete and the connection is open. */
  get ready(): boolean {
    return this.#ready;
  }

  send(frame: readonly Uint8Array[]): boolean {
    const socket = this.#socket;
    if (socket === undefined || !this.#ready) return false;
    if (socket.bufferedBytes > this.#options.bufferedBytesMax) {
      if (!this.#dropping) this.#handler.onWarning(`${this.#peer} does not read: frames to it are dropped`);
      this.#dropping = true;
      return false;
    }
    this.#dropping = false;
    socket.send(FrameKind.message, frame);
    return true;
  }

  /** Dials at once if it is only waiting for the next attempt. */
  dialNow(): void {
    if (this.#redial === undefined || this.#closed) return;
    this.#redial.cancel();
    this.#dial();
  }

  close(reason: string): void {
    this.#closed = true;
    this.#redial?.cancel();
    this.#socket?.close(reason);
  }

  #dial(): void {
    this.#redial = undefined;
    const session = dialerHandshake(
      this.#options,
      this.#peer,
      (peer) => this.#handler.admit(peer),
      this.#address,
    );
    const tcp = this.#link.connect(this.#address, this.#peer, () => {
      const { localAddress, remoteAddress: address, remotePort: port } = tcp;
      this.#route = localAddress && address && port ? { localAddress, address, port } : undefined;
      socket.send(FrameKind.handshake, [session.hello]);
    });
    if (this.#link.secured) tcp.on("error", (error) => this.#onTlsError(error));
    // The peer sends only handshake frames on this connection.
    const { silenceMsMax } = this.#options;
    const limits = { frameBytesMax: HANDSHAKE_FRAME_BYTES_MAX, silenceMsMax };
    const socket = new FramedSocket(tcp, this.#runtime, limits, {
      onFrame: ({ kind, body }) => {
        if (kind !== FrameKind.handshake || this.#ready)
          throw new Error(`a frame of kind ${kind} is out of place`);
        void this.#onHandshake(socket, session, body);
      },
      onClosed: (reason, isMalformed) => this.#onClosed(reason, isMalformed),
    });
    this.#socket = socket;
  }

  async #onHandshake(socket: FramedSocket, session: HandshakeSession, body: Uint8Array): Promise<void> {
    const step = await session.receive(body);
    if (this.#socket !== socket) return;
    if (step.reply !== undefined) socket.send(FrameKind.handshake, [step.reply]);
    if ("refusal" in step) {
      this.#warn(step.refusal);
      socket.finish("refused");
    }
    if ("admitted" in step) this.#onReady();
  }

  #onReady(): void {
    this.#ready = true;
    this.#redialMs = this.#options.redialMsMin;
    this.#lastWarning = "";
    this.#hangUps = 0;
    this.#handler.onConnected(this.#peer);
  }

  #onClosed(reason: string, isMalformed: boolean): void {
    const wasReady = this.#ready;
    this.#ready = false;
    this.#socket = undefined;
    if (wasReady) {
      if (isMalformed) this.#warn(reason);
      this.#handler.onDisconnected(this.#peer);
    }
    if (this.#closed) return;
    if (!wasReady) {
      const next = this.#addresses.indexOf(this.#address) + 1;
      this.#address = this.#addresses[next % this.#addresses.length] as string;
    }
    // Jitter keeps members that start together from dialling in lockstep.
    const jitter = 0.75 + (this.#runtime.random.uint32() / 0x1_0000_0000) * 0.5;
    this.#redial = this.#runtime.scheduler.after(this.#redialMs * jitter, () => this.#dial());
    this.#redialMs = Math.min(this.#redialMs * 2, this.#options.redialMsMax);
  }

  /** An absent peer is normal. A certificate error needs a warning. */
  #onTlsError(error: NodeJS.ErrnoException): void {
    if ("syscall" in error) return;
    // A peer that stops hangs up once. One without TLS does so every time.
    if (error.code !== "ECONNRESET" || ++this.#hangUps > 2)
      this.#warn(`no TLS connection to ${this.#peer}: ${error.message}`, "tls");
  }

  /** Suppresses repeats of the same warning. */
  #warn(message: string, code?: "tls"): void {
    if (message === this.#lastWarning || message.endsWith(CLOSING)) return;
    this.#lastWarning = message;
    this.#handler.onWarning(message, code);
  }
}
