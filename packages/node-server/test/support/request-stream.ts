// A stream of requests to a node, as an entry point opens it.
import { once } from "node:events";
import { connect } from "node:net";
import { REQUEST_STREAM, requestLine, readFrames, type StreamedAnswer } from "@quorumbook/server-kit";
import { expect, onTestFinished } from "vitest";
import { freshKey, type TestNode } from "./memory-node.ts";

export async function openRequestStream(node: TestNode) {
  const socket = connect(await node.port(), "127.0.0.1").setEncoding("latin1");
  onTestFinished(() => void socket.destroy());
  const closed = new Promise((resolve) => socket.on("error", resolve).on("close", resolve));
  socket.write(`CONNECT ${REQUEST_STREAM.target} HTTP/1.1\r\nHost: node\r\n\r\n`);
  expect(await once(socket, "data")).toEqual([REQUEST_STREAM.greeting]);
  const frames: StreamedAnswer[] = [];
  const waiting = new Map<number, (answer: StreamedAnswer) => void>();
  let rest = "";
  socket.on("data", (text: string) => {
    rest = readFrames(rest + text, (answer) => {
      frames.push(answer);
      waiting.get(answer.number)?.(answer);
    })!;
  });

  /** The status 0 says that the request was handed back. */
  async function ask(method: string, url: string, given: Record<string, string>, text = "") {
    const number = waiting.size + 1;
    const body = Buffer.from(text).toString("latin1");
    socket.write(
      requestLine({ number, method, url, body }, (name) => given[name]),
      "latin1",
    );
    const answer = await new Promise<StreamedAnswer>((resolve) => waiting.set(number, resolve));
    const headers = Object.fromEntries(
      [...answer.lines.matchAll(/(.+?): (.*)\r\n/g)].map(([, name, value]) => [name!, value]),
    );
    return { ...answer, headers, text: Buffer.from(answer.body, "latin1").toString() };
  }

  function send(path: string, body: unknown, given: Record<string, string>, address = "192.0.2.1") {
    const usual = {
      "content-type": "application/json",
      "idempotency-key": freshKey(),
      "x-forwarded-for": address,
    };
    return ask("POST", path, { ...usual, ...given }, JSON.stringify(body));
  }
  return { socket, closed, frames, ask, send };
}
