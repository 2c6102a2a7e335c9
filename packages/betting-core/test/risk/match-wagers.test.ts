// @module-tag feature
import { expect, test } from "vitest";
import { EVERYBODY, MatchWagers } from "../../src/features/risk/match-wagers.ts";

test("each account keeps its own sums while the tables of a match grow", () => {
  const wagers = new MatchWagers();
  const accounts = Array.from({ length: 5_000 }, (_, at) => 1 + 7 * at);
  for (const game of [1, 2, 1])
    for (const account of accounts)
      wagers.count(account, { game, position: 0, win: account, stake: 1, cost: 2, gain: 0 }, 1);
  const sumsOf = (account: number): string =>
    [...Object.values(wagers.atMost([account])), ...wagers.of(account).map(({ win }) => win)].join();
  expect(accounts.map(sumsOf)).toEqual(
    accounts.map((account) => [3 * account, 6, account, 2 * account].join()),
  );
  expect([sumsOf(0), sumsOf(2)]).toEqual(["0,0", "0,0"]);
  expect(wagers.of(EVERYBODY).map(({ stake }) => stake)).toEqual([5_000, 10_000]);
});
