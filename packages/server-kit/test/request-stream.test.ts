import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
  answerFrame,
  requestIn,
  requestLine,
  readFrames,
  type StreamedAnswer,
  STREAMED_HEADERS,
} from "../src/index.ts";

const bytesOf = (text: string) => Buffer.from(text).toString("latin1");
const NO_HEADERS = STREAMED_HEADERS.map(() => null);

it("frames are read as they were written, wherever the stream is split, and whatever their bodies say", async () => {
  const body = fc.constantFrom("", "{}", "Łódź ⚽ 🏆", "\r\n\r\n", "2 201 0 0\n");
  await fc.assert(
    fc.property(fc.array(body), fc.array(fc.integer({ min: 1, max: 40 })), (bodies, sizes) => {
      let stream = bodies
        .map((text, at) => answerFrame(at + 1, 201, ["a", "b"], at % 2 ? Buffer.from(text) : text))
        .join("");
      const read: StreamedAnswer[] = [];
      let rest: string | undefined = "";
      for (const size of [...sizes, Infinity]) {
        rest = readFrames(rest + stream.slice(0, size), (answer) => read.push(answer));
        stream = stream.slice(size);
      }
      expect(rest).toBe("");
      expect(read).toEqual(
        bodies.map(bytesOf).map((bytes, at) => ({
          number: at + 1,
          status: 201,
          lines: `a: b\r\ncontent-length: ${bytes.length}\r\n`,
          body: bytes,
        })),
      );
    }),
  );
});

it.each(["HTTP/1.1 200 OK\r\n", "1 201 0\n", "1 101 0 0\n", "1 201 0 -1\n", "1".repeat(40)])(
  "%j is a damaged frame",
  (text) => expect(readFrames(text, () => expect.unreachable())).toBeUndefined(),
);

it("no byte of a body or a header can end a request's line", () => {
  const everyByte = String.fromCharCode(...Array(256).keys());
  const request = { number: 1, method: "POST", url: "/api/bets", body: everyByte };
  const line = requestLine(request, (name) => (name === "book-id" ? everyByte : undefined));
  const lines = Buffer.from(line, "latin1").toString("latin1").split("\n");
  expect(lines.map(requestIn)).toEqual([{ ...request, headers: { "book-id": everyByte } }, undefined]);
});

it.each<[unknown]>([
  [{}],
  [[1, "GET", "/api/bets", ""]],
  [[1, "GET", "/api/bets", "", [...NO_HEADERS, null]]],
  [[0, "GET", "/api/bets", "", NO_HEADERS]],
  [["1", "GET", "/api/bets", "", NO_HEADERS]],
  [[1, "GET", "/api/bets", null, NO_HEADERS]],
  [[1, "GET", "/api/bets", "", [7, ...NO_HEADERS.slice(1)]]],
])("%j is no request", (value) => expect(requestIn(JSON.stringify(value))).toBeUndefined());
