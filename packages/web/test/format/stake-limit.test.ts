import type { Limits } from "@quorumbook/client";
import { expect, test } from "vitest";
import { stakeLimit } from "../../src/format/stake-limit.ts";

test.each<[Partial<Limits>, number, number, string]>([
  [{}, 0, 500, "price"],
  [{ terms: { shareBp: 2_500 } }, 0, 250, "terms"],
  [{ terms: { shareBp: 10_000 } }, 0, 800, "balance"],
  [{ terms: { stakeMax: 0 } }, 0, 0, "terms"],
  [{ remaining: { amount: 600, limit: "loss", window: "week" } }, 200, 400, "loss week"],
  [{}, 900, 0, "balance"],
])("with %j and %i on other picks, the largest stake is %i, set by %s", (own, reserved, most, setBy) => {
  const limits = { deposit: {}, stake: {}, loss: {}, ...own };
  expect(stakeLimit(1_001, { balance: 800, limits, shareBp: 5_000 }, reserved)).toEqual({ most, setBy });
});
