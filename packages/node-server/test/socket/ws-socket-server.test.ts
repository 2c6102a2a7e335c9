import { EventEmitter } from "node:events";
import type { Server } from "node:http";
import { Duplex } from "node:stream";
import { expect, it } from "vitest";
import type { SocketConnection } from "../../src/socket/socket-server.ts";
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
