// The index up to which a connection's messages are known to be complete.
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { PATIENCE_MS } from "@quorumbook/test-support/budget";
import { describe, expect, it } from "vitest";
import { WebSocketServer } from "ws";
import { Listener } from "../consistency/listener.ts";
import { seededRandom } from "../crowd/random.ts";

const BEGUN = 10;

const closed = (index: number) => ({ type: "gameClosed", index });
const PONG = { type: "pong" };

/**
 * Listens from index 2 to a server that starts at index 10, sends these messages, and ends the connection.
 *
 * @returns `from` and `through` of each segment
 */
async function heard(...messages: object[]): Promise<number[][]> {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  await once(server, "listening");
  server.on("connection", (socket) => {
    socket.once("message", () => {
      for (const message of [{ type: "subscribed", index: BEGUN }, ...messages])
        socket.send(JSON.stringify(message));
      socket.close();
    });
  });
  try {
    const url = `ws://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const listener = new Listener(new Map([["node1", url]]), [], seededRandom(1), () => BEGUN);
    await listener.listen("node1", url, undefined, 2, PATIENCE_MS);
    return listener.segments.map(({ from, through }) => [from, through]);
  } finally {
    server.close();
  }
}

describe("a connection", () => {
  it("is complete through its starting index or later if the server answers to the end", async () => {
    expect(await heard(closed(4), closed(7), PONG)).toEqual([[2, BEGUN]]);
    expect(await heard(closed(4), closed(12), PONG)).toEqual([[2, 12]]);
  });

  it("is complete only through the index before its last if it was cut", async () => {
    expect(await heard(closed(4), closed(7))).toEqual([[2, 6]]);
    expect(await heard()).toEqual([[2, 0]]);
  });

  it("may be cut within an index that begins after the pong", async () => {
    expect(await heard(closed(12), PONG, closed(15))).toEqual([[2, 14]]);
  });

  it("begins again at each snapshot, since a node that gets the leader's book skips entries", async () => {
    const snapshot = { type: "snapshot", index: 40 };
    expect(await heard(closed(4), closed(7), snapshot, closed(41), PONG)).toEqual([
      [2, 6],
      [40, 41],
    ]);
  });
});
