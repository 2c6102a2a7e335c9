// @module-tag feature
import { previewApproval, QuorumbookClient, readApproval } from "@quorumbook/client";
import { expect, it, onTestFinished } from "vitest";
import type { GuardedAction } from "../../src/contract/route.ts";
import { FactsPreviewAnswer } from "../../src/features/fixtures/schemas.ts";
import { VoidedBetsAnswer } from "../../src/features/positions/schemas.ts";
import { MatchDay, RESULT } from "../support/match-day.ts";
import { conforms, expectProblem, freshKey, startMemoryNode } from "../support/memory-node.ts";

const HOUR = 3_600_000;
const reason = "A test";
const facts = { state: "final", score: [1, 0] };

/** Ann has a double of 1.00 on the home sides of matches 1 and 2, which pays 3.80. */
async function start(secondPerson: readonly GuardedAction[] = []) {
  const node = await startMemoryNode({ rules: {}, secondPerson });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  await day.admin("POST", "/api/admin/multiples/fund", { amount: 1_000_000, reason });
  const open = () => day.open({ participants: [freshKey(), freshKey()], markets: [RESULT] });
  const matches = [await open(), await open()];
  const legs = matches.map(({ result }) => ({ picks: [{ gameId: result, outcome: "opt1" }], odds: 1.95 }));
  const double = () => node.post("/api/multiples", { stake: 100, legs }, { as: "ann", key: freshKey() });
  await double();
  const previewed = async (fixtureId: number) => {
    const { body } = await day.admin("POST", `/api/fixtures/${fixtureId}/facts/preview`, { facts });
    conforms(FactsPreviewAnswer, body);
    return { fixtureId, facts, previewHash: body["previewHash"] };
  };
  return { node, day, double, previewed };
}

it("a trader lists the late positions of a match, and an admin voids just those", async () => {
  const { node, day, double } = await start();
  const from = day.time(-HOUR);
  const trader = { as: "tom", role: "trader" };
  const list = async () => (await node.get(`/api/admin/fixtures/1/positions?from=${from}`, trader)).body;
  const listed = await list();
  conforms(VoidedBetsAnswer, listed);
  expect(listed).toMatchObject({
    voided: 0,
    legs: 1,
    positions: [{ kind: "leg", userId: "ann", multipleId: 1, stake: 100, odds: 1.95 }],
  });
  const send = ({ previewHash }: Record<string, unknown>, query = "") =>
    day.admin("POST", `/api/fixtures/1/void-bets${query}`, { from, reason, previewHash });
  expect((await send(listed, "?dryRun=true")).body).toEqual(listed);
  expectProblem(await node.post("/api/fixtures/1/void-bets", { from, reason }, trader), 403, "forbidden");
  await double();
  expectProblem(await send(listed), 409, "preview_stale");
  expect((await send(await list())).body).toEqual({ voided: 0, refunded: 0, legs: 2 });
  expect((await node.get("/api/multiples/1", { as: "ann" })).body).toMatchObject({
    status: "open",
    legs: [{ picks: [{ grade: "void" }] }, {}],
  });
  expectProblem(
    await day.admin("POST", "/api/fixtures/9/void-bets", { from, reason }),
    404,
    "fixture_not_found",
  );
});

it("the exposures of a game, a fixture and the fund count the double", async () => {
  const { day } = await start();
  const read = async (path: string) => (await day.admin("GET", `/api/admin/${path}`)).body;
  expect(await read("games/1/exposure")).toMatchObject({
    legs: 1,
    outcomes: [{ result: 0, multiples: -280 }, { multiples: 100 }, { multiples: 100 }],
  });
  const exposure = {
    worst: { score: [1, 0], result: -280 },
    legs: { open: 1, staked: 100 },
    singles: { worst: 0 },
  };
  expect(await read("fixtures")).toMatchObject({ items: [{ exposure }, { exposure }] });
  expect(await read("multiples/exposure")).toMatchObject({ staked: 100, worst: -280, ifScoresStay: 0 });
});

it("results that were previewed together are recorded together, and their repeat finds them", async () => {
  const { node, day, previewed } = await start();
  await day.pass(2 * HOUR);
  const results = [await previewed(1), await previewed(2)];
  expect((await day.admin("POST", "/api/facts/preview", { results })).body).toEqual({
    multiples: { changed: 1, open: 0, paid: 380, takenBack: 0, bookResult: -280 },
  });
  const sent = { as: "admin", role: "admin", key: freshKey() };
  for (let count = 0; count < 2; count++) {
    expect((await node.post("/api/facts", { results }, sent)).body).toMatchObject({
      items: [{ fixture: { state: "final" } }, { fixture: { state: "final" } }],
    });
  }
});

it("a result whose preview is older than another leg's result is recorded", async () => {
  const { day, previewed } = await start();
  await day.pass(2 * HOUR);
  const result = await previewed(2);
  await day.admin("POST", "/api/fixtures/1/facts", { facts });
  expect((await day.admin("POST", "/api/facts", { results: [result] })).body).toMatchObject({
    items: [{ fixture: { state: "final" } }],
  });
});

it("the second admin sees what a list of results pays to a double on two of them", async () => {
  const { node, day, previewed } = await start(["settle"]);
  await day.pass(2 * HOUR);
  const asked = await day.admin("POST", "/api/facts", { results: [await previewed(1), await previewed(2)] });
  const url = `http://127.0.0.1:${await node.port()}`;
  const { commands } = new QuorumbookClient({ url, key: await node.token("bob", "admin") });
  expect(await previewApproval(commands, readApproval(String(asked.body["approval"]))!)).toMatchObject({
    value: { paid: 0, isBinding: true, multiples: { changed: 1, paid: 380 } },
  });
});
