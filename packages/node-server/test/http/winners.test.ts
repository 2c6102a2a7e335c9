// @module-tag feature
// The routes about winners. Ann takes City at 2.00, and the odds close at 1.80, as in docs/guides/risk.md.
import { expect, it, onTestFinished } from "vitest";
import { oneAtATime } from "../../src/http/one-at-a-time.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, startMemoryNode } from "../support/memory-node.ts";

const reason = "Beats the closing price";
const TRADER = { as: "tom", role: "trader" };

async function open(rules: object = { risk: {} }) {
  const welcome = { amount: 1_000_000, stakeFirst: false };
  const node = await startMemoryNode({ rules: { ...rules, welcome } as never });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const startsAt = new Date(node.log.now() + HOUR).toISOString();
  const markets = [{ type: "1x2", pricing: { odds: [2, 3.5, 4] } }];
  const fixture = {
    ref: "derby",
    competition: "League",
    participants: ["City", "United"],
    startsAt,
    markets,
  };
  await day.admin("POST", "/api/fixtures", { fixtures: [fixture] });
  await node.post(
    "/api/bets",
    { gameId: 1, outcome: "opt1", stake: 10_000, odds: 2, accept: "any" },
    { as: "ann" },
  );
  await day.admin("PUT", "/api/games/1/prices", { odds: [1.8, 3.7, 4.6] });
  node.advance(HOUR);
  const tighten = (terms: object) =>
    node.call("PUT", "/api/admin/winners/ann/terms", { ...TRADER, body: { reason, ...terms } });
  return { node, day, tighten };
}

it("a trader sees the ranking and a customer's picks, and nothing else about the customer", async () => {
  const { node, day } = await open();
  await day.admin("PUT", "/api/admin/users/ann/terms", { verified: true, reason });
  const sums = { picks: 1, matches: 1, staked: 10_000, profit: 0, edgeBp: 1_111, score: 2.2 };
  const ann = { userId: "ann", linked: [], ...sums, beforeMove: 1, beforeGoal: 0, together: [], terms: {} };
  expect((await node.get("/api/admin/winners", TRADER)).body["items"]).toEqual([ann]);
  expect((await node.get("/api/admin/winners/ann", TRADER)).body).toMatchObject({
    customer: ann,
    picks: [{ kind: "single", id: 1, label: "City", odds: 2, closingOdds: 1.8, beforeMove: true }],
  });
  expectProblem(await node.get("/api/admin/users/ann", TRADER), 403, "forbidden");
  expectProblem(await node.get("/api/admin/winners/nobody", TRADER), 404, "not_found");
  expectProblem(await node.get("/api/admin/winners?days=31", TRADER), 400, "invalid_request");
  node.advance(24 * HOUR);
  expect((await node.get("/api/admin/winners?days=1", TRADER)).body["items"]).toEqual([]);
});

it.each([
  [{}, 403, 0],
  [{ risk: {} }, 200, 3],
])("under the rules %j a trader gets %i, and an admin always an answer", async (rules, status, rights) => {
  const { node, day, tighten } = await open(rules);
  for (const path of ["/api/admin/winners", "/api/admin/winners/ann"])
    expect([(await node.get(path, TRADER)).status, (await day.admin("GET", path)).status]).toEqual([
      status,
      200,
    ]);
  expect((await tighten({ stakeMax: 1 })).status).toBe(status);
  const routes = (await node.get("/api/rights", TRADER)).body["routes"] as string[];
  expect(routes.filter((route) => route.includes("winners"))).toHaveLength(rights);
});

it("a trader can only tighten terms, and the audit log has the reason", async () => {
  const { day, tighten } = await open({ risk: {}, shareBp: 5_000 });
  expectProblem(await tighten({ shareBp: 5_001 }), 403, "forbidden");
  const terms = { stakeMax: 2_000, shareBp: 5_000 };
  expect((await tighten(terms)).body).toEqual({ changed: true });
  // Without a share of her own, Ann would have the whole of `personMax` again.
  for (const looser of [{ ...terms, stakeMax: 2_001 }, { shareBp: 1 }, { stakeMax: 2_000 }, {}])
    expectProblem(await tighten(looser), 403, "forbidden");
  for (const wrong of [{ verified: true }, { reason: " " }])
    expectProblem(await tighten({ ...terms, ...wrong }), 400, "invalid_request");
  const rows = (await day.admin("GET", "/api/admin/audit")).body["items"] as { actor: string }[];
  expect(rows.filter(({ actor }) => actor === "tom")).toMatchObject([
    { actor: "tom", userId: "ann", reason, after: terms },
  ]);
});

it("a node runs one survey at a time, refuses a ninth, and continues after a failure", async () => {
  const inTurn = oneAtATime("requests about winners");
  const first = Promise.withResolvers<number>();
  let begun = 0;
  const count = () => Promise.resolve(++begun);
  const reads = [inTurn(() => first.promise), ...Array.from({ length: 7 }, () => inTurn(count))];
  await expect(inTurn(count)).rejects.toThrow("Try again");
  expect(begun).toBe(0);
  first.reject(new Error("A file is missing"));
  await Promise.allSettled(reads);
  expect(await inTurn(count)).toBe(8);
});
