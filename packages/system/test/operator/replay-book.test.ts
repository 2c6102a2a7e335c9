// @module-tag feature
import { expect, it } from "vitest";
import { type Command, createBook, type Entry, minorUnits } from "@quorumbook/betting-core";
import { replayBook } from "../../src/operator/offline/replay-book.ts";

it("replays a quoted game at the prices of its bets, or under another strategy", () => {
  const book = createBook({ openingBankroll: minorUnits(1e6), rules: {} });
  const bet = { type: "placeBet", gameId: 1, outcome: "opt1", stake: 1000, accept: "exact" };
  for (const command of [
    {
      type: "createGame",
      question: "Rain?",
      category: "real",
      outcomes: ["Yes", "No"],
      pricing: { odds: [30_000, 14_000] },
    },
    { ...bet, odds: 30_000 },
    { type: "setPrices", gameId: 1, odds: [20_000, 18_000] },
    { ...bet, odds: 20_000 },
    { type: "closeGame", gameId: 1 },
    { type: "settleGame", gameId: 1, winner: "opt1" },
  ]) {
    book.apply({ actor: "1", ...command } as Command, { index: book.index + 1, at: 1 } as Entry);
  }
  expect(replayBook(book, {}).replayed).toMatchObject({ bets: { taken: 2 }, houseResult: -3000 });
  expect(replayBook(book, { margin: minorUnits(2000) }).replayed.bets).toEqual({
    taken: 1,
    refused: { stake_above_cap: 1 },
  });
  expect(replayBook(book, { strategy: "ratio/pre" }).replayed.houseResult).toBeCloseTo(-4000, -3);
});
