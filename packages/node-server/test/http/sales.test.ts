// @module-tag feature
// Sales with two admins: their common bound, and the routes that undo them.

import { expect, it, onTestFinished } from "vitest";
import { MatchDay } from "../support/match-day.ts";
import { expectProblem, freshKey, startMemoryNode } from "../support/memory-node.ts";
import { withoutChecks } from "../support/without-checks.ts";

const reason = "A test";

/** Ann has a single and two doubles at long odds, which one admin has then made short. */
async function openBook() {
  const node = await startMemoryNode({
    rules: {},
    bankroll: 100_000_000,
    secondPerson: ["void", "bankroll"],
  });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const ann = (url: string, body: object) => node.post(url, body, { as: "ann", key: freshKey() });
  const together = async (url: string, body: object) => {
    const first = await day.admin("POST", url, body);
    expectProblem(first, 403, "second_person_required");
    const headers = { "book-approval": String(first.body["approval"]) };
    return await node.post(url, body, { as: "second", role: "admin", headers });
  };
  await together("/api/admin/multiples/fund", { amount: 1_000_000, reason });
  const markets = [{ type: "bothScore", pricing: { odds: [20, 1.01] } }];
  const open = async () => (await day.open({ participants: [freshKey(), freshKey()], markets })).result;
  const games = [await open(), await open()];
  const legs = games.map((gameId) => ({ picks: [{ gameId, outcome: "opt1" }], odds: 20 }));
  await ann("/api/bets", { gameId: games[0], outcome: "opt1", stake: 5_000, odds: 20 });
  for (let count = 0; count < 2; count++) await ann("/api/multiples", { stake: 400, legs });
  await day.admin("PUT", "/api/prices", { prices: games.map((gameId) => ({ gameId, odds: [1.01, 50] })) });
  const sell = (path: string) => ann(`/api/${path}/cash-out`, { price: 1, accept: "any" });
  return { node, together, sell };
}

it("one admin's prices pay the default limit at most, by singles and multiples together", async () => {
  const { node, together, sell } = await openBook();
  expect((await sell("multiples/1")).status).toBe(200);
  for (const path of ["multiples/2", "bets/1"]) {
    expectProblem(await node.get(`/api/${path}/cash-out`, { as: "ann" }), 422, "no_cash_out");
    expectProblem(await sell(path), 422, "no_cash_out");
  }
  expect((await together("/api/admin/multiples/1/void-sale", { reason })).body).toMatchObject({
    multiple: { status: "open", userId: "ann" },
  });
  expect((await sell("bets/1")).status).toBe(200);
  expectProblem(await sell("multiples/2"), 422, "no_cash_out");
});

it("two admins void a sale, and hear so if there is none", async () => {
  withoutChecks();
  const { together, sell } = await openBook();
  await sell("bets/1");
  expect(
    (await together("/api/admin/bets/1/void-sale", { reason, publicReason: "Sorry" })).body,
  ).toMatchObject({
    status: "open",
    corrections: [{ reason: "Sorry" }],
  });
  for (const [path, name] of [
    ["bets/1", "Bet 1"],
    ["multiples/2", "Accumulator 2"],
  ]) {
    const answer = await together(`/api/admin/${path}/void-sale`, { reason: "Again" });
    expectProblem(answer, 422, "no_cash_out");
    expect(answer.body["detail"]).toBe(`${name} is not cashed out, so it has no cash-out to void.`);
  }
  expectProblem(await together("/api/admin/bets/9/void-sale", { reason }), 404, "bet_not_found");
});
