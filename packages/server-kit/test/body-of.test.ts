// @module-tag long
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { setImmediate as nextTurn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, onTestFinished, test } from "vitest";
import { bodyOf } from "../src/index.ts";

test("a body can be read after its response was collected as garbage", async () => {
  const server = createServer((_, response) => response.end("the accounts")).listen(0, "127.0.0.1");
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, "listening");
  let isCollected = false;
  const registry = new FinalizationRegistry(() => (isCollected = true));
  const { port } = server.address() as AddressInfo;
  const body = await globalThis.fetch(`http://127.0.0.1:${port}`).then((response) => {
    registry.register(response, "response");
    return bodyOf(response)!;
  });

  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  await expect.poll(() => (collect(), isCollected)).toBe(true);
  await nextTurn();
  expect(await text(body)).toBe("the accounts");
});

test("an answer without a body has none", () => {
  expect(bodyOf(new Response(null, { status: 204 }))).toBeUndefined();
});
