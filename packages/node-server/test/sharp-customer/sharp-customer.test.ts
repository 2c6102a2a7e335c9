// @module-tag long
// A customer who knows the book's own chances, and nothing else, must lose on average, whatever they do.

import { minorUnits } from "@quorumbook/betting-core";
import { budget, PATIENCE_MS } from "@quorumbook/test-support/budget";
import { expect, it, onTestFinished } from "vitest";
import type { Route } from "../../src/contract/route.ts";
import { ROUTE_LIST } from "../../src/features/route-list.ts";
import { leastValueOf } from "../support/least-value.ts";
import { freshKey, startMemoryNode } from "../support/memory-node.ts";
import { MOVES } from "./moves.ts";
import { AT_VERSION_3, SCENARIOS } from "./scenarios.ts";
import { search } from "./search.ts";

const SIZE = { goalsMax: budget(2, 4, 2), marketsMax: budget(20, 20, 3) };

/** The routes by which a customer changes the book. */
const CUSTOMER_WRITES = ROUTE_LIST.flatMap((routes) => Object.entries<Route>(routes)).filter(
  ([, route]) => "key" in route && (route.access === "user" || route.access === "anyone"),
);

it.each(SCENARIOS)("no policy gains on average in $name", { timeout: PATIENCE_MS }, (scenario) => {
  for (let seed = 1; seed <= budget(2, 40, 1); seed++) {
    const { policies, tried } = search(scenario, { seed, ...SIZE });
    expect(policies.filter(({ gain }) => gain > 0).slice(0, 3), `seed ${seed}`).toEqual([]);
    // A search in which the book takes or buys back little would show nothing.
    expect([...tried].toSorted()).toEqual(Object.keys(MOVES).toSorted());
    const met = new Set(policies.map(({ kind, isInPlay }) => `${kind}${isInPlay ? " in play" : ""}`));
    expect([...met].toSorted()).toEqual([
      "builder",
      "multiple",
      "multiple in play",
      "single",
      "single in play",
    ]);
  }
});

it("at version 3, which takes the chance of a push for a constant, the customer gains by selling where stakes can go back", () => {
  const { policies } = search(AT_VERSION_3, { seed: 1, version: 3, ...SIZE });
  expect(policies[0]!.gain).toBeGreaterThan(0.05);
  expect(policies[0]!.what).toMatch(/draw no bet|handicap/i);
  expect(policies.filter(({ gainIfHeld }) => gainIfHeld > 0)).toEqual([]);
});

it("each route by which a customer stakes is a move of the search", () => {
  const staking = CUSTOMER_WRITES.filter(
    ([, route]) =>
      ("secondPerson" in route && route.secondPerson === "noStaff") ||
      ("scopes" in route && route.scopes.includes("bets")),
  );
  const withoutStake = [
    "POST /api/fixtures/:id/pick",
    "POST /api/fixtures/:id/joker",
    "POST /api/requests/:key/give-up",
  ];
  expect(staking.map(([name]) => name).toSorted()).toEqual(
    [...Object.keys(MOVES), ...withoutStake].toSorted(),
  );
});

it("no other route of a customer gives them more than they have paid in", async () => {
  const node = await startMemoryNode({ rules: { welcome: { amount: minorUnits(0), stakeFirst: true } } });
  onTestFinished(() => node.close());
  const { book } = node.node.services.machine;
  await node.openGame();
  await node.post("/api/deposits", { amount: 1_000 }, { as: "sharp", key: freshKey() });
  const refused: Record<string, unknown> = {};
  for (const [name, { body }] of CUSTOMER_WRITES.filter(([each]) => !(each in MOVES))) {
    const [method, path] = name.replaceAll(/:\w+/g, "1").split(" ") as [string, string];
    const answer = await node.call(method, path, {
      as: "sharp",
      key: freshKey(),
      body: body && leastValueOf(body),
    });
    if (answer.status >= 300) refused[name] = answer.body["code"];
    const { balances, held = 0, deposits, withdrawals } = book.totals();
    expect(balances + held, name).toBe(deposits - withdrawals);
  }
  // The default settings offer none of these. A new route must take the request, or be listed here.
  expect(refused).toEqual({
    "POST /api/allowance": "not_found",
    "POST /api/room/refill": "not_found",
    "POST /api/requests/:key/give-up": "invalid_request",
    "POST /api/games/:id/reveal": "unknown_seed",
    "POST /api/fixtures/:id/joker": "fixture_not_found",
    "POST /api/fixtures/:id/pick": "fixture_not_found",
    "POST /api/payments/:id/cancel": "payment_not_found",
    "PUT /api/fixtures/:id/proposal": "not_play_money",
  });
});
