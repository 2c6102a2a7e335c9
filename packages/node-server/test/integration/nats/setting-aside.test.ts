import { assertNo } from "@quorumbook/test-support";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { AWAY_MS } from "../../../src/replication/log/nats/roster.ts";
import { BuggyLogs, DEPOSIT_BUG, deposit, unluckyDeposit, WAIT_MS } from "../support/buggy-logs.ts";
import { hasNats, startNats, type TestNats } from "../support/nats.ts";

describe.skipIf(!hasNats)("a failed entry on NATS", () => {
  let nats: TestNats;
  beforeAll(async () => {
    nats = await startNats();
  });
  afterAll(() => nats.stop());

  async function start(count: number): Promise<BuggyLogs> {
    const logs = await BuggyLogs.start({ count, servers: nats.servers.addresses }, DEPOSIT_BUG);
    await logs.openBook();
    return logs;
  }

  test("waits for an operator, whose decision holds for restarted, mended and new nodes", async () => {
    await using logs = await start(3);
    const { log, machine } = logs.of("node1");
    await log.submit(deposit("ann"), WAIT_MS);
    await log.takeSnapshot();
    await logs.stop("node3");
    const batch = [deposit("ann"), unluckyDeposit("bob"), deposit("ann")].map((each) =>
      log.submit(each, 60_000),
    );
    const index = await logs.halted("node1", "node2");
    expect(log.status()).toMatchObject({ ready: false, halt: { error: "Error: a bug in deposits" } });
    await expect(log.submit(deposit("ann"), WAIT_MS)).rejects.toMatchObject({ code: "overloaded" });
    expect(await log.committedAfter?.(index - 2, 1 << 20)).toEqual([]);
    await expect(log.setAside(index + 1, WAIT_MS)).rejects.toThrow(`has not failed at entry ${index + 1}`);

    await logs.stop("node2");
    await logs.start("node2", DEPOSIT_BUG);
    await logs.halted("node2");
    await logs.of("node2").log.setAside(index, WAIT_MS);
    const outcomes = (await Promise.all(batch)).map(({ applied }) => applied.outcome);
    assertNo("lost or doubled write", () =>
      expect(outcomes).toMatchObject([{ balance: 2 }, { rejection: { code: "set_aside" } }, { balance: 3 }]),
    );
    await log.setAside(index, WAIT_MS);
    expect((await log.committedAfter?.(index - 1, 1))?.[0]).toMatchObject({
      index,
      setAside: { subject: {} },
    });

    await logs.start("node3");
    await logs.start("node4");
    const digest = await logs.settle();
    expect(machine.book.freezes()).toMatchObject([{ index }]);
    await logs.of("node3").log.takeSnapshot();
    await logs.stop("node2");
    await logs.start("node2");
    const restarted = await logs.settle();
    assertNo("differing digests", () => expect(restarted).toBe(digest));
  });

  test("leaves no readiness check waiting in the outbox, where it would hold up heartbeats", async () => {
    await using logs = await start(1);
    const { log } = logs.of("node1");
    log.submit(unluckyDeposit("bob"), WAIT_MS).catch(() => undefined);
    await logs.halted("node1");
    const barrier = vi.spyOn(log, "barrier").mockResolvedValue(0);
    await log.keepsUp?.(log.outageMsMax);
    expect(barrier.mock.lastCall?.[0]).toBeLessThan(AWAY_MS);
  });

  test("stops a node that fails alone, and nobody can set it aside", async () => {
    await using logs = await start(2);
    await logs.stop("node1");
    const { log } = await logs.start("node1");
    const { index } = await log.submit(unluckyDeposit("bob"), WAIT_MS);
    await expect
      .poll(() => logs.of("node2").fatal?.message)
      .toBe(`a bug in deposits (entry ${index} cannot be applied)`);
    for (const node of logs.nodes.values())
      await expect(node.log.setAside(index, WAIT_MS)).rejects.toThrow(`has passed entry ${index}`);
  });
});
