// @module-tag feature
// The routes of docs/guides/live-matches.md, with the leader's own prices.
import { hash } from "node:crypto";
import { afterAll, beforeAll, expect, it } from "vitest";
import { FixtureDetailAnswer, ImportAnswer } from "../../src/features/fixtures/schemas.ts";
import { WithdrawalPreviewAnswer } from "../../src/features/games/schemas.ts";
import { performDuties } from "../../src/features/duties/leader-duties.ts";
import { MatchDay, RESULT } from "../support/match-day.ts";
import { conforms, expectProblem, startMemoryNode, type TestNode } from "../support/memory-node.ts";

const FROM = [
  { type: "1x2", odds: [1.95, 3.6, 4.1] },
  { type: "total", line: 2.5, odds: [1.9, 1.95] },
];
const NO_FIT = [
  { type: "1x2", odds: [1.01, 1.01, 1000] },
  { type: "total", line: 9.5, odds: [1.01, 900] },
];
const KEY = `qbk_${"k".repeat(43)}`;
const reason = "A test";

let node: TestNode;
let day: MatchDay;

beforeAll(async () => {
  const key = { keyHash: hash("sha256", KEY), userId: "feed", role: "admin", scope: "feed", expiresAt: 9e12 };
  node = await startMemoryNode({ rules: {}, keys: [key] });
  day = new MatchDay(node);
});
afterAll(() => node.close());

function feed(method: string, url: string, body?: unknown) {
  return node.call(method, url, { body, headers: { authorization: `Bearer ${KEY}` } });
}

/** The fixture, once the leader has done what is due after so many milliseconds. */
async function after(ms: number, path: string) {
  node.advance(ms);
  const { machine } = node.node.services;
  const duties = {
    permissions: node.node.services.permissions,
    log: node.log,
    book: () => machine.book,
    logVersion: () => machine.logVersion,
    rules: {},
    bankroll: 0,
  };
  while (await performDuties(duties));
  const { body } = await node.get(path);
  conforms(FixtureDetailAnswer, body);
  return body;
}

it("one row opens twenty markets, and one press a goal prices them again", async () => {
  const { path, result } = await day.open({ inPlay: true, model: { from: FROM }, markets: [] });
  const before = await after(0, path);
  expect(before.model).toEqual({ from: FROM, overroundBp: 600, inPlayOverroundBp: 900, pauseMs: 20_000 });
  expect(before.games.map(({ status, pricedBy }) => `${status} ${pricedBy}`)).toEqual(
    Array.from({ length: 20 }, () => "open model"),
  );
  const live = { phase: "secondHalf", minute: 70, score: [0, 0], halfTime: [0, 0], validMs: 60_000 };
  await feed("PUT", `${path}/live`, live);
  const goal = await feed("PUT", `${path}/live`, { ...live, score: [0, 1] });
  expect(goal.body).toMatchObject({
    live: { ...live, score: [0, 1], at: day.time() },
    goals: [{ side: 2, minute: 70 }],
    main: { status: "suspended", pricesOutOfDate: true },
  });
  expectProblem(await day.admin("POST", `/api/games/${result}/resume`, {}), 409, "prices_out_of_date");
  const { main } = await after(20_000, path);
  expect(main).toMatchObject({ status: "open", pricesValidUntil: day.time(15_000) });
  expect(main?.outcomes[2]?.odds).toBeLessThan(1.6);
  expect((await day.bet("ann", result)).status).toBe(202);
});

it("a live score carries the added time and the time of a goal", async () => {
  const { path } = await day.open({ model: { expectedGoals: [1.7, 1.1] } });
  const live = { phase: "secondHalf", minute: 90, score: [0, 1], halfTime: [0, 0], added: 4 };
  const goal = { side: 2, minute: 89, fellAt: day.time(-12_000) };
  const { body } = await day.admin("PUT", `${path}/live`, { ...live, goalTimes: [goal] });
  expect(body).toMatchObject({
    live: { ...live, endsAt: day.time(4 * 60_000) },
    goals: [{ side: 2, minute: 89 }],
    allGoals: [{ ...goal, reportedAt: day.time() }],
  });
  const unreal = { ...live, goalTimes: [{ side: 2, fellAt: "2027-02-30T10:00:00Z" }] };
  expect((await day.admin("PUT", `${path}/live`, unreal)).text).toContain("/goalTimes/0/fellAt");
});

