// Where the entry point and a node share a process, the node takes a client's WebSocket over. Passing its bytes on would
// cost a second connection, and a second read and write for each message.
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";

export interface LocalUpgrade {
  /** It is as the client has sent it, so its claims about an address do not count. */
  readonly incoming: IncomingMessage;
  readonly client: Duplex;
  /** What the client sent after its request. */
  readonly head: Buffer;
  /** The client's address, as the entry point would forward it. */
  readonly forwardedFor: string;
}

/**
 * The nodes of this process, by the `host:port` at which they listen. A node that is unavailable returns false, and
 * leaves the connection untouched.
 */
export const localSockets = new Map<string, (upgrade: LocalUpgrade) => boolean>();
