import { expect, test } from "vitest";
import { conflictsOf, decidedGameOf, decidesOnly, subjectsOf } from "../../src/trading/requests.ts";

const post = (path: string, body: Record<string, unknown> = {}, state = "open") => ({
  id: 1,
  state,
  method: "POST",
  path,
  body,
});
const facts = (...score: number[]) => ({ state: "final", score });
const result = (id: number, ...score: number[]) =>
  post(`/api/fixtures/${id}/facts`, { facts: facts(...score) });
const list = post("/api/facts", { results: [7, 8].map((fixtureId) => ({ fixtureId, facts: facts(2, 1) })) });
const rules = (body: Record<string, unknown>) => ({ ...post("/api/admin/rules", body), method: "PUT" });

test("a list of results shows in the row of each match, and one match's result never replaces it", () => {
  expect(subjectsOf(list)).toEqual(["fixtures/7", "fixtures/8"]);
  expect(decidesOnly(list, "fixtures/7")).toBe(false);
  expect(decidesOnly(result(7, 2, 1), "fixtures/7")).toBe(true);
  expect(decidesOnly(post("/api/fixtures/7/void-bets"), "fixtures/7")).toBe(false);
});

test.each([
  [result(7, 2, 1), result(7, 2, 2), true],
  [result(7, 2, 2), list, true],
  [post("/api/games/3/settle", { winner: "opt1" }), post("/api/games/3/void"), true],
  [post("/api/admin/payments/3/confirm"), post("/api/admin/payments/3/fail"), true],
  [rules({ shareBp: 1 }), rules({ shareBp: 2 }), true],
  [rules({ shareBp: 1, reason: "One" }), rules({ timeZone: "UTC", reason: "Two" }), false],
  [post("/api/fixtures/7/facts", { facts: { partial: true, ...facts(2, 1) }, reason: "Again" }), list, false],
  [result(7, 2, 1), result(70, 2, 2), false],
  [result(7, 2, 1), { ...result(7, 2, 2), state: "outdated" }, false],
  [post("/api/admin/users/3/credit", { amount: 1 }), post("/api/admin/users/3/credit", { amount: 2 }), false],
])("pair %# of requests conflicts only if both cannot hold", (one, other, conflicts) => {
  expect(conflictsOf(one, [one, other])).toEqual(conflicts ? [other] : []);
});

test("only a result, its correction or a void decides a game", () => {
  const paths = [
    "games/3/settle",
    "games/3/draw",
    "games/3/void?x=1",
    "games/3/outcomes/opt1/withdraw",
    "bets/3/void",
  ];
  expect(paths.map((path) => decidedGameOf(post(`/api/${path}`)))).toEqual([3, 3, 3, undefined, undefined]);
});
