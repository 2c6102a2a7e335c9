import { FIRST_CASHIER } from "@quorumbook/test-support";
import { afterAll, beforeAll, expect, it } from "vitest";
import { monthTimes } from "../../src/features/months/month-times.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, startMemoryNode, type TestNode } from "../support/memory-node.ts";

/** The admin's account opens before the rules change. */
const GIFT = 10_000;
let node: TestNode;
let day: MatchDay;
let game: number;

const get = (path: string) => node.get(`/api/admin/${path}`, { as: "admin" });
const closeOf = async (path: string) =>
  (await get(`months/${path}`)).body["close"] as { index: number; closing: object };

// In Rome, Ann bets twice and withdraws in August, and bets again half an hour into September.
beforeAll(async () => {
  node = await startMemoryNode();
  day = new MatchDay(node);
  await day.pass(Date.parse("2077-08-31T23:30:00+02:00") - node.log.now());
  const rules = { ...FIRST_CASHIER, timeZone: "Europe/Rome", welcome: { amount: 0, stakeFirst: false } };
  await day.admin("PUT", "/api/admin/rules", { ...rules, reason: "A test" });
  await node.get("/api/balance", { as: "ann" });
  await day.admin("POST", "/api/admin/payments", {
    userId: "ann",
    kind: "deposit",
    amount: 9_000,
    reference: "in",
  });
  game = (await day.open({ startsAt: day.time(9 * HOUR) })).result;
  for (const stake of [100, 300]) await day.bet("ann", game, "opt1", stake);
  await node.post("/api/withdrawals", { amount: 5_000 }, { as: "ann", key: "withdrawal-1" });
  await day.pass(HOUR);
  await day.bet("ann", game, "opt1", 700);
});
afterAll(() => node.close());

it("the house owes its customers their unpaid withdrawals too", async () => {
  expect((await get("book")).body).toMatchObject({
    customerFunds: GIFT + 2_900,
    owedToCustomers: GIFT + 7_900,
    openStakes: 1_100,
  });
});

it("a month follows the book's zone unless another is named", async () => {
  const august = await closeOf("2077-08");
  expect(august).toMatchObject({
    timeZone: "Europe/Rome",
    isFinal: true,
    closing: { owedToCustomers: GIFT + 8_600, openStakes: 400 },
  });
  expect(await closeOf("2077-09")).toMatchObject({ isFinal: false, opening: august.closing });
  expect(await closeOf("2077-08?timeZone=utc")).toMatchObject({
    timeZone: "UTC",
    closing: { openStakes: 1_100 },
  });
  expect(await closeOf(`2077-08?index=${august.index - 1}`)).toMatchObject({ isFinal: false });
});

it("a running month grows, and its log index gives the earlier close", async () => {
  const first = await closeOf("2077-09");
  await day.bet("ann", game, "opt1", 200);
  expect(await closeOf("2077-09")).toMatchObject({ closing: { openStakes: 1_300 } });
  expect(await closeOf(`2077-09?index=${first.index}`)).toEqual(first);
});

it.each([
  ["bets", { stake: 100, status: "open" }],
  ["journal", { line: "deposits", balances: 9_000, bank: 9_000 }],
])("a page of the %s can be read twice", async (list, second) => {
  const path = `months/2077-08/${list}?timeZone=Europe/Rome&index=${(await closeOf("2077-08")).index}&limit=1`;
  const next = `${path}&cursor=${String((await get(path)).body["nextCursor"])}`;
  for (const { body } of [await get(next), await get(next)]) expect(body).toMatchObject({ items: [second] });
});

it.each([
  ["2077-10", "/month"],
  ["2077-08?timeZone=Rome", "/timeZone"],
  ["2077-08?index=99999", "/index"],
])("the close %s is refused", async (asked, path) => {
  const answer = await get(`months/${asked}`);
  expectProblem(answer, 400, "invalid_request");
  expect(answer.body).toMatchObject({ errors: [{ path }] });
});

it.each([
  ["2027-03", "Europe/Rome", "2027-02-28T23:00Z", "2027-03-31T22:00Z"],
  ["2027-12", "Asia/Kathmandu", "2027-11-30T18:15Z", "2027-12-31T18:15Z"],
  ["2028-02", "America/Los_Angeles", "2028-02-01T08:00Z", "2028-03-01T08:00Z"],
])("%s in %s lasts from %s until %s", (month, timeZone, from, until) => {
  expect(monthTimes(month, timeZone)).toEqual({ from: Date.parse(from), until: Date.parse(until) });
});
