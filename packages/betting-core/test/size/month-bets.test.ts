// @module-tag long
import { expect, test } from "vitest";
import { MonthBets, MonthClose } from "../../src/internal/index.ts";
import { atOnce, type Steps } from "../../src/kernel/base/steps.ts";
import { PaidWithdrawals } from "../../src/queries/accounting/paid-withdrawals.ts";
import { DAY } from "../fixtures.ts";
import { finish } from "../multiples/multiples-desk.ts";
import { busyDay } from "./busy-day.ts";

const finished = <Result>(counting: Generator<unknown, Result>) => atOnce(counting as Steps<Result>);

test("an export that can hold only some bets at a time lists the same ones", () => {
  const desk = busyDay(900);
  const from = (desk.now += DAY);
  finish(desk, 1, 1, 0);
  finish(desk, 1, 0, 1);
  desk.age(0);
  const close = MonthClose.begin(desk.book, { from, until: desk.now + 1 })!;
  finished(close.count());
  const listed = (onlyOpen: boolean, heldMax?: number) => {
    const walk = new MonthBets(close, heldMax);
    const pages = [finished(walk.page(close.lastRow, 100, onlyOpen))];
    for (const { next } of pages)
      if (next !== undefined) pages.push(finished(walk.page(next, 100, onlyOpen)));
    return pages.flatMap(({ items }) => items);
  };
  expect([listed(false).length, listed(true).length]).toEqual([1_800, 300]);
  for (const onlyOpen of [false, true]) expect(listed(onlyOpen, 256)).toEqual(listed(onlyOpen));
});

test("paid withdrawals are read in the order of the log", () => {
  const paid = new PaidWithdrawals();
  for (const index of [2 ** 40, 16_384, 9, 16_383, 16_385]) paid.add(index, (index % 100) + 1);
  expect([0, 1, 2, 3, 4, 5].map((place) => paid.at(place)?.index)).toEqual([
    9,
    16_383,
    16_384,
    16_385,
    2 ** 40,
    undefined,
  ]);
  expect(paid.at(1)?.paymentId).toBe(84);
});
