import type { Socket } from "node:net";
import type { Runtime, Timer } from "../runtime.ts";
import { encodeFrameHeader, type Frame, FrameReader } from "../encoding/frame.ts";

/** The frame kinds of a connection. Values are never reused. */
export const FrameKind = { handshake: 1, message: 2, ping: 3, pong: 4 } as const;
export type FrameKind = (typeof FrameKind)[keyof typeof FrameKind];

/** Handshake frames have a few hundred bytes. This limits what an unauthenticated peer can make us buffer. */
export const HANDSHAKE_FRAME_BYTES_MAX = 4 << 10;

export interface FramedSocketHandler {
  /** Every frame but pings and pongs. If it throws, the socket is destroyed with that reason. */
  onFrame(frame: Frame): void;
  /** Called once, when the socket is closed by either side. */
  /** @param isMalformed whether the peer has sent something that is not a frame of the protocol */
  onClosed(reason: string, isMalformed: boolean): void;
}

/** How many consecutive checks must find the peer silent, however far the clock has jumped. */
const SILENT_CHECKS_MAX = 4;
/**
 * A frame that takes longer than `silenceMsMax` must grow by this much between checks. Otherwise a corrupt length could
 * start a huge frame that swallows all later frames, pings included, for hours.
 */
const FRAME_GROWTH_BYTES_MIN = 32 << 10;
/** Up to this size, copying a frame into one buffer is cheaper than a vectored write. */
const COPY_BYTES_MAX = 16 << 10;

/**
 * Sends and receives frames, with one system call per frame sent. It detects a silent peer with pings. Otherwise a lost
 * route would leave the connection waiting for TCP retransmissions, which back off to minutes.
 */
export class FramedSocket {
  readonly #socket: Socket;
  readonly #runtime: Runtime;
  readonly #silenceMsMax: number;
  readonly #reader: FrameReader;
  readonly #handler: FramedSocketHandler;
  #closed = false;
  #silentChecks = 0;
  #slowChecks = 0;
  #frameBegan = 0;
  #frameBytes = 0;
  #lastReceivedMs: number;
  #checkTimer: Timer | undefined;

  constructor(
    socket: Socket,
    runtime: Runtime,
    limits: { readonly frameBytesMax: number; readonly silenceMsMax: number },
    handler: FramedSocketHandler,
  ) {
    this.#socket = socket;
    this.#runtime = runtime;
    this.#silenceMsMax = limits.silenceMsMax;
    this.#reader = new FrameReader(limits.frameBytesMax);
    this.#handler = handler;
    this.#lastReceivedMs = runtime.clock.monotonicMs();
    socket.setNoDelay(true);
    socket.on("data", (chunk: Buffer) => this.#onData(chunk));
    socket.on("error", (error) => this.close(error.message));
    socket.on("end", () => this.close("the peer closed the connection"));
    socket.on("close", () => this.close("the connection was closed"));
    this.#scheduleCheck();
  }

  /** Accepts frames of this length from now on. */
  allowFrames(frameBytesMax: number): void {
    this.#reader.allow(frameBytesMax);
  }

  /** Whether the peer is alive: resolves to true on its next data, or false when the connection closes. */
  isAlive(): Promise<boolean> {
    return new Promise((resolve) => {
      this.#socket.once("data", () => resolve(true));
      this.#socket.once("close", () => resolve(false));
    });
  }

  /** Bytes queued that the kernel has not accepted yet. */
  get bufferedBytes(): number {
    return this.#socket.writableLength;
  }

  /** Sends at once, so that the receiver can work during the rest of this turn. */
  send(kind: FrameKind, body: readonly Uint8Array[]): void {
    if (this.#closed) return;
    const chunks = [headerOf(kind, body), ...body];
    const bytes = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
    if (bytes <= COPY_BYTES_MAX) {
      this.#socket.write(Buffer.concat(chunks, bytes));
      return;
    }
    this.#socket.cork();
    for (const chunk of chunks) this.#socket.write(chunk);
    this.#socket.uncork();
  }

  close(reason: string, isMalformed = false): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#checkTimer?.cancel();
    this.#socket.destroy();
    this.#handler.onClosed(reason, isMalformed);
  }

  /** Sends what is buffered (a refusal), then closes. */
  finish(reason: string): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#checkTimer?.cancel();
    this.#socket.end(() => this.#socket.destroy());
    this.#handler.onClosed(reason, false);
  }

  #onData(chunk: Buffer): void {
    if (this.#closed) return;
    this.#lastReceivedMs = this.#runtime.clock.monotonicMs();
    try {
      for (const frame of this.#reader.push(chunk)) {
        if (this.#closed) return;
        if (frame.kind === FrameKind.ping) this.send(FrameKind.pong, []);
        else if (frame.kind !== FrameKind.pong) this.#handler.onFrame(frame);
      }
    } catch (error) {
      this.close(`malformed: ${error instanceof Error ? error.message : String(error)}`, true);
    }
  }

  #scheduleCheck(): void {
    this.#checkTimer = this.#runtime.scheduler.after(this.#silenceMsMax / 4, () => {
      const silentMs = this.#runtime.clock.monotonicMs() - this.#lastReceivedMs;
      // A stall of this process looks like silence of the peer: the pings that were due were never sent. So each check
      // counts for at most a quarter of the time-out.
      if (silentMs > this.#silenceMsMax && this.#silentChecks >= SILENT_CHECKS_MAX) {
        this.close(`no data received for ${Math.round(silentMs)} ms`);
        return;
      }
      if (this.#isFrameStalled()) {
        this.close("malformed: a frame stays incomplete", true);
        return;
      }
      this.#silentChecks = silentMs < this.#silenceMsMax / 4 ? 0 : this.#silentChecks + 1;
      // A peer that was just heard needs no question. If it hears nothing itself, it asks.
      if (this.#silentChecks > 0) this.send(FrameKind.ping, []);
      this.#scheduleCheck();
    });
  }

  /** Whether the incomplete frame has barely grown during the last checks. */
  #isFrameStalled(): boolean {
    const { consumedBytes, pendingBytes } = this.#reader;
    const grown = consumedBytes === this.#frameBegan ? pendingBytes - this.#frameBytes : Infinity;
    this.#frameBegan = consumedBytes;
    this.#frameBytes = pendingBytes;
    this.#slowChecks = pendingBytes > 0 && grown < FRAME_GROWTH_BYTES_MIN ? this.#slowChecks + 1 : 0;
    return this.#slowChecks >= SILENT_CHECKS_MAX;
  }
}

/** Cached by body: a message to several peers needs its checksum only once. */
const messageHeaders = new WeakMap<readonly Uint8Array[], Uint8Array>();

function headerOf(kind: FrameKind, body: readonly Uint8Array[]): Uint8Array {
  if (kind !== FrameKind.message) return encodeFrameHeader(kind, body);
  let header = messageHeaders.get(body);
  if (header === undefined) {
    header = encodeFrameHeader(kind, body);
    messageHeaders.set(body, header);
  }
  return header;
}
