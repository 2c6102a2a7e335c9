// @module-tag feature
// Staff can act for a customer who has only signed up.
import { expect, it, onTestFinished } from "vitest";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, freshKey, startMemoryNode } from "../support/memory-node.ts";

const reason = "A test";
const GIFT = 10_000;

async function open() {
  const accounts = { asked: [] as string[], fault: undefined as Error | undefined };
  const node = await startMemoryNode({
    rules: { payments: "cashier", linkAccounts: true, welcome: { amount: GIFT, stakeFirst: false } } as never,
    async postToAuth(path, body) {
      if (path !== "bettors") return { userIds: [], valid: [], ended: [] };
      const { userIds } = body as { userIds: string[] };
      accounts.asked.push(...userIds);
      if (accounts.fault) throw accounts.fault;
      return { userIds: userIds.filter((id) => id === "cleo" || id === "dan") };
    },
  });
  onTestFinished(() => node.close());
  await node.get("/api/balance", { as: "admin" });
  const day = new MatchDay(node);
  const exclude = (id: string) =>
    day.admin("POST", `/api/admin/users/${id}/break`, { until: day.time(48 * HOUR), reason });
  const opened = () => [...node.node.services.machine.book.userIds()].slice(1);
  return { node, day, accounts, exclude, opened };
}

it.each([
  ["POST", "/api/admin/payments", { userId: "cleo", kind: "deposit", amount: 500, reference: "first" }, 500],
  ["PUT", "/api/admin/users/cleo/terms", { verified: true, reason }, 0],
  ["PUT", "/api/admin/winners/cleo/terms", { stakeMax: 100, reason }, 0],
  ["POST", "/api/admin/users/cleo/link", { otherId: "dan", reason }, 0],
])("%s %s opens the account with one gift, and asks the accounts once", async (method, path, body, paid) => {
  const { node, accounts } = await open();
  const call = { as: "admin", body, key: freshKey() };
  const answers = await Promise.all([node.call(method, path, call), node.call(method, path, call)]);
  expect(answers.map(({ status }) => status < 300)).toEqual([true, true]);
  accounts.asked.length = 0;
  expect((await node.call(method, path, call)).body).toEqual(answers[0].body);
  expect((await node.get("/api/balance", { as: "cleo" })).body["balance"]).toBe(GIFT + paid);
  expect(accounts.asked).toEqual([]);
});

it("an exclusion that comes before the customer's first request stops their first bet", async () => {
  const { node, exclude } = await open();
  expect((await exclude("cleo")).status).toBe(200);
  const bet = { gameId: await node.openGame(), outcome: "opt1", stake: 100, odds: 2, accept: "any" };
  expect((await node.post("/api/bets", bet, { as: "cleo" })).body["code"]).toBe("excluded");
});

it("a read opens no account, and does not ask the accounts", async () => {
  const { node, day, accounts, opened } = await open();
  for (const path of ["", "/bets", "/transactions"])
    expectProblem(await node.get(`/api/admin/users/cleo${path}`, { as: "admin" }), 404, "not_found");
  expectProblem(
    await day.admin("POST", "/api/admin/users/cleo/caps", { picks: [{ gameId: 1, outcome: "opt1" }] }),
    404,
    "not_found",
  );
  expect([accounts.asked, opened()]).toEqual([[], []]);
});

it("an id that the accounts do not know is a 404, and opens no account beside it", async () => {
  const { day, exclude, opened } = await open();
  expectProblem(await exclude("nobody"), 404, "not_found");
  const deposit = { userId: "nobody", kind: "deposit", amount: 500, reference: "first" };
  expectProblem(await day.admin("POST", "/api/admin/payments", deposit), 404, "not_found");
  expectProblem(
    await day.admin("POST", "/api/admin/users/cleo/link", { otherId: "nobody", reason }),
    404,
    "not_found",
  );
  expect(opened()).toEqual([]);
});

it("silent accounts give a refusal that may be repeated under the same key", async () => {
  const { node, accounts, opened } = await open();
  const deposit = { userId: "cleo", kind: "deposit", amount: 500, reference: "first" };
  const call = { as: "admin", key: freshKey() };
  accounts.fault = new Error("no answer");
  const refused = await node.post("/api/admin/payments", deposit, call);
  expectProblem(refused, 503, "overloaded");
  expect([refused.headers["retry-after"], opened()]).toEqual(["1", []]);
  accounts.fault = undefined;
  expect((await node.post("/api/admin/payments", deposit, call)).body["balance"]).toBe(GIFT + 500);
});
