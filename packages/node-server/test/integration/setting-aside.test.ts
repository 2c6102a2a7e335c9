import { expect, test } from "vitest";
import { BuggyLogs, DEPOSIT_BUG, deposit, unluckyDeposit, WAIT_MS } from "./support/buggy-logs.ts";

test("with a member out of reach an operator decides, and that member comes back mended", async () => {
  await using logs = await BuggyLogs.start({ count: 3 }, DEPOSIT_BUG);
  await logs.openBook();
  await logs.stop("node3");
  const { log } = logs.of("node1");
  const failing = log.submit(unluckyDeposit("bob"), 60_000);
  const index = await logs.halted("node1", "node2");
  await expect.poll(() => log.status().halt?.missing).toEqual(["node3"]);
  await expect(log.submit(deposit("ann"), WAIT_MS)).rejects.toMatchObject({ code: "overloaded" });
  await expect(log.setAside(index - 1, WAIT_MS)).rejects.toMatchObject({ code: "membership_invalid" });
  await log.setAside(index, WAIT_MS);
  expect((await failing).applied.outcome).toMatchObject({ rejection: { code: "set_aside" } });
  const { machine } = await logs.start("node3");
  await logs.settle();
  expect(machine.book.freezes()).toMatchObject([{ index }]);
});

test("an error of a listener stops the node", async () => {
  await using logs = await BuggyLogs.start({ count: 1 }, DEPOSIT_BUG);
  await logs.openBook();
  const node = logs.of("node1");
  node.machine.listen({
    onApplied: () => {
      throw new Error("a bug in a listener");
    },
    onRestored: () => undefined,
  });
  await expect(node.log.submit(deposit("ann"), WAIT_MS)).rejects.toMatchObject({ code: "outcome_unknown" });
  expect(node.fatal?.message).toMatch("a bug in a listener");
  expect(node.machine.isRebuilding).toBe(false);
});
