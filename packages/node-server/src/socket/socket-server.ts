// WebSockets as a port: what sessions need from whatever carries their messages.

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
  /** Sends a close frame behind what is queued; the listener may be told at once that this was the end. */
  close(code: number, reason: string): void;
  /** Cuts the connection at once. */
  terminate(): void;
}

/** What a session hears of its connection. The implementer calls these one at a time, in order of arrival. */
export interface ConnectionListener {
  onText(text: string, bytes: number): void;
  /** A binary message: there are none in this interface. */
  onBinary(): void;
  /** Anything arrived, a pong too. */
  onAlive(): void;
  /** The last call. */
  onClose(): void;
}

/** Who asks for a connection. */
export interface Handshake {
  /** The other end of the connection. */
  readonly peer: string | undefined;
  readonly forwardedFor: string | undefined;
  readonly origin: string | undefined;
  readonly host: string | undefined;
}

/** An answer in HTTP to who gets no connection. */
export interface HandshakeAnswer {
  readonly status: number;
  /** Name and value in turn. */
  readonly headers: readonly string[];
  readonly body: string;
}

/** Why a server that is there gives no connection: it is at its end, or there is nothing at the address. */
export type NoSocket = "stopping" | "elsewhere";

/** Asked before each upgrade. */
export interface SocketGate {
  /** @returns what is to be called once, when the connection is gone; or the answer to who is to have none */
  admit(handshake: Handshake): (() => void) | HandshakeAnswer;
  refuse(reason: NoSocket): HandshakeAnswer;
}

/**
 * Accepts connections on `/ws` of the node's HTTP port. The implementer refuses before the upgrade other paths and whom
 * the {@link SocketGate} does not admit, checks UTF-8, answers pings, and ends a connection with a message above
 * {@link FRAME_BYTES_MAX} (1009, or without a word).
 */
export interface SocketServer {
  /** To be called once, before the first connection. */
  onConnection(listen: AcceptConnection): void;
  readonly connections: number;
  /** Refuses new connections and closes all with that code; returns when all are gone, or cut after a while. */
  close(code: number, reason: string): Promise<void>;
}

/** Above the 16 KiB that sessions answer with an error, so that they get to see and count such messages. */
export const FRAME_BYTES_MAX = 1_048_576;
