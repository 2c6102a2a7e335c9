// @module-tag long
import { expect, test } from "vitest";
import { checkBook, userId } from "../../src/index.ts";
import { hasPendingRows } from "../../src/internal/index.ts";
import { reason } from "../contract/desk.ts";
import { finish, multiple, payAll, place } from "../multiples/multiples-desk.ts";
import { busyDay } from "./busy-day.ts";

const HOME_WIN = { state: "final", score: [1, 0] } as const;

test("one tick pays the winners, and multiples that had lost get their grade last", () => {
  const desk = busyDay(1_800);
  finish(desk, 2, 1, 0);
  desk.record(HOME_WIN);
  desk.tick(desk.now + 1_000);
  const [winner, loser, lostBefore] = [1_792, 1_793, 1_800];
  expect([winner, loser].map((id) => multiple(desk, id).status)).toEqual(["won", "open"]);
  while (hasPendingRows(desk.book)) desk.tick(desk.now);
  const ungraded = multiple(desk, lostBefore);
  expect(multiple(desk, loser).status).toBe("lost");
  payAll(desk);
  expect(multiple(desk, lostBefore)).not.toEqual(ungraded);
  checkBook(desk.book);
});

test("a small market shares the tick with a large one, and a correction goes ahead of both", () => {
  const desk = busyDay(3_600);
  const small = place(desk, 10, [
    [5, 2],
    [7, 1],
  ]);
  finish(desk, 2, 1, 0);
  for (const fixtureId of [1, 3]) desk.record(HOME_WIN, { fixtureId });
  desk.tick(desk.now);
  expect([small, 3_592].map((id) => multiple(desk, id).status)).toEqual(["won", "open"]);
  desk.record({ state: "final", score: [0, 1] }, { fixtureId: 3, reason });
  expect(desk.tick(desk.now).find(({ type }) => type === "multipleSettled")).toMatchObject({
    multipleId: small,
  });
});

test("money that a queued correction will take back can be neither requested nor claimed", () => {
  const desk = busyDay(0);
  for (const actor of ["ann", "bob"])
    place(
      desk,
      1_000,
      [
        [1, 1],
        [4, 1],
      ],
      { actor },
    );
  for (const match of [1, 2]) finish(desk, match, 1, 0);
  const { balance } = desk.book.account(userId("ann"))!;
  const withdrawal = (actor: string, amount: number) => ({ actor, kind: "withdrawal", amount }) as const;
  desk.accept("requestPayment", withdrawal("ann", balance - 3_999));
  desk.record({ state: "final", score: [0, 1] }, { reason });
  expect(desk.answer("requestPayment", withdrawal("bob", balance - 3_999))).toBe("insufficient_balance");
  desk.accept("requestPayment", withdrawal("bob", balance - 4_000));
  const claims = [1, 2].map((paymentId) => desk.answer("claimPayment", { paymentId, by: "cashier" }));
  expect(claims).toEqual(["customer_in_debt", "accepted"]);
  // A cashier that makes no claims is not shown these withdrawals.
  const held = () =>
    ["ann", "bob", "nobody"].filter((user) => desk.book.reviews.holdsPayoutsOf(userId(user)));
  expect(held()).toEqual(["ann"]);
  payAll(desk);
  expect(held()).toEqual(["ann"]);
  expect(["ann", "bob"].map((user) => desk.book.account(userId(user))!.balance)).toEqual([-1, 0]);
});
