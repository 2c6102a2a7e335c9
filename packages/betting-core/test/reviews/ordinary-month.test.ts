// @module-tag long
import { expect, test } from "vitest";
import { reviewedMonth } from "./reviewed-month.ts";

test("an honest crowd needs a review for at most 5 % of its withdrawals, and five a day", {
  timeout: 600_000,
}, () => {
  const { withdrawals, percentFree, reviewsADay } = reviewedMonth({}, 1, 4);
  expect(withdrawals).toBeGreaterThan(200);
  expect(percentFree).toBeGreaterThanOrEqual(95);
  expect(reviewsADay).toBeLessThanOrEqual(5);
});
