// @module-tag feature
import { brotliDecompressSync } from "node:zlib";
import { expect, it, onTestFinished, vi } from "vitest";
import { MatchDay } from "../support/match-day.ts";
import { startMemoryNode } from "../support/memory-node.ts";

it("what guests read is made once for each state of the book, and its ETag follows the content", async () => {
  const node = await startMemoryNode();
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const { result } = await day.open();
  for (let more = 0; more < 3; more++) await day.open();
  const made = vi.spyOn(node.node.services.machine.book, "fixtures");
  const first = await node.get("/api/fixtures");
  const packed = await node.node.app.inject({ url: "/api/fixtures", headers: { "accept-encoding": "br" } });
  expect(brotliDecompressSync(packed.rawPayload).toString()).toBe(first.text);
  expect(made).toHaveBeenCalledTimes(1);

  const headers = { "if-none-match": String(first.headers["etag"]) };
  await node.post("/api/deposits", { amount: 1 }, { as: "ann" });
  const same = await node.get("/api/fixtures", { headers });
  expect([same.status, same.text]).toEqual([304, ""]);
  expect((await node.get("/api/fixtures", { headers: { "if-none-match": "*" } })).status).toBe(304);
  expect(same.bookIndex).toBeGreaterThan(first.bookIndex);
  await day.admin("PUT", `/api/games/${result}/prices`, { odds: [2, 3, 4] });
  const changed = await node.get("/api/fixtures", { headers });
  expect(changed.status).toBe(200);
  expect(changed.text).not.toBe(first.text);
});
