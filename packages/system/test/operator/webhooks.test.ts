// @module-tag feature
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { retryAfterMs } from "@quorumbook/sources";
import { freePort, newFolder } from "@quorumbook/test-support";
import { Webhook } from "standardwebhooks";
import { expect, onTestFinished, test } from "vitest";
import { runProgram } from "./support/run-program.ts";
import { StubService } from "./support/stub-service.ts";

const SECRETS = [1, 2].map((byte) => `whsec_${Buffer.alloc(32, byte).toString("base64")}`);
const cursorOf = (place: number) => `0123456789abcdef-${place}`;
const ITEMS = ["deposit", "betPlaced", "deposit", "withdrawal", "betPlaced"].map((type, place) => ({
  id: `item${place}`,
  type,
  at: "2027-01-01T12:00:00.000Z",
  cursor: cursorOf(place),
}));

type Respond = (response: ServerResponse, count: number, saved: () => string) => unknown;

/** Runs the command against a receiver that verifies each request with both secrets. */
async function post(words: string[], respond?: Respond) {
  const book = await StubService.open(() => ({
    body: { items: ITEMS, nextCursor: cursorOf(9), hasMore: false },
  }));
  const file = join(newFolder(), "cursor");
  const saved = () => readFileSync(file, "utf8").trim();
  const received: { at: number; payload: unknown }[] = [];
  const receiver = createServer((request, response) => {
    void text(request).then(async (body) => {
      const [payload] = SECRETS.map((secret) =>
        new Webhook(secret).verify(body, request.headers as Record<string, string>),
      );
      received.push({ at: Date.now(), payload });
      await respond?.(response, received.length, saved);
      return response.end();
    });
  });
  const port = await freePort();
  await once(receiver.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void [book.close(), receiver.close()]);
  const { error } = await runProgram(
    ["changes", "--once", "--post", `http://127.0.0.1:${port}/`, "--cursor-file", file, ...words],
    { QUORUMBOOK_URL: book.url, QUORUMBOOK_TOKEN: "token", QUORUMBOOK_WEBHOOK_SECRET: SECRETS.join(" ") },
  );
  return { error, received, saved };
}

test("batches have the chosen types in order, and the cursor moves past the others", async () => {
  const { received, saved } = await post(["--types", "Deposit, withdrawal", "--batch", "2"]);
  expect(received.map(({ payload }) => payload)).toMatchObject([
    { type: "batch", data: [ITEMS[0], ITEMS[2]] },
    { type: "batch", data: [ITEMS[3]] },
  ]);
  expect(saved()).toBe(cursorOf(9));
});

test("the position is saved while a receiver stalls and when the command fails, but never ahead", async () => {
  const { error, saved } = await post([], async (response, count, savedNow) => {
    if (count === 3) await expect.poll(savedNow).toBe(cursorOf(1));
    if (count === 4) response.writeHead(410);
  });
  expect([String(error), saved()]).toEqual([expect.stringContaining("410"), cursorOf(2)]);
});

test("no retry comes before the date in Retry-After", async () => {
  let date = "";
  const { received } = await post(["--types", "withdrawal"], (response, count) => {
    date ||= new Date(Date.now() + 1_500).toUTCString();
    if (count === 1) response.writeHead(429, { "retry-after": date });
  });
  expect(received[1]?.at).toBeGreaterThanOrEqual(Date.parse(date));
});

test.each([
  ["3600", 3_600_000],
  ["Fri, 01 Jan 2027 12:00:20 GMT", 20_000],
  ["Fri Jan  1 12:00:20 2027", 20_000],
  ["Fri, 01 Jan 2027 11:00:00 GMT", 0],
  ["soon", 0],
  [null, 0],
])("Retry-After: %s means %i ms", (header, ms) => {
  expect(retryAfterMs(header, Date.parse("2027-01-01T12:00:00Z"))).toBe(ms);
});

test.each([
  [["--types", "deposits"], /no type "deposits"/],
  [["--batch", "1001"], /from 1 to 1000/],
])("%j is refused", async (words, message) => {
  expect(String((await post(words)).error)).toMatch(message);
});
