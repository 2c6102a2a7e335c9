// The port that clients connect to. Each connection begins as a plain one, and may go on to Node's server.
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { upgradeOptions } from "@quorumbook/server-kit";
import type { Handler } from "../exchange.ts";
import { HEADER_BYTES_MAX, HEADERS_TIMEOUT_MS, IDLE_TIMEOUT_MS, REQUEST_TIMEOUT_MS } from "./limits.ts";
import { serveRequest } from "./node-exchange.ts";
import { PlainConnection, type PlainPort } from "./plain-connection.ts";
import type { ReadHead } from "./read-head.ts";

/** How long running requests may take after a stop. */
const DRAIN_MS = 2_000;
/** A connection beyond Node's default of 511 would be dropped, and try again only after a second. The kernel may allow less. */
const BACKLOG = 16_384;

export interface PortOptions {
  readonly handle: Handler;
  /** @param head what the client sent after its request */
  readonly upgrade: (request: IncomingMessage, socket: Socket, head: Buffer) => void;
  /** Without it, Node's server reads every request. */
  readonly readHead: ReadHead | undefined;
  readonly idleMs?: number | undefined;
}

export class Port {
  readonly #server: Server;
  readonly #plain = new Set<PlainConnection>();
  /** Connections that have become WebSockets, which the server does not track. */
  readonly #upgraded = new Set<Socket>();

  constructor({ handle, upgrade, readHead, idleMs = IDLE_TIMEOUT_MS }: PortOptions) {
    this.#server = createServer(
      {
        maxHeaderSize: HEADER_BYTES_MAX,
        headersTimeout: HEADERS_TIMEOUT_MS,
        requestTimeout: REQUEST_TIMEOUT_MS,
        keepAliveTimeout: idleMs,
        connectionsCheckingInterval: 2_000,
        noDelay: true,
        ...upgradeOptions(),
      },
      (request, response) => {
        // With nothing to send, it is the server that takes its time.
        response.setTimeout(idleMs, () => {
          if (request.socket.writableLength > 0) request.socket.destroy();
        });
        serveRequest(request, response, handle);
      },
    );
    this.#server.on("upgrade", (request: IncomingMessage, socket: Socket, head: Buffer) => {
      this.#upgraded.add(socket);
      socket.once("close", () => this.#upgraded.delete(socket));
      upgrade(request, socket, head);
    });
    if (readHead !== undefined) this.#readFirst(readHead, handle, idleMs);
  }

  /** Steps in front of the listener with which Node's server takes a connection. */
  #readFirst(readHead: ReadHead, handle: Handler, idleMs: number): void {
    const server = this.#server;
    const ofNode = server.listeners("connection");
    const port: PlainPort = {
      readHead,
      handle,
      idleMs,
      get isStopping() {
        return !server.listening;
      },
      forget: (connection) => this.#plain.delete(connection),
      serveByNode(socket) {
        for (const listener of ofNode) Reflect.apply(listener, server, [socket]);
      },
    };
    server.removeAllListeners("connection");
    server.on("connection", (socket) => this.#plain.add(new PlainConnection(socket, port)));
  }

  onConnection(listener: () => void): void {
    this.#server.on("connection", listener);
  }

  async listen(host: string, port: number): Promise<void> {
    await once(this.#server.listen(port, host, BACKLOG), "listening");
  }

  get number(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** Stops listening, gives running requests a moment to finish, and closes all connections. */
  async close(): Promise<void> {
    const closed = once(this.#server, "close");
    this.#server.close();
    for (const connection of this.#plain) connection.closeIfIdle();
    for (const socket of this.#upgraded) socket.destroy();
    const cut = setTimeout(() => {
      this.#server.closeAllConnections();
      for (const connection of this.#plain) connection.cut();
      for (const socket of this.#upgraded) socket.destroy();
    }, DRAIN_MS);
    await closed;
    clearTimeout(cut);
  }
}
