// What fastify's routes answer, handed on by uWebSockets.js.
import { get } from "node:http";
import { expect, it, vi } from "vitest";
import { carryBy } from "../support/carrier.ts";
import { startMemoryNode } from "../support/memory-node.ts";

carryBy("uws");

it("an aborted backup closes its file", async () => {
  const node = await startMemoryNode();
  let isReleased = false;
  const data = async function* (): AsyncGenerator<Uint8Array> {
    try {
      for (;;) yield Buffer.alloc(1 << 20);
    } finally {
      isReleased = true;
    }
  };
  vi.spyOn(node.log, "backup").mockResolvedValue({ index: 7, bytes: 1 << 30, data: data() });
  const port = await node.port();
  const headers = { authorization: `Bearer ${await node.token("op", "operator")}` };
  const asked = get({ port, path: "/api/cluster/backup", headers }, (answer) => {
    answer.once("data", () => answer.destroy());
  });
  asked.on("error", () => undefined);
  await expect.poll(() => isReleased).toBe(true);
  await node.close();
});
