import { expect, test } from "vitest";
import { hasLockedGift } from "../../src/betting/has-locked-gift.ts";

test.each([
  [950, 100, true],
  [950, 0, false],
  [1_000, 100, false],
])("with %i free and a gift of %i, the page names the gift: %s", (withdrawable, gift, isNamed) => {
  const money = { userId: "1", balance: 1_500, openStake: 0, seq: 1, pending: { amount: 500, parts: [] } };
  expect(hasLockedGift({ ...money, withdrawable }, gift)).toBe(isNamed);
});
