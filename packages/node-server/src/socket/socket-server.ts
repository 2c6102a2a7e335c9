// The interface between sessions and a WebSocket library.

export type FragmentPosition = "first" | "middle" | "last";

export type AcceptConnection = (connection: SocketConnection, handshake: Handshake) => ConnectionListener;

/** One connection, as the sessions see it. */
export interface SocketConnection {
  /** Queues one text message. Nothing happens on a connection that is closing. */
  send(message: string | Uint8Array): void;
  /** Queues a fragment of a text message. No other message may be sent between the first and the last. */
  sendFragment(text: string, position: FragmentPosition): void;
  /** Bytes that were queued and have not left the process. */
  readonly bufferedBytes: number;
  ping(): void;
  /** Sends a close frame after the queued messages. The listener may be called at once. */
  close(code: number, reason: string): void;
  /** Cuts the connection at once. */
  terminate(): void;
}

/** Events of a connection, delivered one at a time in order of arrival. */
export interface ConnectionListener {
  onText(text: string, bytes: number): void;
  /** Called for a binary message, which the protocol does not use. */
  onBinary(): void;
  /** Called when anything arrives, even a pong. */
  onAlive(): void;
  /** Called when the connection has ended. No other call follows. */
  onClose(): void;
}

/** A request for a connection. */
export interface Handshake {
  /** The other end of the connection. */
  readonly peer: string | undefined;
  readonly forwardedFor: string | undefined;
  readonly origin: string | undefined;
  readonly host: string | undefined;
  readonly userAgent?: string | undefined;
}

/** The HTTP answer to a refused upgrade. */
export interface HandshakeAnswer {
  readonly status: number;
  /** Alternating names and values. */
  readonly headers: readonly string[];
  readonly body: string;
}

/** Why the server refuses: it is stopping, or the path is wrong. */
export type NoSocket = "stopping" | "elsewhere";

/** The server asks this gate before each upgrade. */
export interface SocketGate {
  /** @returns a function to call once when the connection ends, or the refusal */
  admit(handshake: Handshake): (() => void) | HandshakeAnswer;
  refuse(reason: NoSocket): HandshakeAnswer;
}

/**
 * Accepts connections on `/ws`. An implementation refuses other paths and clients that the {@link SocketGate} refuses.
 * It checks UTF-8, answers pings, and ends a connection after a message above {@link FRAME_BYTES_MAX}.
 */
export interface SocketServer {
  /** Sets who accepts connections. Call it once, before the first connection. */
  onConnection(listen: AcceptConnection): void;
  readonly connections: number;
  /**
   * Refuses new connections and closes all others with that code. It resolves when all have ended, or were cut after a
   * wait.
   */
  close(code: number, reason: string): Promise<void>;
}

/**
 * This is above the 16 KiB that sessions accept, so that they see larger messages and can answer them with an error.
 */
export const FRAME_BYTES_MAX = 1_048_576;
