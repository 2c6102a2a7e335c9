import { FIRST_CASHIER } from "@quorumbook/test-support";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { count } from "../../src/features/business/count.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, startMemoryNode, type TestNode } from "../support/memory-node.ts";

const reason = "A test";
const ADMIN = { as: "admin" };
let node: TestNode;

beforeAll(async () => {
  node = await startMemoryNode({ listedUsers: { staff: ["admin", "sue", "tom"], disabled: ["bob"] } });
  const day = new MatchDay(node);
  const { result } = await day.open({ startsAt: day.time(100 * HOUR) });
  for (const user of ["ann", "bob", "cy", "dee", "eve", "fay", "tom"]) await day.bet(user, result);
  await day.pass(49 * HOUR);
  await day.bet("cy", result);
  const changes = [
    ["PUT", "rules", { ...FIRST_CASHIER, verifiedOnly: true }],
    ["PUT", "users/ann/terms", { verified: true }],
    ["PUT", "users/cy/terms", { verified: true, stakeMax: 100 }],
    ["POST", "payments", { userId: "fay", kind: "chargeback", amount: 900_000, reference: "back" }],
  ] as const;
  for (const [method, path, body] of changes) {
    const { status, text } = await day.admin(method, `/api/admin/${path}`, { ...body, reason });
    expect(status, text).toBeLessThan(300);
  }
  await node.call("PUT", "/api/limits", {
    as: "dee",
    body: { deposit: {}, stake: {}, loss: {}, excludedUntil: day.time(48 * HOUR) },
  });
});
afterAll(() => node.close());

it.each([
  ["", "fay inDebt, eve unverified, dee onBreak, cy limited, bob blocked, ann active"],
  ["state=unverified&order=asc", "bob blocked, dee onBreak, eve unverified, fay inDebt"],
  ["state=active", "ann active"],
  ["betWithinDays=2", "cy limited"],
  ["noBetForDays=2&state=limited", ""],
  ["noBetForDays=2&state=blocked", "bob blocked"],
  ["noBetForDays=3", ""],
])("the customers with ?%s are [%s], and never staff", async (query, expected) => {
  const { items, total } = (await node.get(`/api/admin/customers?${query}`, { as: "sue", role: "support" }))
    .body;
  const rows = (items as { userId: string; state: string }[]).map(
    ({ userId, state }) => `${userId} ${state}`,
  );
  expect([rows.join(", "), total]).toEqual([expected, rows.length]);
});

it.each([
  ["from=2027-02-30", "/from"],
  ["from=2027-03-02&to=2027-03-01", "/to"],
  ["from=9999-01-01", "/from"],
  ["cursor=7", "/cursor"],
])("a report with ?%s is refused", async (query, path) => {
  const answer = await node.get(`/api/admin/reports/betting?${query}`, ADMIN);
  expectProblem(answer, 400, "invalid_request");
  expect(answer.body).toMatchObject({ errors: [{ path }] });
});

function* hundredSteps(progressAt: (step: number) => number) {
  for (let step = 0; step < 100; step++) {
    vi.advanceTimersByTime(2);
    yield progressAt(step);
  }
  return "done";
}

it("a long count answers with its progress, but work that cannot be resumed is finished", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  expect(await count(hundredSteps((step) => step / 100))).toEqual({ progress: 0.29 });
  expect(await count(hundredSteps(() => 1))).toEqual({ progress: 1, answer: "done" });
});
