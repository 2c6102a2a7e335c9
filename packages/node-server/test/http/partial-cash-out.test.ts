// @module-tag feature
import { afterAll, beforeAll, expect, test } from "vitest";
import { PlacedAnswer } from "../../src/features/bets/schemas.ts";
import { MultipleBookedAnswer } from "../../src/features/multiples/schemas.ts";
import { MatchDay } from "../support/match-day.ts";
import { conforms, expectProblem, freshKey, startMemoryNode, type TestNode } from "../support/memory-node.ts";

let node: TestNode;
let day: MatchDay;

beforeAll(async () => {
  node = await startMemoryNode({ rules: {} });
  day = new MatchDay(node);
  await day.admin("POST", "/api/admin/multiples/fund", { amount: 1_000_000, reason: "A test" });
});
afterAll(() => node.close());

const get = (path: string) => node.get(path, { as: "ann" });
const post = (path: string, body: object) => node.post(path, body, { as: "ann", key: freshKey() });

async function openPick() {
  const markets = [{ type: "total", line: 2.5, pricing: { odds: [1.9, 1.9] } }];
  const { result } = await day.open({ participants: [freshKey(), freshKey()], markets });
  return { gameId: result, outcome: "opt1" };
}

test("a customer asks for the price of a part of a bet, and sells that part", async () => {
  const placed = await post("/api/bets", { ...(await openPick()), stake: 1_000, odds: 1.9 });
  const path = `/api/bets/${(placed.body as PlacedAnswer).bet.id}`;
  expect((await get(`${path}/cash-out?stake=400`)).body).toMatchObject({ price: 364, inParts: true });
  const sold = await post(`${path}/cash-out`, { price: 364, stake: 400 });
  conforms(PlacedAnswer, sold.body);
  const { bet } = sold.body;
  expect(bet).toMatchObject({
    status: "open",
    stakeLeft: 600,
    potentialPayoutLeft: 1_140,
    cashOuts: [{ stake: 400, price: 364 }],
  });
  expect((await get(path)).body).toMatchObject(bet);

  const tooMuch = await post(`${path}/cash-out`, { price: 1, accept: "any", stake: 601 });
  expectProblem(tooMuch, 422, "part_not_offered");
  expect(tooMuch.body).toMatchObject({ stakeLeft: 600 });
  for (const stake of ["0", "1.5", "half"])
    expectProblem(await get(`${path}/cash-out?stake=${stake}`), 400, "invalid_request");
  expect((await post(`${path}/cash-out`, { price: 547 })).body).toMatchObject({
    bet: { status: "cashedOut", payout: 911 },
  });
});

test("a customer sells a part of a multiple", async () => {
  const legs = [await openPick(), await openPick()].map((pick) => ({ picks: [pick], odds: 1.9 }));
  await post("/api/multiples", { stake: 1_000, legs });
  const path = "/api/multiples/1/cash-out";
  expect((await get(`${path}?stake=500`)).body).toEqual({ price: 433, inParts: true });
  const sold = await post(path, { price: 433, stake: 500 });
  conforms(MultipleBookedAnswer, sold.body);
  expect(sold.body).toMatchObject({
    multiple: { status: "open", stakeLeft: 500, potentialPayoutLeft: 1_805, cashOuts: [{ price: 433 }] },
  });
  expectProblem(await get(`${path}?stake=501`), 422, "part_not_offered");
});
