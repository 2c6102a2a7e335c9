// @module-tag retry
import { once } from "node:events";
import { setImmediate as nextTurn } from "node:timers/promises";
import { assertNo, waitFor } from "@quorumbook/test-support";
import { describe, expect, it } from "vitest";
import { WebSocket, WebSocketServer } from "ws";
import { Gateway } from "@quorumbook/entry-point";
import { httpJson } from "../../src/lib/http-json.ts";
import { describeEntryPoint, from, systemBehind } from "./entry-point-contract.ts";

const open = Gateway.open.bind(Gateway);

describeEntryPoint("the gateway", open);
describeEntryPoint("the gateway on Node's server alone", (settings) =>
  open({ ...settings, plainReader: false }),
);

describe("the gateway's choice of nodes", () => {
  it("keeps a node that is not ready out of the rotation, and takes it back", async () => {
    const { a, url } = await systemBehind(open);
    a.ready = false;
    await waitFor(async () => {
      const answers = await Promise.all([1, 2, 3, 4].map(() => httpJson(`${url}/api/games`)));
      return answers.every((answer) => from(answer) === "b");
    });
    a.ready = true;
    await waitFor(async () => from(await httpJson(`${url}/api/games`)) === "a");
  });

  it("closes the WebSockets of a hung node, and no others", async () => {
    const { a, b, gateway } = await systemBehind(open);
    for (const { server, name } of [a, b]) {
      new WebSocketServer({ server }).on("connection", (socket) => socket.send(name));
    }
    const connectTo = async (name: string): Promise<WebSocket> => {
      const client = new WebSocket(`ws://127.0.0.1:${gateway.port}/ws`);
      const [greeting] = (await once(client, "message")) as [Buffer];
      return greeting.toString() === name ? client : connectTo(name);
    };
    const [atA, atB] = [await connectTo("a"), await connectTo("b")];
    a.stopped = true;
    await once(atA, "close");
    expect(atB.readyState).toBe(WebSocket.OPEN);
    atB.terminate();
  });

  it("holds a node's messages back while the client does not read, and then passes all of them on", async () => {
    const { a, b, gateway } = await systemBehind(open);
    const accepted = Promise.race(
      [a, b].map(({ server }) => once(new WebSocketServer({ server }), "connection")),
    );
    const client = new WebSocket(`ws://127.0.0.1:${gateway.port}/ws`);
    const [[node]] = (await Promise.all([accepted, once(client, "open")])) as [[WebSocket], unknown];
    const received: number[] = [];
    client.on("message", (data: Buffer) =>
      received.push(data.every((byte) => byte === data[0]) ? data[0]! : -1),
    );
    client.pause();
    // The kernel's buffers take some megabytes. A gateway that read on regardless would take all 64.
    const sent = Array.from({ length: 64 }, (_, number) => number);
    let written = 0;
    const sending = (async () => {
      for (const number of sent) {
        await new Promise((done) => node.send(Buffer.alloc(1 << 20, number), done));
        written += 1;
      }
      node.close(1013, "too slow");
    })();
    for (let turn = 0; turn < 2_000; turn += 1) await nextTurn();
    expect(written).toBeLessThan(sent.length);
    client.resume();
    const [[code]] = await Promise.all([once(client, "close"), sending]);
    // A stall may end the stream early, but then without the node's own code.
    assertNo("gap in a stream", () =>
      expect(received).toEqual(code === 1013 ? sent : sent.slice(0, received.length)),
    );
    expect([received, code]).toEqual([sent, 1013]);
  });

  it("does not blame a node for the gateway's own stall", async () => {
    const { url, gateway } = await systemBehind(open);
    for (let stall = 0; stall < 3; stall += 1) {
      // Like a burst of closing sockets: no I/O is handled, then all timers fire at once.
      const until = performance.now() + 900;
      while (performance.now() < until) JSON.parse('{"busy":true}');
      const answer = await httpJson(`${url}/api/games`);
      expect(answer.status).toBe(200);
      expect(gateway.port).toBeGreaterThan(0);
    }
  });

  it("uses an impaired node only if none is ready, and never a starting one", async () => {
    const { a, b, url } = await systemBehind(open);
    const ask = async () => from(await httpJson(`${url}/api/games`));
    a.ready = false;
    a.status = "cut-off";
    await waitFor(async () => (await ask()) === "b" && (await ask()) === "b");
    for (let asked = 0; asked < 6; asked += 1) expect(await ask()).toBe("b");
    b.ready = false;
    await waitFor(async () => (await ask()) === "a" && (await ask()) === "a");
    for (let asked = 0; asked < 6; asked += 1) expect(await ask()).toBe("a");
  });
});
