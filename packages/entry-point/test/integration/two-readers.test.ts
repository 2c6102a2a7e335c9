// The same bytes, in the same packets, go to a port with the plain reader and to one with Node's server alone. Both must
// act on the same requests, and answer with the same bytes.
import { setImmediate as nextTurn } from "node:timers/promises";
import { budget } from "@quorumbook/test-support/budget";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { openPort } from "../support/echo-port.ts";

const mostly = <Value>(usual: fc.Arbitrary<Value>, rare: fc.Arbitrary<Value>, weight = 9) =>
  fc.oneof({ arbitrary: usual, weight }, { arbitrary: rare, weight: 1 });
const oneOf = (usual: string[], rare: string[], weight?: number) =>
  mostly(fc.constantFrom(...usual), fc.constantFrom(...rare), weight);

const REFUSAL = /HTTP\/1\.1 4\d\d .*\r\nConnection: close\r\n\r\n$/;
const HIDDEN = "GET /hidden HTTP/1.1\r\nHost: a\r\n\r\n";
const lineEnd = oneOf(["\r\n"], ["\n", "\r", "\r\r\n", "\r\n ", "\r\n\t", "\n\r"], 150);

const requestLine = fc.tuple(
  oneOf([""], ["\r\n", "\n", " ", "\r\n\r\n"], 30),
  oneOf(
    ["GET ", "POST ", "POST ", "HEAD ", "PUT ", "DELETE ", "PATCH ", "OPTIONS "],
    ["get ", "CONNECT ", "PRI ", "QUERY ", "GET  ", "GET\t"],
    30,
  ),
  oneOf(
    ["/api/bets", "/a?b=%20#c", "/stream", "/empty"],
    ["*", "http://a/b", "/a b", "/\xe9", "/\0", ""],
    30,
  ),
  oneOf([" HTTP/1.1"], [" HTTP/1.0", " HTTP/2.0", " HTTP/1.1 ", " http/1.1", " RTSP/1.0", ""], 30),
);

const usualHeaders = fc.shuffledSubarray([
  "Authorization: Bearer a.b.c",
  "idempotency-key:  key-1\t",
  "Cookie: a=\xe9",
  "Connection: keep-alive",
  "Empty:",
  "__proto__: a",
]);
const rareHeader = fc.constantFrom(
  "Host: b",
  "authorization: Bearer other",
  "Cookie: b=c",
  "Connection: close",
  "Connection: content-length",
  "Proxy-Connection: close",
  "Connection: upgrade\r\nUpgrade: websocket",
  "Connection: upgrade\r\nUpgrade: h2c",
  "Expect: 100-continue",
  "No Token: a",
  ": a",
  "A: \0",
  `Long: ${"a".repeat(9_000)}`,
  `Longer: ${"a".repeat(17_000)}`,
  Array.from({ length: 28 }, (_, at) => `A${at}: b`).join("\r\n"),
);

/** `#` stands for the body's length. */
const lengthHeaders = mostly<string[]>(
  fc.constant(["Content-Length: #"]),
  fc.array(
    fc.constantFrom(
      ...[
        "#",
        "0",
        "3",
        "00#",
        "+#",
        "-1",
        "# ",
        "#, #",
        "# #",
        "0x#",
        "#e0",
        "#.0",
        "",
        "\v#",
        "99999999999999999999",
      ].map((value) => `Content-Length: ${value}`),
      ...["chunked", "Chunked ", "identity", "gzip, chunked", "chunked, gzip", "xchunked", ""].map(
        (value) => `Transfer-Encoding: ${value}`,
      ),
      "Content-Length : #",
      "Content_Length: #",
      "Transfer-Encoding : chunked",
      "Transfer-Encoding:\r\n chunked",
    ),
    { maxLength: 2 },
  ),
  4,
);
const body = fc.constantFrom(
  "",
  '{"stake":100}',
  "\xff\0\r\n\r\n",
  HIDDEN,
  "2\r\n{}\r\n0\r\n\r\n",
  `0\r\n\r\n${HIDDEN}`,
);

const chunkedBody = fc
  .array(
    fc.tuple(
      oneOf(["#", "00#"], ["#;a=b", "# ", " #", "0x#", "0000#", "1", "ff", "", "-#"], 20),
      lineEnd,
      body.filter((text) => text !== ""),
      lineEnd,
    ),
    { maxLength: 3 },
  )
  .map((chunks) =>
    chunks.map(
      ([size, first, text, last]) => size.replace("#", text.length.toString(16)) + first + text + last,
    ),
  )
  .chain((chunks) =>
    oneOf(["0\r\n\r\n"], ["0\r\nA: b\r\n\r\n", "0\n\n", "0\r\n", `0\r\n\r\n${HIDDEN}`]).map(
      (end) => chunks.join("") + end,
    ),
  );
