import type { Answer, Game, NewPrices } from "@quorumbook/client";
import { expect, test } from "vitest";
import { PriceDrafts } from "../../src/stores/price-drafts.ts";

function market(priceVersion: number, prices: NewPrices["odds"]): Game {
  const outcomes = prices.map((odds, at) => ({ key: `opt${at + 1}`, label: "", odds, cap: 0, staked: 0 }));
  return { id: 1, priceVersion, outcomes } as Partial<Game> as Game;
}

function desk() {
  const sent: NewPrices[] = [];
  const game = market(1, [1.9, 1.9]);
  const ok = async (value: Game): Promise<Answer<Game>> => ({ ok: true, index: 1, value });
  const drafts = new PriceDrafts(
    { game: () => ok(game), setPrices: (_, prices) => ok(market(sent.push(prices) + 1, prices.odds)) },
    () => undefined,
  );
  return { drafts, game, sent };
}

test("a price that is entered while the last one is on its way follows it", async () => {
  const { drafts, game, sent } = desk();
  drafts.type(game, "opt1", "1.8");
  const first = drafts.send(game);
  drafts.type(game, "opt2", "2");
  await Promise.all([drafts.send(game), first]);
  expect(sent).toEqual([
    { odds: [1.8, 1.9], ifPriceVersion: 1 },
    { odds: [1.8, 2], ifPriceVersion: 2 },
  ]);
  expect(drafts.of(1)).toBeUndefined();
});

test("a sure win is sent only when the same prices are confirmed", async () => {
  const { drafts, game, sent } = desk();
  for (const text of ["19", "190"]) {
    drafts.type(game, "opt1", text);
    await drafts.send(game);
  }
  expect(sent).toEqual([]);
  await drafts.send(game);
  expect(sent).toMatchObject([{ odds: [190, 1.9] }]);
});

test("an empty cell takes the outcome off the offer, and a typing error does not", async () => {
  const { drafts, game, sent } = desk();
  drafts.type(game, "opt1", "1..8");
  await drafts.send(game);
  expect(drafts.of(1)?.objection).toBe("notOdds");
  drafts.type(game, "opt1", "");
  await drafts.send(game);
  expect(sent).toMatchObject([{ odds: [null, 1.9] }]);
});
