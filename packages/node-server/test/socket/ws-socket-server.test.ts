import { EventEmitter } from "node:events";
import type { IncomingMessage, Server } from "node:http";
import { Duplex } from "node:stream";
import { localSockets } from "@quorumbook/server-kit";
import { expect, it } from "vitest";
import type { Handshake, SocketConnection } from "../../src/socket/socket-server.ts";
import { WsSocketServer } from "../../src/socket/ws-socket-server.ts";

/** The other end of a socket: counts what reaches it. */
class Wire extends Duplex {
  readonly writes: string[] = [];

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.writes.push(chunk.toString("latin1"));
    done();
  }

  override _writev(chunks: { chunk: Buffer }[], done: () => void): void {
    this.writes.push(chunks.map(({ chunk }) => chunk.toString("latin1")).join(""));
    done();
  }
}

it("a turn's messages to a connection share one write, and count as unsent until then", async () => {
  const http = new EventEmitter();
  const server = new WsSocketServer(http as Server, {
    admit: () => () => undefined,
    refuse: () => ({ status: 503, headers: [], body: "" }),
  });
  let connection: SocketConnection | undefined;
  server.onConnection((made) => {
    connection = made;
    return { onText() {}, onBinary() {}, onAlive() {}, onClose() {} };
  });
  const wire = new Wire();
  const headers = {
    upgrade: "websocket",
    "sec-websocket-key": Buffer.alloc(16).toString("base64"),
    "sec-websocket-version": "13",
  };
  const request = { method: "GET", url: "/ws", headers, socket: wire };
  http.emit("upgrade", request, wire, Buffer.alloc(0));
  expect(wire.writes.splice(0)).toEqual([expect.stringMatching(/^HTTP\/1\.1 101 /)]);

  for (const message of ["one", "two", "three"]) connection?.send(message);
  expect(wire.writes).toEqual([]);
  expect(connection?.bufferedBytes).toBeGreaterThan("onetwothree".length);
  await new Promise((resolve) => setImmediate(resolve));
  expect(wire.writes).toEqual([expect.stringMatching(/one.*two.*three/s)]);
  expect(connection?.bufferedBytes).toBe(0);

  connection?.send("four");
  await new Promise((resolve) => setImmediate(resolve));
  expect(wire.writes).toHaveLength(2);
});

it.each([
  { gate: "admits", status: 101, sent: "HTTP/1.1 101" },
  { gate: "refuses", status: 429, sent: "HTTP/1.1 429" },
  { gate: "leaves to another node", status: 503, sent: undefined },
])(
  "the gate $gate a client that the entry point hands over, by its true address",
  async ({ status, sent }) => {
    const seen: Handshake[] = [];
    const refusal = { status, headers: [], body: "" };
    const server = new WsSocketServer(new EventEmitter() as Server, {
      admit(handshake) {
        seen.push(handshake);
        return status === 101 ? () => undefined : refusal;
      },
      refuse: () => refusal,
    });
    server.offerLocally("127.0.0.1", 1);
    const client = new Wire();
    const headers: IncomingMessage["headers"] = {
      upgrade: "websocket",
      "sec-websocket-key": Buffer.alloc(16).toString("base64"),
      "sec-websocket-version": "13",
      "x-forwarded-for": "192.0.2.66",
      origin: "https://book.example",
      host: "book.example",
    };
    const incoming = { method: "GET", headers } as IncomingMessage;
    const upgrade = { incoming, client, head: Buffer.alloc(0), forwardedFor: "192.0.2.1" };

    expect(localSockets.get("127.0.0.1:1")?.(upgrade)).toBe(sent !== undefined);
    expect(client.writes[0]?.slice(0, 12)).toBe(sent);
    expect(seen).toEqual([
      { peer: "127.0.0.1", forwardedFor: "192.0.2.1", origin: headers.origin, host: headers.host },
    ]);

    client.destroy();
    await server.close(1001, "stopping");
    expect(localSockets.has("127.0.0.1:1")).toBe(false);
  },
);
