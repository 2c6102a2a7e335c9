// @module-tag feature
// The idempotency keys of PUT /api/prices and POST /api/fixtures.
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { HOUR } from "../support/match-day.ts";
import { expectProblem, freshKey, startMemoryNode } from "../support/memory-node.ts";
import { reason, Scene, type Write } from "./scene.ts";

let s: Scene;
beforeAll(async () => void (s = new Scene(await startMemoryNode())));
afterAll(() => s.node.close());

const prices = (gameId: number, price: number, more = {}): Write => [
  "PUT /api/prices",
  { prices: [{ gameId, odds: [price, 1.05], ...more }] },
];
const oddsOf = async (id: number) => (await s.must(`GET /api/games/${id}`)).outcomes[0].odds;

it("another list under a used key succeeds, and an identical one changes nothing for an hour", async () => {
  const [{ id }, key] = [await s.game(), freshKey()];
  await s.send(prices(id, 9), key);
  await s.send(prices(id, 1.5), key);
  await s.pass(HOUR - 1);
  expect((await s.send(prices(id, 9), key)).body).toEqual({ items: [{ gameId: id, result: "changed" }] });
  expect(await oddsOf(id)).toBe(1.5);
  await s.pass(1);
  await s.send(prices(id, 9), key);
  expect(await oddsOf(id)).toBe(9);
});

it("the book stores no key for a list without one, nor for an item with ifPriceVersion", async () => {
  const { id, path } = await s.game();
  const submit = vi.spyOn(s.node.log, "submit");
  for (const price of [9, 1.5, 9])
    await s.node.call("PUT", "/api/prices", { as: "admin", body: prices(id, price)[1] });
  await s.node.call("POST", "/api/fixtures", { as: "admin", body: { fixtures: [s.match()] } });
  expect(await oddsOf(id)).toBe(9);
  const [versioned, key] = [
    prices(id, 5, { ifPriceVersion: (await s.must(`GET ${path}`)).priceVersion }),
    freshKey(),
  ];
  await s.send(versioned, key);
  expect((await s.send(versioned, key)).body).toMatchObject({ items: [{ code: "prices_changed" }] });
  expect(submit.mock.calls.map(([{ key }]) => key)).toEqual(Array.from({ length: 6 }));
  submit.mockRestore();
});

it("a feed's keys displace no bettor's", async () => {
  const [{ id }, key] = [await s.game(), freshKey()];
  const bet: Write = ["POST /api/bets", { gameId: id, outcome: "opt1", stake: 100, odds: 5 }, "ann"];
  expectProblem(await s.send(bet, key), 409, "odds_changed");
  const many = { prices: Array.from({ length: 100 }, () => ({ gameId: id, odds: [5, 1.05] })) };
  for (let sent = 0; sent < 50; sent++) await s.must("PUT /api/prices", many);
  expectProblem(await s.send(bet, key), 409, "odds_changed");
});

it("the retry of an import with a model says again what it created, also as CSV, and a dry run uses no key up", async () => {
  const key = freshKey();
  const body = { fixtures: [s.match({ markets: undefined, model: { expectedGoals: [1.5, 1.2] } })] };
  const csv = `ref,competition,home,away,startsAt,type,odds\ncsv-1,League,East,West,${s.time(HOUR)},1x2,1.95 3.6 4.1\n`;
  await s.send(["POST /api/fixtures?dryRun=true", body], key);
  for (const [list, type] of [
    [body, "application/json"],
    [csv, "text/csv"],
  ] as const) {
    const send = () => s.send(["POST /api/fixtures", list], key, { headers: { "content-type": type } });
    const first = await send();
    expect(first.body).toMatchObject({ items: [{ result: "created" }] });
    expect((await send()).body).toMatchObject({ items: [{ result: "created" }] });
  }
});

it("a retry undoes nothing although a guard was turned on since the first attempt", async () => {
  const [match, key] = [s.match(), freshKey()];
  const at = (hours: number): Write => [
    "POST /api/fixtures",
    { fixtures: [{ ...match, startsAt: s.time(hours * HOUR) }] },
  ];
  await s.send(at(26), key);
  await s.must(...at(2));
  await s.must("PUT /api/admin/guards", { secondPerson: ["bankroll"], reason });
  expect((await s.send(at(26), key)).body).toMatchObject({ items: [{ result: "same" }] });
  expect(s.book.fixture(match.ref)?.startsAt).toBe(Date.parse(s.time(2 * HOUR)));
});
