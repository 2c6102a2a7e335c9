// What became of a write, read by its idempotency key.
import { expect, it, onTestFinished } from "vitest";
import { startMemoryNode } from "../support/memory-node.ts";

it.each([9, 10])(
  "a key's outcome is read by its user alone, and not carried out, at version %i",
  async (version) => {
    const node = await startMemoryNode({ version });
    onTestFinished(() => node.close());
    const outcomeOf = async (key: string, as = "ann") =>
      (await node.get(`/api/requests/${key}`, { as })).body;
    expect(await outcomeOf("deposit-1")).toEqual({ status: "unknown" });
    await node.post("/api/deposits", { amount: 500 }, { as: "ann", key: "deposit-1" });
    await node.post("/api/withdrawals", { amount: 9_000_000 }, { as: "ann", key: "too-much" });
    const logIndex = async () => (await node.get("/api/cluster")).headers["book-index"];
    const index = await logIndex();
    expect(await outcomeOf("deposit-1")).toEqual({ status: "accepted" });
    expect(await outcomeOf("too-much")).toEqual({ status: "rejected", code: "insufficient_balance" });
    expect(await logIndex()).toBe(index);
    expect(await outcomeOf("deposit-1", "bob")).toEqual({ status: "unknown" });
    node.advance(3_600_001);
    await node.post("/api/deposits", { amount: 500 }, { as: "ann", key: "deposit-2" });
    expect(await outcomeOf("too-much")).toEqual({ status: "unknown" });
  },
);
