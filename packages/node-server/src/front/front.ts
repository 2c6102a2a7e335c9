// This port is the server for a node's REST and WebSocket traffic.
import type { SocketServer } from "../socket/socket-server.ts";

export interface Front {
  /** It takes the connections on `/ws`. */
  readonly sockets: SocketServer;
  /** Starts to listen; returns the port. */
  listen(host: string, port: number): Promise<number>;
  /** Refuses new requests and waits for the running ones. */
  close(): Promise<void>;
}
