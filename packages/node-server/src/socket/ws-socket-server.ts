// The socket port on `ws`, sharing the HTTP server of the REST routes.
import { type IncomingMessage, type Server, STATUS_CODES } from "node:http";
import type { Duplex } from "node:stream";
import { localSockets, type LocalUpgrade } from "@quorumbook/server-kit";
import { type RawData, type WebSocket, WebSocketServer } from "ws";
import {
  type AcceptConnection,
  FRAME_BYTES_MAX,
  type Handshake,
  type HandshakeAnswer,
  type SocketConnection,
  type SocketGate,
  type SocketServer,
} from "./socket-server.ts";

/** A client that has not answered the close frame by then is cut off. */
const CLOSE_MS_MAX = 2_000;

export class WsSocketServer implements SocketServer {
  readonly #http: Server;
  readonly #ws: WebSocketServer;
  readonly #gate: SocketGate;
  readonly #onUpgrade: (request: IncomingMessage, socket: Duplex, head: Buffer) => void;
  #listen: AcceptConnection | undefined;
  #localAddress: string | undefined;

  constructor(http: Server, gate: SocketGate) {
    this.#http = http;
    this.#gate = gate;
    this.#ws = new WebSocketServer({
      noServer: true,
      maxPayload: FRAME_BYTES_MAX,
      perMessageDeflate: false,
    });
    this.#onUpgrade = (request, socket, head) => this.#upgrade(request, socket, head);
    http.on("upgrade", this.#onUpgrade);
  }

  onConnection(listen: AcceptConnection): void {
    this.#listen = listen;
  }

  /** Lets an entry point in this process hand its clients over, instead of connecting to this address. */
  offerLocally(host: string, port: number): void {
    this.#localAddress = `${host}:${port}`;
    localSockets.set(this.#localAddress, (upgrade) => this.#takeOver(upgrade, host));
  }

  get connections(): number {
    return this.#ws.clients.size;
  }

  #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const path = (request.url ?? "").split("?", 1)[0];
    if (path !== "/ws") {
      refuse(socket, this.#gate.refuse("elsewhere"));
      return;
    }
    const { origin, host, "x-forwarded-for": forwardedFor, "user-agent": userAgent } = request.headers;
    const peer = request.socket.remoteAddress;
    const handshake = { peer, forwardedFor: forwardedFor?.toString(), origin, host, userAgent };
    const refusal = this.#open(request, socket, head, handshake);
    if (refusal !== undefined) refuse(socket, refusal);
  }

  #takeOver({ incoming, client, head, forwardedFor }: LocalUpgrade, peer: string): boolean {
    const { origin, host, "user-agent": userAgent } = incoming.headers;
    const refusal = this.#open(incoming, client, head, { peer, forwardedFor, origin, host, userAgent });
    if (refusal?.status === 503) return false;
    if (refusal !== undefined) refuse(client, refusal);
    return true;
  }

  /** Returns the gate's refusal, if there is one, without sending it. */
  #open(
    request: IncomingMessage,
    socket: Duplex,
    head: Buffer,
    handshake: Handshake,
  ): HandshakeAnswer | undefined {
    const release = this.#gate.admit(handshake);
    if (typeof release !== "function") return release;
    socket.once("close", release);
    this.#ws.handleUpgrade(request, socket, head, (connection) =>
      this.#accept(connection, socket, handshake),
    );
    return undefined;
  }

  #accept(ws: WebSocket, socket: Duplex, handshake: Handshake): void {
    if (this.#listen === undefined) {
      ws.close(1013, "starting");
      return;
    }
    const listener = this.#listen(connectionOf(ws, socket), handshake);
    ws.on("message", (data: RawData, isBinary: boolean) => {
      listener.onAlive();
      if (isBinary) listener.onBinary();
      else listener.onText((data as Buffer).toString("utf8"), (data as Buffer).byteLength);
    });
    ws.on("ping", () => listener.onAlive());
    ws.on("pong", () => listener.onAlive());
    ws.on("close", () => listener.onClose());
    // After a broken frame or a reset, `ws` closes the connection itself, and "close" follows.
    ws.on("error", () => ws.terminate());
  }

  async close(code: number, reason: string): Promise<void> {
    if (this.#localAddress !== undefined) localSockets.delete(this.#localAddress);
    this.#http.off("upgrade", this.#onUpgrade);
    this.#http.on("upgrade", (_request, socket: Duplex) => refuse(socket, this.#gate.refuse("stopping")));
    for (const ws of this.#ws.clients) ws.close(code, reason);
    const cut = setTimeout(() => {
      for (const ws of this.#ws.clients) ws.terminate();
    }, CLOSE_MS_MAX);
    const gone = [...this.#ws.clients].map(
      (ws) => new Promise<void>((resolve) => ws.once("close", () => resolve())),
    );
    await Promise.all(gone);
    clearTimeout(cut);
    this.#ws.close();
  }
}

/** What is sent in one turn of the event loop goes out together: one system call instead of one a message. */
function connectionOf(ws: WebSocket, socket: Duplex): SocketConnection {
  let isHeld = false;
  const letGo = (): void => {
    isHeld = false;
    socket.uncork();
  };
  const send = (message: string | Uint8Array, fin: boolean): void => {
    if (ws.readyState !== ws.OPEN) return;
    if (!isHeld) {
      isHeld = true;
      socket.cork();
      setImmediate(letGo);
    }
    ws.send(message, { binary: false, fin });
  };
  return {
    send: (message) => send(message, true),
    sendFragment: (text, position) => send(text, position === "last"),
    get bufferedBytes() {
      return ws.bufferedAmount;
    },
    ping: () => {
      if (ws.readyState === ws.OPEN) ws.ping();
    },
    close: (code, reason) => ws.close(code, reason),
    terminate: () => ws.terminate(),
  };
}

function refuse(socket: Duplex, { status, headers, body }: HandshakeAnswer): void {
  socket.on("error", () => socket.destroy());
  const all = [...headers, "connection", "close", "content-length", String(Buffer.byteLength(body))];
  const lines = all.map((text, at) => (at % 2 === 0 ? `${text}: ` : `${text}\r\n`)).join("");
  socket.end(`HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ""}\r\n${lines}\r\n${body}`);
  // A client that never closes its side must not keep the connection.
  const cut = setTimeout(() => socket.destroy(), CLOSE_MS_MAX).unref();
  socket.resume().once("close", () => clearTimeout(cut));
}
