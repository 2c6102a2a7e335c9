// What a plain connection does over time: waiting, slow clients, and the stop.
import { once } from "node:events";
import { PassThrough, Readable } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import { assertNo } from "@quorumbook/test-support";
import { expect, it } from "vitest";
import type { Reply } from "../../src/exchange.ts";
import { openPort } from "../support/echo-port.ts";

const get = (path: string) => `GET ${path} HTTP/1.1\r\nHost: a\r\n\r\n`;
const answer = (body: string) => ({ status: 200, lines: `content-length: ${body.length}\r\n`, body });
const bodiesIn = (received: string) => received.split(/HTTP\/1\.1 200 .*?\r\n\r\n/s).slice(1);

async function holdingPort() {
  const held: Reply[] = [];
  return { held, ...(await openPort("plain", (_incoming, _body, reply) => held.push(reply))) };
}

it("requests that are sent without waiting get their answers in order", async () => {
  const { held, client, seen } = await holdingPort();
  const connection = await client();
  connection.write(get("/1"));
  await expect.poll(() => held).toHaveLength(1);
  for (const part of [get("/2"), "GET /3 HT", "TP/1.1\r\nHost: a\r\n\r\n"]) {
    connection.write(part);
    for (let turn = 0; turn < 4; turn += 1) await nextTurn();
  }
  held[0]?.send(answer("one"));
  await expect.poll(() => held).toHaveLength(3);
  held[2]?.send(answer("three"));
  held[1]?.send(answer("two"));
  await expect.poll(() => bodiesIn(connection.received).toSorted()).toEqual(["one", "three", "two"]);
  assertNo("gap in a stream", () => {
    expect(bodiesIn(connection.received)).toEqual(["one", "two", "three"]);
    expect(seen.requests.map((text) => /\/\d/.exec(text)?.[0])).toEqual(["/1", "/2", "/3"]);
  });
});

it("a body that comes in many parts arrives whole, and once", async () => {
  const { client, seen } = await openPort("plain");
  const connection = await client();
  const body = "0123456789".repeat(10);
  for (const part of ["POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 100\r\n\r\n", ...body.split("")]) {
    connection.write(part);
    for (let turn = 0; turn < 2; turn += 1) await nextTurn();
  }
  await expect.poll(() => connection.received).toContain(body);
  assertNo("lost or doubled write", () => expect(seen.requests).toHaveLength(1));
  expect(seen.plain).toBe(0);
});

it("a client that reads no answers cannot pile them up", async () => {
  const large = answer("x".repeat(1 << 20));
  const { client, seen } = await openPort("plain", (_incoming, _body, reply) => reply.send(large));
  const connection = await client();
  connection.socket.pause();
  for (let sent = 0; sent < 100; sent += 1) {
    connection.write(get("/"));
    for (let turn = 0; turn < 2; turn += 1) await nextTurn();
  }
  // The kernel's buffers take some megabytes.
  expect(seen.requests.length).toBeLessThan(40);
  connection.socket.destroy();
});

it("a streamed answer waits for a slow client, and ends when the client leaves", async () => {
  let made = 0;
  const source = new Readable({
    read: () => void setImmediate(() => ++made && source.push(Buffer.alloc(1 << 20))),
  });
  const { client } = await openPort("plain", (_incoming, _body, reply) => reply.stream(200, [], source));
  const connection = await client();
  connection.socket.pause();
  connection.write(get("/"));
  for (let turn = 0; turn < 200; turn += 1) await nextTurn();
  expect(made).toBeLessThan(40);
  const before = made;
  connection.socket.resume();
  await expect.poll(() => made, { interval: 1 }).toBeGreaterThan(before);
  connection.socket.destroy();
  await once(source, "close");
});

it.each(["plain", "node"] as const)(
  "with the %s reader, a client that stops reading is cut, and one that waits for a server is not",
  async (reader) => {
    const held: Reply[] = [];
    const { client } = await openPort(reader, (_incoming, _body, reply) => held.push(reply), 100);
    const [waiting, stalled] = [await client(), await client()];
    waiting.write(get("/"));
    await expect.poll(() => held).toHaveLength(1);
    stalled.socket.pause();
    stalled.write(get("/"));
    await expect.poll(() => held).toHaveLength(2);
    const endless = new Readable({ read: () => void endless.push(Buffer.alloc(1 << 20)) });
    held[1]?.stream(200, [], endless);
    await expect.poll(() => endless.destroyed).toBe(true);
    stalled.socket.destroy();
    held[0]?.send(answer("late"));
    await expect.poll(() => bodiesIn(waiting.received)).toEqual(["late"]);
  },
);

it("an answer in chunks that is cut off has no last chunk", async () => {
  const source = new PassThrough();
  const { client } = await openPort("plain", (_incoming, _body, reply) => reply.stream(200, [], source));
  const connection = await client();
  connection.write(get("/"));
  source.write("half");
  await expect.poll(() => connection.received).toContain("half");
  source.destroy(new Error("cut"));
  await connection.closed;
  expect(bodiesIn(connection.received)).toEqual(["4\r\nhalf\r\n"]);
});

it("the handler learns that its client has left", async () => {
  const { held, client } = await holdingPort();
  const connection = await client();
  connection.write(get("/"));
  await expect.poll(() => held).toHaveLength(1);
  const gone = new Promise<void>((resolve) => held[0]?.whenGone(resolve));
  connection.socket.end();
  await gone;
  held[0]?.send(answer("late"));
  await connection.closed;
  expect(connection.received).toBe("");
});

it("a stop closes idle connections at once, answers running requests, and cuts those that take too long", async () => {
  const { held, client, close } = await holdingPort();
  const [idle, running, stuck] = [await client(), await client(), await client()];
  running.write(get("/"));
  await expect.poll(() => held).toHaveLength(1);
  stuck.write(get("/"));
  await expect.poll(() => held).toHaveLength(2);
  const closed = close();
  await idle.closed;
  held[0]?.send(answer("last"));
  await running.closed;
  expect(running.received).toMatch(/Connection: close\r\n\r\nlast$/);
  await Promise.all([closed, stuck.closed]);
  expect(stuck.received).toBe("");
});

it("a client that sends nothing, or stops inside of its body, is refused in time, and a late body is taken", async () => {
  const { client, seen } = await openPort("plain");
  const [silent, stalled, late] = [await client(), await client(), await client()];
  for (const { write } of [stalled, late]) write("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 4\r\n\r\nha");
  await silent.closed;
  late.write("lf");
  await stalled.closed;
  expect([silent, stalled, late].map(({ received }) => received.slice(9, 12))).toEqual(["408", "408", "200"]);
  expect(seen.requests).toEqual([expect.stringContaining('"half"')]);
});
