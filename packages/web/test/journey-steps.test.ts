import { expect, test } from "vitest";
import { exclusionSteps, firstSteps, nextOf } from "../src/parts/journeys/steps.ts";

const OPERATOR = { payments: "cashier", verifiedOnly: true, promptLimits: true } as const;
const terms = { verified: true };

test("a gift or play money leads to the first bet without a deposit", () => {
  expect(nextOf(firstSteps(OPERATOR, { terms, prompt: "firstLimit" }, 0, false))).toBe("limit");
  expect(nextOf(firstSteps(OPERATOR, { terms, prompt: "firstLimit" }, 1, false))).toBe("bet");
  expect(nextOf(firstSteps({ ...OPERATOR, payments: "none" }, { terms }, 0, false))).toBe("bet");
});

test("a book has only the steps that its rules ask for", () => {
  expect(firstSteps({ payments: "cashier" }, {}, 0, false).map(([name]) => name)).toEqual([
    "signUp",
    "deposit",
    "bet",
  ]);
});

test("a customer who has lost their money is not led to another deposit", () => {
  expect(nextOf(firstSteps(OPERATOR, { terms }, 0, true))).toBeUndefined();
  expect(nextOf(firstSteps(OPERATOR, { terms: { verified: false } }, 0, true))).toBe("verify");
});

test("an excluded customer is led to their money first, unless it is play money or a debt", () => {
  expect(nextOf(exclusionSteps(OPERATOR, { balance: 1, openStake: 1 }))).toBe("withdraw");
  expect(nextOf(exclusionSteps({ payments: "none" }, { balance: 1, openStake: 1 }))).toBe("openBets");
  expect(nextOf(exclusionSteps(OPERATOR, { balance: -1, openStake: 0 }))).toBe("end");
});
