// @module-tag feature
// A club whose source is late.
import { FIRST_CASHIER } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, startMemoryNode } from "../support/memory-node.ts";

it("members propose an overdue result, the organiser is told, and only recorded facts settle it", async () => {
  const node = await startMemoryNode({ rules: { payments: "none", table: true } });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const match = await day.open({ feed: { name: "source" } });
  const later = await day.open({ participants: ["A", "B"], startsAt: day.time(2 * HOUR) });
  const facts = { state: "final", score: [2, 1] };
  const propose = (more = {}) =>
    node.call("PUT", `${match.path}/proposal`, { as: "ann", body: { facts: { ...facts, ...more } } });
  const listed = async () => (await node.get("/api/overdue-results", { as: "bob" })).body["items"];
  expectProblem(await propose(), 409, "result_not_overdue");
  await day.pass(4 * HOUR);
  expectProblem(await propose({ partial: true }), 400, "invalid_request");
  expect((await propose()).body).toEqual({ changed: true });
  expect(await listed()).toMatchObject([
    { fixture: { id: match.fixtureId, state: "scheduled" }, proposals: [{ facts, userIds: ["ann"] }] },
    { fixture: { id: later.fixtureId }, proposals: [] },
  ]);
  expect((await day.admin("GET", "/api/admin/bulletin")).body).toMatchObject({
    overdue: [],
    proposed: [{ fixtureId: match.fixtureId }],
  });
  await day.admin("POST", `${match.path}/facts`, { facts });
  expect(await listed()).toHaveLength(1);
  await day.admin("PUT", "/api/admin/rules", { ...FIRST_CASHIER, reason: "A test" });
  expect(await listed()).toEqual([]);
  expectProblem(await propose(), 409, "not_play_money");
});
