// @module-tag feature
// Who sees what on the list, and what an older book learns from it.
import { adoptionOf, lackingRules, RECOMMENDED_RULES } from "@quorumbook/betting-core/internal";
import type { Item } from "@quorumbook/server-kit";
import { expect, it, onTestFinished } from "vitest";
import { CHECK_ROUTES } from "../../src/features/check/contract.ts";
import { conforms, type MemoryNodeOptions, startMemoryNode } from "../support/memory-node.ts";
import { RECOMMENDED_RULES as OF_INIT } from "../support/operator-rules.ts";

async function start(options: MemoryNodeOptions) {
  const node = await startMemoryNode(options);
  onTestFinished(() => node.close());
  const check = async (role = "admin") => {
    const { body } = await node.get("/api/cluster/check", { as: role, role });
    conforms(CHECK_ROUTES["GET /api/cluster/check"].answer, body);
    return body;
  };
  const find = async (kind: string, role?: string): Promise<Item | undefined> =>
    (await check(role)).items.find((item) => item.kind === kind);
  return { node, check, find };
}

it("daily work reaches only an admin, and leaves the findings as they were", async () => {
  const { node, check, find } = await start({ rules: { payments: "cashier" } });
  const { findings } = await check();
  await node.post("/api/deposits", { amount: 700 }, { as: "ann" });
  expect(await find("payments")).toMatchObject({ isProblem: false, screen: "inbox" });
  expect(await find("payments", "operator")).toBeUndefined();
  expect((await check()).findings).toEqual(findings);
});

it("does not give the length of the inbox's first page as all that waits", async () => {
  const { node, find } = await start({ rules: { payments: "cashier" } });
  await Promise.all(
    Array.from({ length: 51 }, (_, at) => node.post("/api/deposits", { amount: 700 }, { as: `user${at}` })),
  );
  expect((await find("payments"))?.text).toMatch(/50 or more/);
});

it.each(["bettor", "trader", "cashier", "support"])("the role %s does not get the list", async (role) => {
  const { node } = await start({});
  expect((await node.get("/api/cluster/check", { as: role, role })).status).toBe(403);
});

it("a book learns of the rules that it lacks, and keeps its own choices when it adopts them", async () => {
  const own = { payments: "cashier", confirmResults: "person", inPlay: { feedLagMs: 30_000 } } as const;
  const { node, find } = await start({ rules: { ...own, reviewGains: true } });
  const rules = () => node.node.services.machine.book.rules();
  expect((await find("recommended-rules"))?.remedy).toMatch(/rules adopt/);
  expect(rules().reviewProfit).toBeUndefined();
  await node.call("PUT", "/api/admin/rules", { as: "admin", body: adoptionOf(lackingRules(rules())) });
  expect(rules()).toMatchObject({ ...own, reviewGains: false, reviewProfit: expect.any(Object) });
  expect(await find("recommended-rules")).toBeUndefined();
});

it("an older book is told of every rule that init recommends to an operator", () => {
  const told = RECOMMENDED_RULES.flatMap(({ rules }) => Object.keys(rules));
  expect(["payments", "welcome", ...told]).toEqual(expect.arrayContaining(Object.keys(OF_INIT)));
});

it("a club is not advised to adopt the rules for real money", () => {
  const names = lackingRules({ payments: "none" }).map(({ name }) => name);
  expect(names).toContain("refuseImplausibleOdds");
  expect(names).not.toContain("verifiedOnly");
  expect(lackingRules({ refuseImplausibleOdds: true })).toEqual([]);
});
