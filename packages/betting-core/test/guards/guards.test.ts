// @module-tag long
// Every guard, crossed with every way to stake or sell. A new guard or way does not compile until its cells are filled.

import { describe, expect, test } from "vitest";
import type { RejectionCode } from "../../src/index.ts";
import { approveResultAfter, GUARDS, tryAgainst } from "./guards.ts";
import { COST, type Way, WAYS } from "./ways.ts";

type Answer = "accepted" | RejectionCode;
type Row = Record<keyof typeof WAYS, Answer | `waits, ${Answer}`>;

/** What a guard of the customer's own money or standing says to each stake. */
const stakes = (code: RejectionCode) =>
  ({
    single: code,
    waitingSingle: code,
    accumulator: code,
    waitingAccumulator: code,
    system: code,
    eachWay: code,
    builder: code,
  }) as const;
/** A sale stakes nothing, so those guards let it pass. */
const SALES_PASS = {
  saleOfSingle: "accepted",
  waitingSale: "waits, accepted",
  saleOfMultiple: "accepted",
} as const;

/** In play, a builder is not offered, and a multiple is not bought back. */
const inPlay = (stake: Answer, sale: Answer) =>
  ({
    single: `waits, ${stake}`,
    waitingSingle: `waits, ${stake}`,
    accumulator: `waits, ${stake}`,
    waitingAccumulator: `waits, ${stake}`,
    system: `waits, ${stake}`,
    eachWay: `waits, ${stake}`,
    builder: "not_combinable",
    saleOfSingle: `waits, ${sale}`,
    waitingSale: `waits, ${sale}`,
    saleOfMultiple: "no_cash_out",
  }) as const;
const sales = (code: RejectionCode) =>
  ({ saleOfSingle: code, waitingSale: code, saleOfMultiple: code }) as const;

const TABLE: Record<keyof typeof GUARDS, Row> = {
  exclusion: { ...stakes("excluded"), ...SALES_PASS },
  breakOfOtherAccount: { ...stakes("excluded"), ...SALES_PASS },
  breakByStaff: { ...stakes("excluded"), ...SALES_PASS },
  breakByRegister: { ...stakes("excluded"), ...SALES_PASS },
  breakWaitsForReturn: { ...stakes("excluded"), ...SALES_PASS },
  stakeLimitOfPerson: { ...stakes("limit_reached"), ...SALES_PASS },
  lossLimitOfPerson: { ...stakes("limit_reached"), ...SALES_PASS },
  verification: { ...stakes("not_verified"), ...SALES_PASS },
  stakeLimit: { ...stakes("limit_reached"), ...SALES_PASS },
  lossLimit: { ...stakes("limit_reached"), ...SALES_PASS },
  terms: { ...stakes("stake_above_cap"), ...SALES_PASS },
  balance: { ...stakes("insufficient_balance"), ...SALES_PASS },
  moneyHeldByWithdrawal: { ...stakes("insufficient_balance"), ...SALES_PASS },
  moneyHeldByWaitingBet: { ...stakes("insufficient_balance"), ...SALES_PASS },
  delay: inPlay("accepted", "accepted"),
  stop: { ...stakes("betting_closed"), ...sales("betting_closed") },
  stopDuringDelay: inPlay("betting_closed", "betting_closed"),
  oddsLock: { ...stakes("odds_changed"), ...sales("price_changed") },
  oddsLockDuringDelay: inPlay("odds_changed", "price_changed"),
  secondPersonBoundsGains: {
    single: "accepted",
    waitingSingle: "waits, accepted",
    accumulator: "accepted",
    waitingAccumulator: "waits, accepted",
    system: "accepted",
    eachWay: "accepted",
    builder: "accepted",
    ...sales("no_cash_out"),
  },
};

const ways = Object.entries<Way>(WAYS) as [keyof typeof WAYS, Way][];

describe.each(Object.keys(TABLE) as (keyof typeof TABLE)[])("the guard %s", (guard) => {
  test.each(ways)("answers %s as the table says, and a refusal moves no money", (name, way) => {
    const { answer, gain } = tryAgainst(GUARDS[guard], 1, way);
    expect(answer).toBe(TABLE[guard][name]);
    expect(gain === 0).toBe(!answer.endsWith("accepted"));
  });

  test.each(ways)("lets %s pass at its very edge", (_, way) => {
    const { answer, gain } = tryAgainst(GUARDS[guard], 0, way);
    expect(answer).toBe(way.isInPlay ? "waits, accepted" : "accepted");
    if (way.prepare === undefined) expect(gain).toBe(-COST);
    else expect(gain).toBeGreaterThan(COST);
  });
});

test.each(ways)("a result that the second person approves covers %s", (_, way) => {
  expect(approveResultAfter(way, false)).toBe("accepted");
  expect(approveResultAfter(way, true)).toBe("preview_stale");
});