const chunkedHeaders = oneOf(
  ["Transfer-Encoding: chunked", "Transfer-Encoding: chunked\r\nConnection: Upgrade\r\nUpgrade: h2c"],
  ["Transfer-Encoding: chunked\t", "Transfer-Encoding:\tchunked ", "Transfer-Encoding: chunked,"],
).map((header) => [header]);

const request = fc
  .tuple(
    requestLine,
    oneOf(["Host: a"], ["A: b"], 30),
    usualHeaders,
    mostly<string[]>(fc.constant([]), fc.array(rareHeader, { maxLength: 2 }), 6),
    fc.array(lineEnd, { minLength: 14, maxLength: 14 }),
    mostly<[string[], string]>(fc.tuple(lengthHeaders, body), fc.tuple(chunkedHeaders, chunkedBody), 3),
  )
  .map(([line, host, usual, rare, ends, [lengths, text]]) => {
    const headers = [
      host,
      ...usual,
      ...lengths.map((header) => header.replaceAll("#", `${text.length}`)),
      ...rare,
    ];
    return [[line.join(""), ...headers, ""].map((part, at) => part + ends[at]!).join(""), text];
  });

/** A request comes whole, with its body apart, split anywhere, with a changed byte, or in the packet of the next. */
const packets = fc
  .array(
    fc.tuple(
      request,
      oneOf(["whole", "whole", "apart"], ["split", "changed", "joined"], 3),
      fc.nat(),
      fc.nat(255),
    ),
    {
      minLength: 1,
      maxLength: 5,
    },
  )
  .map((requests) => {
    const all = [""];
    for (const [[head = "", text = ""], way, place, byte] of requests) {
      const whole = head + text;
      const at = way === "apart" ? head.length + (place % (text.length + 1)) : place % whole.length;
      const [before, after] = [whole.slice(0, at), whole.slice(at)];
      if (way === "apart" || way === "split") all.push(all.pop() + before, after, "");
      else if (way === "changed")
        all.push(all.pop() + before + String.fromCharCode(byte) + after.slice(1), "");
      else all.push(all.pop() + whole, ...(way === "joined" ? [] : [""]));
    }
    return all.filter((packet) => packet !== "");
  });

it("the plain reader and Node's server read all bytes alike", { timeout: 3_600_000 }, async () => {
  const ports = [await openPort("plain"), await openPort("node")] as const;
  let [handled, refused] = [0, 0];
  const outcomeAt = async ({ seen, client }: (typeof ports)[number], sent: readonly string[]) => {
    const connection = await client();
    for (const packet of sent) {
      // Both ends are in this process, and loopback delivers at once. These turns let the port read and answer.
      for (let turn = 0; turn < 5; turn += 1) await nextTurn();
      if (connection.socket.writable) connection.write(packet);
    }
    for (let turn = 0; turn < 5; turn += 1) await nextTurn();
    // An upgrade in the packet of a refused request races with the close of the connection.
    const received = connection.received
      .replaceAll(/Date: .*/g, "Date")
      .replace(/(?<=HTTP\/1\.1 400 .*)upgraded$/s, "");
    connection.socket.resetAndDestroy();
    await connection.closed;
    // The requests of one packet run side by side. Only their answers have an order.
    return { requests: seen.requests.splice(0).toSorted(), received };
  };
  await fc.assert(
    fc.property(packets, async (sent) => {
      const [plain, node] = [await outcomeAt(ports[0], sent), await outcomeAt(ports[1], sent)];
      // After an ignored upgrade, Node's server drops a malformed head without its refusal. A new parser refuses it.
      if (node.requests.some((text) => text.includes('"h2c"')) && !REFUSAL.test(node.received))
        plain.received = plain.received.replace(REFUSAL, "");
      expect(plain).toEqual(node);
      handled += node.requests.length;
      if (node.received.includes("HTTP/1.1 400")) refused += 1;
    }),
    { numRuns: budget(3_000, 200_000, 1_500), seed: Number(process.env["QUORUMBOOK_SEED"] ?? 1) },
  );
  // The search has met both readers, and bad requests too.
  expect(ports[0].seen.plain).toBeGreaterThan(handled / 3);
  expect(handled - ports[0].seen.plain).toBeGreaterThan(handled / 10);
  expect(refused).toBeGreaterThan(handled / 20);
});
