import type { Limits } from "@quorumbook/client";
import { expect, test } from "vitest";
import { stakeLimit } from "../../src/betting/stake-limit.ts";

test.each<[Partial<Limits>, number, number, string]>([
  [{}, 1, 500, "price"],
  [{ terms: { shareBp: 2_500 } }, 1, 250, "terms"],
  [{ terms: { shareBp: 10_000 } }, 1, 800, "balance"],
  [{ terms: { stakeMax: 0 } }, 1, 0, "terms"],
  [{ remaining: { amount: 600, limit: "loss", window: "week" } }, 2, 300, "loss week"],
  [{}, 3, 266, "balance"],
])("with %j and %i bets, the largest stake is %i, set by %s", (own, lines, most, setBy) => {
  const limits = { deposit: {}, stake: {}, loss: {}, ...own };
  expect(stakeLimit(1_001, { balance: 800, limits, shareBp: 5_000 }, lines)).toEqual({ most, setBy });
});
