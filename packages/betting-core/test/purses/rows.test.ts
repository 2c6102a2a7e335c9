// @module-tag feature
// What the purses store: little, for few accounts, and the same with an archive.

import { expect, it } from "vitest";
import { OWN_STAKES_MAX } from "../../src/features/purses/gift-purse.ts";
import { HOLDS_MAX, withHold } from "../../src/features/purses/older-gain-rules/held-gains.ts";
import type { HeldGain } from "../../src/features/purses/purses-table.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { type Desk, match, reason, TOTAL } from "../contract/desk.ts";
import { ALICE } from "../fixtures.ts";
import { HOLDING, Purse, WELCOME } from "./purse-desk.ts";

const rowOf = ({ book }: Desk) => stateOf.get(book)!.purses.get(1);

it("a book of version 3 stores no purses", () => {
  const purse = new Purse({}, 3);
  purse.deposit(500);
  purse.sell(purse.bet(1, 1_000), 30);
  expect(rowOf(purse.desk)).toBeUndefined();
});

it("a sale stores a hold only for a gain, under the rule, and until it is undone", () => {
  const [off, on] = [new Purse({ welcome: HOLDING.welcome }), new Purse(HOLDING)];
  for (const purse of [off, on]) purse.deposit(5_000);
  off.sell(off.bet(1, 1_000), 1.1);
  on.sell(on.bet(1, 1_000), 30);
  expect([rowOf(off.desk), rowOf(on.desk)]).toEqual([undefined, undefined]);
  const betId = on.bet(1, 1_000);
  on.sell(betId, 1.1);
  expect(rowOf(on.desk)).toMatchObject({ ownBelow: 0, heldGains: [{ games: [1] }] });
  on.desk.accept("voidSale", { betId, reason, force: true });
  expect(rowOf(on.desk)).toBeUndefined();
});

it("a sale at a loss does not give up the money that was free", () => {
  const purse = new Purse(HOLDING);
  purse.deposit(10_000);
  purse.sell(purse.bet(1, 10_000), 1.1);
  const [rest, sold] = [purse.bet(2, purse.account.balance - 1_000), purse.bet(3, 1_000)];
  purse.sell(sold, 30);
  purse.void(rest);
  expect(purse.free).toBe(10_000);
});

it("a stake that the gift covers is not listed, also where a correction has taken the customer's own money", () => {
  const purse = new Purse();
  purse.deposit(500);
  purse.bet(1, 100);
  purse.settle(1);
  purse.deposit(1);
  purse.desk.accept("resettleGame", { gameId: 1, winner: "opt2", reason });
  purse.bet(2, WELCOME - 100);
  expect([rowOf(purse.desk)?.ownStakes, purse.free]).toEqual([[], 501]);
});

it("a full list gives up a stake that has ended, and never one that is open", () => {
  const purse = new Purse();
  purse.deposit(50_000);
  purse.bet(1, WELCOME);
  const bets = Array.from({ length: OWN_STAKES_MAX }, () => purse.bet(2, 100));
  purse.void(bets[3]!);
  const [listed] = [purse.bet(2, 100), purse.bet(2, 100)];
  expect(rowOf(purse.desk)?.ownStakes.map(({ of }) => of)).toEqual(
    [...bets.toSpliced(3, 1), listed].map((bet) => ({ bet, game: 2 })),
  );
});

it("a listed stake whose game is in the archive has ended, and no file is read for it", () => {
  const desk = new ArchivingDesk({ rules: {} });
  desk.policy = { rows: 1 };
  desk.accept("putFixture", match([TOTAL]));
  desk.accept("deposit", { actor: "alice", amount: 500 });
  desk.place(1, 1, WELCOME + 200);
  desk.accept("voidGame", { gameId: 1 });
  desk.record({ state: "abandoned" });
  for (const days of [100, 100]) desk.age(days);
  expect([stateOf.get(desk.book)!.games.isArchived(1), desk.book.account(ALICE)?.withdrawable]).toEqual([
    true,
    500,
  ]);
  expect(desk.answer("withdraw", { actor: "alice", amount: 500 })).toBe("accepted");
});

it.each<[string, number[] | null, number[] | null, number | undefined]>([
  ["64 games", Array.from({ length: 63 }, (_, at) => at + 1), [63, 64], 64],
  ["65 games", Array.from({ length: 64 }, (_, at) => at + 1), [65], undefined],
  ["an older hold that waits for its time", null, [1], undefined],
  ["a newer hold that waits for its time", [1], null, undefined],
])("a joined hold of %s", (_what, older, newer, count) => {
  const hold = (until: number, games: number[] | null): HeldGain => ({
    of: { multiple: 1 },
    amount: 5,
    games,
    until,
  });
  const earlier = Array.from({ length: HOLDS_MAX - 1 }, (_, at) => hold(10 * at, [1]));
  const joined = withHold([...earlier, hold(1_000, older)], hold(1_001, newer)).at(-1);
  expect([joined?.amount, joined?.until, joined?.games?.length]).toEqual([10, 1_001, count]);
});

it.each([
  [true, "insufficient_balance"],
  [false, "accepted"],
])("a withdrawal that would open an account, with stakeFirst %s, is %s", (stakeFirst, answer) => {
  const { desk } = new Purse({ welcome: { amount: WELCOME, stakeFirst } });
  expect(desk.answer("withdraw", { actor: "bob", amount: WELCOME })).toBe(answer);
});

it("a correction that is still pending locks the gift again", () => {
  const purse = new Purse();
  const { desk } = purse;
  purse.bet(1, WELCOME);
  purse.settle(1);
  stateOf.get(desk.book)!.settlements.pace = () => 0;
  desk.accept("resettleGame", { gameId: 1, push: true, reason });
  expect(purse.account).toMatchObject({ balance: WELCOME, withdrawable: 0 });
});
