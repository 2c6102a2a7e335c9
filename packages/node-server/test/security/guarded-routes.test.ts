// @module-tag feature
// The list is written out here, so that a route cannot lose its guard unnoticed.
import { expect, it, onTestFinished, vi } from "vitest";
import type { GuardedAction } from "../../src/contract/route.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, startMemoryNode } from "../support/memory-node.ts";
import { withoutChecks } from "../support/without-checks.ts";

const ACTIONS: readonly GuardedAction[] = ["settle", "void", "bankroll"];
const reason = "A test";
const LONG_AGO = "2020-01-01T00:00:00Z";

const GUARDED: readonly (readonly [GuardedAction, string, object])[] = [
  ["settle", "/api/games/1/settle", { winner: "opt1" }],
  ["settle", "/api/games/1/resettle", { winner: "opt2", reason }],
  ["settle", "/api/fixtures/1/facts", { facts: { state: "final", score: [1, 0] } }],
  ["void", "/api/games/1/void", { reason }],
  ["void", "/api/games/1/void-bets", { from: LONG_AGO, reason }],
  ["void", "/api/fixtures/1/void-bets", { from: LONG_AGO, reason }],
  ["void", "/api/games/1/withdraw", { outcome: "opt1", reason }],
  ["void", "/api/admin/bets/1/void", { reason }],
  ["void", "/api/admin/archive/forget", { before: LONG_AGO, reason }],
  ["bankroll", "/api/admin/bankroll", { amount: 500, reason }],
  ["bankroll", "/api/admin/users/cy/write-off", { reason }],
];

/** A node with one match that has begun, and one bet on it. */
async function start(secondPerson: readonly GuardedAction[]) {
  withoutChecks();
  const node = await startMemoryNode({ secondPerson });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  await day.bet("cy", (await day.open()).result, "opt1", 100);
  await day.pass(2 * HOUR);
  await node.get("/api/balance", { as: "bob" });
  return node;
}

it.each(ACTIONS)(
  "with two admins for %s, its routes wait for the second, and no others do",
  async (action) => {
    const [node, unguarded] = [await start([action]), await start([])];
    for (const [guard, path, body] of GUARDED) {
      const expected = await unguarded.post(path, body, { as: "admin" });
      const digest = node.digestOfFacts();
      let answer = await node.post(path, body, { as: "admin" });
      if (guard === action) {
        expectProblem(answer, 403, "second_person_required");
        expect(node.digestOfFacts(), path).toBe(digest);
        const headers = { "book-approval": String(answer.body["approval"]) };
        expectProblem(await node.post(path, body, { as: "admin", headers }), 403, "forbidden");
        answer = await node.post(path, body, { as: "bob", role: "admin", headers });
      }
      expect(expected.status, `${path}: ${expected.text}`).not.toBe(400);
      expect([answer.status, answer.body["code"]], path).toEqual([expected.status, expected.body["code"]]);
    }
    const totals = [node, unguarded].map((each) => each.node.services.machine.book.totals().house);
    expect(totals[0]).toBe(totals[1]);
  },
);

it("a risk waits for the second admin only under its own word of the setting, and a read ignores an approval", async () => {
  const node = await start(["settle"]);
  const changed = await new MatchDay(node).admin("PUT", "/api/admin/rules", { verifiedOnly: true, reason });
  const read = await node.get("/api/balance", { as: "bob", headers: { "book-approval": "e30.abc" } });
  expect([changed.status, read.status]).toEqual([200, 200]);
});

it.each([...ACTIONS, "payments" as const])(
  "with two admins for %s, a credit takes both, and is paid once",
  async (action) => {
    const node = await start([action]);
    const [path, body, key] = ["/api/admin/users/cy/credit", { amount: 250, reason }, "complaint-17"];
    const balance = async () => Number((await node.get("/api/balance", { as: "cy" })).body["balance"]);
    const before = await balance();
    const asked = await node.post(path, body, { as: "admin", key });
    expectProblem(asked, 403, "second_person_required");
    const headers = { "book-approval": String(asked.body["approval"]) };
    for (const second of ["bob", "eve"]) {
      const answer = await node.post(path, body, {
        as: second,
        role: "admin",
        headers,
        key: `key-of-${second}`,
      });
      expect([answer.status, await balance()]).toEqual([200, before + 250]);
    }
    const retry = () => node.post(path, body, { as: "admin", key });
    await new MatchDay(node).pass(23 * HOUR);
    expectProblem(await retry(), 409, "already_done");

    await new MatchDay(node).pass(27 * HOUR);
    const late = await retry();
    if (node.node.services.machine.book.archive.segments.length === 0) {
      expectProblem(late, 409, "already_done");
    } else {
      // The guard does not read the archive, but the book does.
      expectProblem(late, 403, "second_person_required");
      const approval = { "book-approval": String(late.body["approval"]) };
      const again = await node.post(path, body, { as: "bob", role: "admin", headers: approval });
      expect(again.status).toBe(200);
    }
    expect(await balance()).toBe(before + 250);
  },
);

it("a dry run needs no second admin", async () => {
  const node = await start(["void"]);
  const dryRun = await node.post(
    "/api/games/1/void-bets?dryRun=true",
    { from: LONG_AGO, reason },
    { as: "admin" },
  );
  expect(dryRun.body).toMatchObject({ betIds: [1] });
});

it("without the setting, a node does not wait to catch up for a risky request", async () => {
  const node = await start([]);
  const barrier = vi.spyOn(node.node.services.gateway, "barrier");
  const changed = await new MatchDay(node).admin("PUT", "/api/games/1/limit", { marginMax: 60_000, reason });
  expect([changed.status, barrier.mock.calls.length]).toEqual([200, 0]);
});
