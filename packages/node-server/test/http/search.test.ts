// @module-tag feature
import { afterAll, beforeAll, expect, it } from "vitest";
import { CUSTOMER_REPORT_ROUTES } from "../../src/features/reports/contract.ts";
import { SEARCH_ROUTES } from "../../src/features/search/contract.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { conforms, startMemoryNode, type TestNode } from "../support/memory-node.ts";

const SUPPORT = { as: "sam", role: "support" };
let node: TestNode;
let day: MatchDay;

// Single 1, multiple 1 and payment 1 belong to three customers.
beforeAll(async () => {
  node = await startMemoryNode({ rules: { payments: "cashier" } });
  day = new MatchDay(node);
  await day.admin("POST", "/api/admin/multiples/fund", { amount: 1_000_000, reason: "A fund" });
  const matches = [await day.open(), await day.open({ participants: ["Leeds", "Hull"] })];
  for (const stake of [1_000, 999, 2_000]) await day.bet("ann", matches[0]!.result, "opt1", stake);
  await day.bet("ann", matches[0]!.result, "opt2", 3_000);
  const legs = matches.map(({ result }) => ({ picks: [{ gameId: result, outcome: "opt1" }], odds: 1.95 }));
  await node.post("/api/multiples", { stake: 1_000, legs }, { as: "bob" });
  await node.get("/api/balance", { as: "cy" });
  for (const reference of ["Bank-7", "1"])
    await day.admin("POST", "/api/admin/payments", { userId: "cy", kind: "deposit", amount: 500, reference });
  await day.pass(3 * HOUR);
  for (const { path } of matches)
    await day.admin("POST", `${path}/facts`, { facts: { state: "final", score: [1, 0] } });
  await day.pass(1_000);
});
afterAll(() => node.close());

async function found(q: string): Promise<string[]> {
  const { body } = await node.get(`/api/admin/search?q=${encodeURIComponent(q)}`, SUPPORT);
  conforms(SEARCH_ROUTES["GET /api/admin/search"].answer, body);
  return body.items.map(({ kind, id, userId }) => `${kind} ${id} ${userId}`);
}

it.each([
  ["1", ["bet 1 ann", "multiple 1 bob", "payment 1 cy", "payment 2 cy"]],
  [" Receipt  #1 ", ["bet 1 ann", "multiple 1 bob"]],
  ["single 1", ["bet 1 ann"]],
  ["M1", ["multiple 1 bob"]],
  ["Receipt M1", ["multiple 1 bob"]],
  ["multiple-1.json", ["multiple 1 bob"]],
  ["withdrawal １", ["payment 1 cy"]],
  ["Bank-7", ["payment 1 cy"]],
  ["ann1", []],
  ["999999999999999", []],
  ["0", []],
  ["", []],
])("the search for %j finds all that it can mean, and nothing else", async (q, hits) => {
  expect(await found(q)).toEqual(hits);
});

it("the search finds a payment by its lasting id", async () => {
  const { lastingId } = (await node.get("/api/admin/payments/2", SUPPORT)).body;
  expect(await found(String(lastingId))).toEqual(["payment 2 cy"]);
});

it("the report has each win from the least amount on, to the cent, in pages", async () => {
  const wins = async (query: string) => {
    const { body } = await node.get(`/api/admin/reports/large-wins?${query}`, SUPPORT);
    conforms(CUSTOMER_REPORT_ROUTES["GET /api/admin/reports/large-wins"].answer, body);
    return [body.items.map(({ id, stake, payout }) => [id, payout - stake]), body.nextCursor];
  };
  expect(await wins("min=950&limit=1")).toEqual([[[3, 1_900]], "3"]);
  expect(await wins("min=950&cursor=3")).toEqual([[[1, 950]], null]);
  expect(await wins("min=950&of=multiples")).toEqual([[[1, 2_802]], null]);
  expect(await wins(`min=1&from=${day.time(-HOUR)}`)).toEqual([[], null]);
});

it("the report of breaks has each one for as long as it holds", async () => {
  const breaks = async () => (await node.get("/api/admin/reports/breaks", SUPPORT)).body;
  const until = day.time(48 * HOUR);
  await node.post("/api/admin/users/bob/break", { until, reason: "By telephone" }, SUPPORT);
  expect(await breaks()).toMatchObject({ items: [{ userId: "bob", by: "staff", until }], nextCursor: null });
  // As in older releases, the cursor counts breaks and not accounts.
  expect((await node.get("/api/admin/reports/breaks?cursor=1", SUPPORT)).body["items"]).toEqual([]);
  await day.pass(48 * HOUR);
  expect(await breaks()).toEqual({ items: [], nextCursor: null });
});
