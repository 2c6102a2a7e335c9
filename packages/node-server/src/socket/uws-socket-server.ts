// The socket port on uWebSockets.js.
import { STATUS_CODES } from "node:http";
import type { UwsApp, UwsSocket } from "../uws/uws-module.ts";
import {
  type AcceptConnection,
  type ConnectionListener,
  FRAME_BYTES_MAX,
  type FragmentPosition,
  type Handshake,
  type HandshakeAnswer,
  type SocketConnection,
  type SocketGate,
  type SocketServer,
} from "./socket-server.ts";

/** Sessions find idle connections themselves, see keep-alive.ts; this is the library's own last resort. */
const IDLE_S_MAX = 120;

interface Held {
  readonly handshake: Handshake;
  /** Frees the place that the connection was admitted to. */
  readonly release: () => void;
  connection: UwsConnection | undefined;
  listener: ConnectionListener | undefined;
}

export class UwsSocketServer implements SocketServer {
  readonly #connections = new Set<UwsConnection>();
  #listen: AcceptConnection | undefined;
  #isClosing = false;

  constructor(app: UwsApp, gate: SocketGate) {
    app.ws<Held>("/ws", {
      maxPayloadLength: FRAME_BYTES_MAX,
      idleTimeout: IDLE_S_MAX,
      sendPingsAutomatically: false,
      // Sessions disconnect slow clients, so the library must not drop messages.
      maxBackpressure: 0,
      upgrade: (response, request, context) => {
        const refuse = ({ status, headers, body }: HandshakeAnswer): void => {
          response.cork(() => {
            response.writeStatus(`${status} ${STATUS_CODES[status] ?? ""}`);
            for (let at = 0; at < headers.length; at += 2) {
              response.writeHeader(headers[at] ?? "", headers[at + 1] ?? "");
            }
            response.end(body, true);
          });
        };
        const header = (name: string): string | undefined => request.getHeader(name) || undefined;
        if (this.#isClosing || this.#listen === undefined) {
          refuse(gate.refuse("stopping"));
          return;
        }
        const handshake = {
          peer: Buffer.from(response.getRemoteAddressAsText()).toString("latin1"),
          forwardedFor: header("x-forwarded-for"),
          origin: header("origin"),
          host: header("host"),
          userAgent: header("user-agent"),
        };
        const release = gate.admit(handshake);
        if (typeof release !== "function") {
          refuse(release);
          return;
        }
        response.cork(() =>
          response.upgrade(
            { handshake, release, connection: undefined, listener: undefined } satisfies Held,
            request.getHeader("sec-websocket-key"),
            request.getHeader("sec-websocket-protocol"),
            "",
            context,
          ),
        );
      },
      open: (ws) => {
        const held = ws.getUserData();
        const connection = new UwsConnection(ws);
        this.#connections.add(connection);
        held.connection = connection;
        held.listener = this.#listen?.(connection, held.handshake);
      },
      message: (ws, message, isBinary) => {
        const { listener } = ws.getUserData();
        listener?.onAlive();
        if (isBinary) listener?.onBinary();
        else listener?.onText(Buffer.from(message).toString("utf8"), message.byteLength);
      },
      drain: (ws) => ws.getUserData().connection?.drained(),
      ping: (ws) => ws.getUserData().listener?.onAlive(),
      pong: (ws) => ws.getUserData().listener?.onAlive(),
      close: (ws) => {
        const { release, connection, listener } = ws.getUserData();
        release();
        if (connection === undefined) return;
        connection.gone();
        this.#connections.delete(connection);
        listener?.onClose();
      },
    });
  }

  onConnection(listen: AcceptConnection): void {
    this.#listen = listen;
  }

  get connections(): number {
    return this.#connections.size;
  }

  async close(code: number, reason: string): Promise<void> {
    this.#isClosing = true;
    // The library treats each connection as closed at once, and sends the close frame itself.
    for (const connection of this.#connections) connection.close(code, reason);
  }
}

/** What is sent in one turn goes out together: one system call instead of one a message. */
class UwsConnection implements SocketConnection {
  readonly #ws: UwsSocket<Held>;
  #isOpen = true;
  #queued: (string | Uint8Array)[] = [];
  #queuedBytes = 0;
  #ending: (() => void) | undefined;

  constructor(ws: UwsSocket<Held>) {
    this.#ws = ws;
  }

  send(message: string | Uint8Array): void {
    if (!this.#isOpen) return;
    if (this.#queued.length === 0) queueMicrotask(() => this.#flush());
    this.#queued.push(message);
    this.#queuedBytes += message.length;
  }

  sendFragment(text: string, position: FragmentPosition): void {
    this.#flush();
    if (!this.#isOpen) return;
    if (position === "first") this.#ws.sendFirstFragment(text, false);
    else if (position === "middle") this.#ws.sendFragment(text);
    else this.#ws.sendLastFragment(text);
  }

  #flush(): void {
    if (!this.#isOpen || this.#queued.length === 0) return;
    const queued = this.#queued;
    this.#queued = [];
    this.#queuedBytes = 0;
    const [only] = queued;
    if (queued.length === 1 && only !== undefined) {
      this.#ws.send(only, false);
      return;
    }
    this.#ws.cork(() => {
      for (const message of queued) this.#ws.send(message, false);
    });
  }

  get bufferedBytes(): number {
    return this.#isOpen ? this.#queuedBytes + this.#ws.getBufferedAmount() : 0;
  }

  ping(): void {
    if (this.#isOpen) this.#ws.ping();
  }

  /**
   * After `end`, the library keeps unread data as long as the client reads a little, and we cannot cut it. So `end`
   * waits until all is read.
   */
  close(code: number, reason: string): void {
    this.#flush();
    if (!this.#isOpen) return;
    this.#ending = () => this.#ws.end(code, reason);
    this.drained();
  }

  /** Called when the client has read from the buffer. It completes a `close` once the buffer is empty. */
  drained(): void {
    if (this.#ending === undefined || !this.#isOpen || this.#ws.getBufferedAmount() > 0) return;
    const end = this.#ending;
    this.#ending = undefined;
    end();
  }

  terminate(): void {
    if (this.#isOpen) this.#ws.close();
  }

  gone(): void {
    this.#isOpen = false;
    this.#queued = [];
  }
}
