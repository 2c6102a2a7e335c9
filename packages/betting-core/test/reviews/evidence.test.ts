import { expect, test } from "vitest";
import { atOnce } from "../../src/features/positions/steps.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { KICK_OFF, match, prices, reason, RESULT, TOTAL } from "../contract/desk.ts";
import { CashierDesk } from "./cashier-desk.ts";

const MINUTE = 60_000;
const FEED = { actor: "feed", byKey: true };
const ANY_PRICE = { price: 1, accept: "any" };

/** A feed brings two matches. Ann backs the first one's home side, and Bob its over 2.5, alone and in a double. */
function matchDay() {
  const desk = new CashierDesk();
  desk.accept("watchGains", { needsApproval: false, feedAccounts: ["feed"] });
  desk.accept("fundMultiples", { amount: 1_000_000, reason });
  desk.accept("putFixture", match([RESULT, TOTAL], FEED));
  desk.accept("putFixture", match([RESULT], { ...FEED, ref: "other", participants: ["Leeds", "Derby"] }));
  for (const [actor, game] of [
    ["ann", 1],
    ["bob", 2],
  ] as const) {
    desk.enter(actor, 1_100);
    desk.place(game, 1, 1_000, actor);
    const legs = [game, 3].map((gameId) => ({ picks: [{ gameId, outcome: "opt1" }], odds: 20_000 }));
    desk.accept("placeMultiple", { actor, stake: 100, legs, accept: "any" });
  }
  const finish = (minutes: number): void => {
    desk.tick(KICK_OFF + minutes * MINUTE);
    for (const fixtureId of [1, 2])
      desk.record({ state: "final", score: [1, 0] }, { fixtureId, actor: "tina" });
    desk.tick(desk.now);
    desk.withdraw("ann", 2_400);
  };
  const { reviews } = desk.book;
  return { desk, finish, evidence: () => atOnce(reviews.evidence(reviews.withdrawals()[0]!)) };
}

test("a review shows moved odds, an early result and a friend's refunds, also once all of it is archived", () => {
  const { desk, finish, evidence } = matchDay();
  desk.accept("setPrices", { actor: "tom", gameId: 1, odds: prices(1.66, 4, 5) });
  desk.accept("setPrices", { actor: "tom", gameId: 2, odds: prices(1.8, 2) });
  desk.accept("cashOut", { actor: "bob", betId: 2, ...ANY_PRICE });
  const paid = desk.accept("cashOutMultiple", { actor: "bob", multipleId: 2, ...ANY_PRICE }).balance;
  desk.enter("cy", 300);
  desk.accept("voidBet", { betId: desk.place(1, 3, 300, "cy"), reason });
  finish(1);
  const fresh = evidence();
  expect(fresh).toMatchObject({ won: 1_300, unlisted: 0, spent: 0, given: 0, isComplete: true });
  expect(fresh.matches).toMatchObject([
    {
      wins: [
        { kind: "single", profit: 1_000, farAbove: 16_600 },
        { kind: "multiple", profit: 300 },
      ],
      pricedBy: ["tom"],
      settledBy: ["tina"],
      earlyResult: { at: KICK_OFF + MINUTE },
      refunds: [
        { userId: "bob", kind: "cashOut", bets: 2, paid, onLosers: paid },
        { userId: "cy", kind: "void", paid: 300 },
      ],
    },
    { pricedBy: [], refunds: [] },
  ]);
  desk.policy = { rows: 1 };
  desk.age(100);
  const { archive, multiples } = stateOf.get(desk.book)!;
  expect([archive.isArchived(2), multiples.isArchived(2)]).toEqual([true, true]);
  expect(evidence()).toEqual(fresh);
});

test("an ordinary match with a cash-out at the feed's prices shows nothing of the kind", () => {
  const { desk, finish, evidence } = matchDay();
  desk.accept("setPrices", { ...FEED, gameId: 1, odds: prices(1.67, 4, 5) });
  desk.accept("cashOut", { actor: "bob", betId: 2, ...ANY_PRICE });
  finish(110);
  const { earlyResult, wins, refunds, pricedBy } = evidence().matches[0]!;
  expect([earlyResult, wins[0]!.farAbove, refunds, pricedBy]).toEqual([undefined, undefined, [], []]);
});

test("the void of a whole market shows with its singles and multiples", () => {
  const { desk, finish, evidence } = matchDay();
  desk.accept("voidGame", { gameId: 2 });
  finish(110);
  expect(evidence().matches[0]!.refunds).toMatchObject([
    { userId: "bob", kind: "void", bets: 2, paid: 1_200 },
  ]);
});

test("a small approval and many small wins do not hide a large win that is still in the balance", () => {
  const desk = new CashierDesk().winners("ann");
  desk.withdraw("ann", 501);
  desk.approve(501);
  for (let win = 0; win < 40; win++) desk.settle(desk.stake("ann", 100));
  desk.withdraw("ann", 9_000);
  const { reviews } = desk.book;
  const { matches } = atOnce(reviews.evidence(reviews.withdrawal(desk.newest)!));
  expect(matches.slice(0, 3).map(({ wins }) => wins[0]!.profit)).toEqual([100, 2_000, 100]);
});
