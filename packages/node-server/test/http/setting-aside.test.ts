// @module-tag feature
import { checkBook, userId } from "@quorumbook/betting-core";
import { afterEach, expect, test, vi } from "vitest";
import { injectFault } from "../support/inject-fault.ts";
import {
  expectProblem,
  type MemoryNodeOptions,
  startMemoryNode,
  type TestNode,
} from "../support/memory-node.ts";

const HALT = {
  index: 7,
  release: "0.4.0",
  error: "Error: a bug",
  subject: { kind: "request" },
  obstacles: ["node3 has not reported the failure"],
  missing: ["node3"],
};

let node: TestNode;
afterEach(() => node.close());

/** @returns how often the bug has been met */
async function startWithBug(
  options: MemoryNodeOptions = {},
  fails = (_met: number) => true,
): Promise<() => number> {
  node = await startMemoryNode(options);
  let met = 0;
  injectFault(node.node.services.machine, (_work, command) => {
    if (command?.type === "deposit" && command.actor === "bob" && fails(++met)) throw new Error("a bug");
  });
  return () => met;
}

const deposit = (as: string, key = `key-of-${as}`) =>
  node.post("/api/deposits", { amount: 100 }, { as, key });

test("a request that meets a bug is refused, its repeat needs no rebuild, and others go on", async () => {
  const met = await startWithBug();
  const before = (await node.get("/api/balance", { as: "bob" })).body["balance"];
  expect((await deposit("bob")).body["code"]).toBe("set_aside");
  expect((await deposit("bob")).body["code"]).toBe("set_aside");
  expect(met()).toBe(2);
  expect((await node.get("/api/balance", { as: "bob" })).body["balance"]).toBe(before);
  expect((await deposit("ann")).status).toBeLessThan(300);
  checkBook(node.node.services.machine.book);
});

test("a failure that does not come again on the rebuilt book is not set aside", async () => {
  await startWithBug({}, (met) => met === 1);
  expect((await deposit("bob")).status).toBeGreaterThanOrEqual(500);
  expect(node.node.services.machine.book.freezes()).toEqual([]);
});

test("while the book is rebuilt, only the cluster's routes answer", async () => {
  await startWithBug();
  const { machine, readiness } = node.node.services;
  const rebuilding = vi.spyOn(machine, "isRebuilding", "get").mockReturnValue(true);
  expectProblem(await node.get("/api/games"), 503, "overloaded");
  expectProblem(await deposit("ann"), 503, "overloaded");
  expect((await node.get("/api/cluster/halt", { as: "admin" })).body).toEqual({
    nodeId: "node1",
    halt: null,
  });
  expect(readiness()).toBe("behind");
  rebuilding.mockRestore();
});

test("a halted node says so in its check, its readiness and the cluster, also to an admin without an account", async () => {
  await startWithBug();
  vi.spyOn(node.log, "status").mockReturnValue({ ...node.log.status(), ready: false, halt: HALT });
  const shown = { ...HALT, subject: undefined };
  expect((await node.get("/api/cluster/halt", { as: "admin" })).body["halt"]).toEqual(shown);
  expect((await node.get("/api/cluster/check", { as: "admin" })).body["findings"]).toContainEqual(
    expect.objectContaining({
      isProblem: true,
      text: expect.stringContaining("Entry 7 cannot be applied on node1"),
    }),
  );
  const cluster = await node.get("/api/cluster", { headers: { "book-details": "1" } });
  expect(cluster.body["nodes"]).toMatchObject([{ haltedAt: 7 }]);
  expect(cluster.text).not.toContain("a bug");
  expect(node.node.services.readiness()).toBe("halted");
  expect(node.node.services.machine.book.hasAccount(userId("admin"))).toBe(false);
});

test("a node that cannot apply an entry that stands describes the cluster, and answers nothing else", async () => {
  await startWithBug();
  const halt = { ...HALT, stands: true, appliedBy: "9.9.9" } as const;
  vi.spyOn(node.log, "status").mockReturnValue({ ...node.log.status(), ready: false, halt });
  vi.spyOn(node.node.services.machine, "isRebuilding", "get").mockReturnValue(true);
  const admin = { as: "admin" };
  expect((await node.get("/api/cluster/check", admin)).text).toContain("Install release 9.9.9 on node1");
  expect((await node.get("/api/cluster/halt", admin)).body["halt"]).toBeNull();
  for (const path of ["/api/games", "/api/cluster/backup"])
    expectProblem(await node.get(path, admin), 503, "overloaded");
  expectProblem(await node.post("/api/cluster/leader", { nodeId: "node1" }, admin), 503, "overloaded");
});

test("a node tells its entry point that it joins, until it votes and its predecessor is removed", async () => {
  await startWithBug();
  const status = node.log.status();
  const own = { nodeId: status.nodeId, address: "book-0:8101", voter: true, reachable: true };
  const headerWith = async (change: Partial<typeof status>) => {
    vi.spyOn(node.log, "status").mockReturnValue({ ...status, members: [own], ...change });
    return (await node.node.app.inject("/readyz")).headers["book-joining"];
  };
  expect(await headerWith({})).toBeUndefined();
  expect(await headerWith({ role: "learner" })).toBe("1");
  expect(await headerWith({ members: [own, { ...own, nodeId: "lost" }] })).toBe("1");
});

test("an operator's decision is refused with the log's reason, and its repeat is safe", async () => {
  await startWithBug();
  const index = (await deposit("bob")).commandIndex as number;
  const refused = await node.post("/api/cluster/set-aside", { index: index + 1 }, { as: "admin" });
  expectProblem(refused, 409, "membership_invalid");
  expect(refused.body["detail"]).toMatch(`has not failed at entry ${index + 1}`);
  expect((await node.post("/api/cluster/set-aside", { index }, { as: "admin" })).status).toBe(200);
});
