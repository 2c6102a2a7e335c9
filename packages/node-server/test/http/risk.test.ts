// @module-tag feature
// The rule `risk` over REST. The match is the worked Saturday of docs/guides/risk.md.
import { expect, it, onTestFinished } from "vitest";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, startMemoryNode } from "../support/memory-node.ts";

const reason = "A test";
const [HOME, AWAY, HANDICAP] = [
  { gameId: 1, outcome: "opt1" },
  { gameId: 1, outcome: "opt3" },
  { gameId: 2, outcome: "opt1" },
];

async function open() {
  const welcome = { amount: 1_000_000, stakeFirst: false };
  const node = await startMemoryNode({ rules: { risk: {}, welcome } as never });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const markets = [
    { type: "1x2", pricing: { odds: [2, 3.5, 4] } },
    { type: "handicap", line: -0.5, pricing: { odds: [2, 1.85] } },
  ];
  const startsAt = new Date(node.log.now() + 24 * HOUR).toISOString();
  const fixture = {
    ref: "derby",
    competition: "League",
    participants: ["City", "United"],
    startsAt,
    markets,
  };
  await day.admin("POST", "/api/fixtures", { fixtures: [fixture] });
  return {
    node,
    day,
    caps: async (as: string, ...picks: object[]): Promise<number[]> => {
      const { body } = await node.post("/api/caps", { picks }, { as });
      return (body["picks"] as { cap: number }[]).map(({ cap }) => cap);
    },
    bet: (as: string, pick: object, stake: number) =>
      node.post("/api/bets", { ...pick, stake, odds: 2, accept: "any" }, { as }),
    risk: async () =>
      ((await day.admin("GET", "/api/admin/fixtures")).body["items"] as { exposure: { risk?: object } }[])[0]
        ?.exposure.risk,
  };
}

it("the guide's Saturday goes as it says", async () => {
  const { node, day, caps, bet, risk } = await open();
  expect(await caps("ann", HOME)).toEqual([16_667]);
  for (const as of ["ann", "bob", "cyd"]) await bet(as, HOME, (await caps(as, HOME))[0]!);
  expect(await caps("ann", HANDICAP)).toEqual([0]);
  expect(await caps("dan", HOME)).toEqual([7_000]);
  expect((await bet("dan", HOME, 5_000)).status).toBe(201);
  expect(await risk()).toEqual({ counted: 55_000, limit: 600_000, limitNow: 50_000 });

  node.advance(23 * HOUR);
  await day.admin("PUT", "/api/games/1/prices", { odds: [1.8, 3.7, 4.6] });
  await day.admin("PUT", "/api/games/2/prices", { odds: [1.8, 2.05] });
  expect((await bet("eve", HOME, 150_000)).status).toBe(201);
  const refused = await bet("eve", HANDICAP, 150_000);
  expectProblem(refused, 422, "stake_above_cap");
  expect(refused.body["cap"]).toBe(100_001);
  expect(await risk()).toEqual({ counted: 175_000, limit: 600_000, limitNow: 600_000 });
});

it("support sees the caps that the customer does, and a wrong pick is named", async () => {
  const { node, day, caps, bet } = await open();
  await bet("ann", HOME, 10_000);
  await day.admin("PUT", "/api/admin/users/ann/terms", { stakeMax: 12_000, reason });
  const seen = await node.post(
    "/api/admin/users/ann/caps",
    { picks: [AWAY] },
    { as: "sue", role: "support" },
  );
  expect([seen.body, await caps("ann", AWAY)]).toEqual([{ picks: [{ ...AWAY, cap: 2_000 }] }, [2_000]]);
  const ask = (pick: object) => node.post("/api/caps", { picks: [HOME, pick] }, { as: "ann" });
  expectProblem(await ask({ ...HOME, gameId: 9 }), 404, "game_not_found");
  expectProblem(await ask({ ...HOME, outcome: "opt4" }), 422, "unknown_outcome");
});

it("an admin replaces the limits as a whole, and ends the rule with null", async () => {
  const { day, caps, risk } = await open();
  const set = (limits: object | null) => day.admin("PUT", "/api/admin/rules", { risk: limits, reason });
  const defaults = { matchMax: 600_000, personMax: 200_000, dayMax: 2_000_000, smallStake: 7_000 };
  await set({ matchMax: 1 });
  expect((await set({ smallStake: 0 })).body["risk"]).toEqual({ ...defaults, smallStake: 0 });
  expectProblem(await set({ dayMax: 0 }), 400, "invalid_request");
  expect((await set(null)).body).not.toHaveProperty("risk");
  expect([await caps("ann", HOME), await risk()]).toEqual([[200_000], undefined]);
});

it("anybody can read which outcomes a full match takes no stake on", async () => {
  const { node, day, bet } = await open();
  await day.admin("PUT", "/api/admin/rules", { risk: { matchMax: 5_000 }, reason });
  await bet("ann", HOME, 5_000);
  expect((await node.get("/api/full-outcomes")).body).toEqual({ items: [HOME, HANDICAP] });
});

it("staff see what was refused, by reason", async () => {
  const { node, day, bet } = await open();
  for (const stake of [100, 90_000, 90_000]) await bet("ann", HOME, stake);
  await node.post("/api/bets", { ...AWAY, stake: 100, odds: 9, accept: "exact" }, { as: "ann" });
  expect((await day.admin("GET", "/api/admin/reports/refusals?days=1")).body).toMatchObject({
    requests: { single: 4, multiple: 0, cashOut: 0 },
    items: [
      { kind: "single", code: "stake_above_cap", hasWaited: false, count: 2 },
      { kind: "single", code: "odds_changed", hasWaited: false, count: 1 },
    ],
  });
});