it("null takes a live score back and ends a model, but a missing body does neither", async () => {
  const { path } = await day.open({ model: { expectedGoals: [1.7, 1.1] } });
  await day.admin("PUT", `${path}/live`, { phase: "playing", score: [1, 0] });
  expectProblem(
    await feed("PUT", `${path}/live`, { phase: "playing", score: [1, 0] }),
    400,
    "invalid_request",
  );
  expectProblem(await feed("PUT", `${path}/live`, null), 403, "forbidden");
  for (const part of ["live", "model"]) {
    expectProblem(await day.admin("PUT", `${path}/${part}`), 400, "invalid_request");
    expect((await node.get(path)).body).toHaveProperty(part);
    expect((await day.admin("PUT", `${path}/${part}`, null)).body).not.toHaveProperty(part);
  }
  expectProblem(await day.admin("PUT", `${path}/control`, null), 400, "invalid_request");
});

it("a key is refused wherever a person has taken the match over", async () => {
  const fixture = day.match({ model: { from: FROM } });
  const { path, result } = await day.open(fixture);
  expectProblem(await feed("PUT", `${path}/control`, { by: "feed" }), 403, "forbidden");
  expect((await day.admin("PUT", `${path}/control`, { by: "hand" })).body).toMatchObject({ control: "hand" });
  const game = `/api/games/${result}`;
  for (const [method, url, body] of [
    ["PUT", `${path}/live`, { phase: "firstHalf", minute: 1, score: [0, 0], validMs: 5000 }],
    ["PUT", `${path}/model`, null],
    ["POST", `${path}/suspend`, {}],
    ["POST", `${path}/resume`, {}],
    ["POST", `${path}/facts`, { facts: { state: "postponed" } }],
    ["PUT", `${game}/prices`, { odds: [2, 3, 4], validMs: 5000 }],
    ["DELETE", `${game}/prices`, undefined],
    ["POST", `${game}/suspend`, {}],
    ["POST", `${game}/resume`, {}],
  ] as const) {
    expectProblem(await feed(method, url, body), 409, "taken_over");
  }
  const refused = { items: [{ result: "refused", code: "taken_over" }] };
  expect((await feed("POST", "/api/fixtures", { fixtures: [fixture] })).body).toMatchObject(refused);
  const prices = [{ gameId: result, odds: [2, 3, 4], validMs: 5000 }];
  expect((await feed("PUT", "/api/prices", { prices })).body).toMatchObject(refused);
});

it("an import warns, refuses a model without a fit, and moves prices when asked", async () => {
  const fixture = day.match({ participants: ["North", "South"], markets: [RESULT] });
  const { path } = await day.open(fixture);
  const moved = { ...fixture, markets: [{ type: "1x2", pricing: { odds: [3.1, 3.6, 4.1] } }] };
  const fixtures = [moved, { ...fixture, ref: "twin" }, day.match({ model: { from: NO_FIT } })];
  const { body } = await day.admin("POST", "/api/fixtures?dryRun=true", { fixtures });
  conforms(ImportAnswer, body);
  expect(body.items).toMatchObject([
    { result: "same", warnings: ["prices_stay"] },
    { result: "created", warnings: ["duplicate"], duplicateOf: fixture.ref },
    { result: "refused", code: "no_fit" },
  ]);
  const updated = await day.admin("POST", "/api/fixtures?prices=update", { fixtures: [moved] });
  expect(updated.body).toMatchObject({ items: [{ result: "changed", warnings: ["arbitrage"] }] });
  expectProblem(await day.admin("PUT", `${path}/model`, { from: NO_FIT }), 422, "no_fit");
  const renamed = await day.admin("PATCH", path, { participants: ["North FC", "South"], reason });
  expect(renamed.body).toMatchObject({ main: { outcomes: [{ label: "North FC", odds: 3.1 }, {}, {}] } });
});

it("the dry run of a withdrawal names the bets, their sum and the deduction", async () => {
  const markets = [{ type: "outright", pricing: { odds: [4, 3, 3, 9] } }];
  const race = {
    name: "Derby",
    participants: ["A", "B", "C", "D"],
    sport: "racing",
    numbers: [1, 2, 4, 7],
    markets,
  };
  const { path, result } = await day.open(race);
  const { bet } = (await day.bet("bob", result)).body as { bet: { id: number } };
  const digest = node.digest();
  const asked = { reason, deduction: "rule4" };
  const { body } = await day.admin("POST", `${path}/withdraw?dryRun=true`, { participant: 1, ...asked });
  conforms(WithdrawalPreviewAnswer, body);
  expect(body).toMatchObject({ voided: 1, refunded: 1000, deduction: 25, betIds: [bet.id] });
  const ofGame = await day.admin("POST", `/api/games/${result}/withdraw?dryRun=true`, {
    outcome: "opt1",
    ...asked,
  });
  expect([ofGame.body, node.digest()]).toEqual([body, digest]);
  await day.admin("POST", `${path}/withdraw`, { participant: 1, ...asked });
  expect((await node.get("/api/fixtures?sport=racing")).body).toMatchObject({
    items: [{ numbers: race.numbers, withdrawn: [{ participant: 1, deduction: 25 }] }],
  });
});
