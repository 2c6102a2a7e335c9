import { expect, it } from "vitest";
import { headReader } from "../src/port/read-head.ts";

const readHead = headReader()!;
const START = "POST /api/bets HTTP/1.1\r\nHost: a\r\n";

it("reads a plain head, and says where its body lies", () => {
  const head = `${START}Content-Length: 2\r\nConnection: Keep-Alive\r\nX-Name:  \xe9 \r\n\r\n`;
  expect(readHead(Buffer.from(`${head}{}GET /`, "latin1"))).toMatchObject({
    method: "POST",
    url: "/api/bets",
    rawHeaders: ["Host", "a", "Content-Length", "2", "Connection", "Keep-Alive", "X-Name", "é"],
    headBytes: head.length,
    bodyBytes: 2,
  });
});

it.each([
  ["an unfinished head", START],
  ["compressed chunks", `${START}Transfer-Encoding: gzip, chunked\r\n\r\n`],
  ["both lengths", `${START}Content-Length: 2\r\nTransfer-Encoding: chunked\r\n\r\n`],
  ["a long body", `${START}Content-Length: 65537\r\n\r\n`],
  ["a long head", `${START}A: ${"a".repeat(8_192)}\r\n\r\n`],
  ["many headers", `${START}${Array.from({ length: 40 }, (_, at) => `A${at}: b\r\n`).join("")}\r\n`],
  ["a repeated header", `${START}HOST: b\r\n\r\n`],
  ["an expectation", `${START}Expect: 100-continue\r\n\r\n`],
  ["an upgrade", `${START}Upgrade: websocket\r\n\r\n`],
  ["a closing connection", `${START}Connection: close\r\n\r\n`],
  ["no host", "GET / HTTP/1.1\r\n\r\n"],
  ["HTTP/1.0", "GET / HTTP/1.0\r\nHost: a\r\nConnection: keep-alive\r\n\r\n"],
  ["a whole URL", "GET http://a/ HTTP/1.1\r\nHost: a\r\n\r\n"],
  ["a rare method", "PURGE / HTTP/1.1\r\nHost: a\r\n\r\n"],
])("leaves %s to Node, and nothing of it in the next head", (_name, text) => {
  expect(readHead(Buffer.from(text))).toBeUndefined();
  expect(readHead(Buffer.from("GET /next HTTP/1.1\r\nHost: b\r\n\r\n"))).toMatchObject({
    url: "/next",
    rawHeaders: ["Host", "b"],
  });
});

it("there is no reader in a Node that is newer than those tried, lacks the parser, or has another", () => {
  const common = process.getBuiltinModule("node:_http_common") as { methods: string[] };
  expect(headReader("26.0.0")).toBeDefined();
  expect(headReader("27.0.0")).toBeUndefined();
  expect(headReader("24.0.0", () => undefined)).toBeUndefined();
  expect(headReader("24.0.0", () => ({ ...common, methods: common.methods.toReversed() }))).toBeUndefined();
});
