// @module-tag long
// The same corrections give the same balances in every order, with and without wrong ones in between.

import { expect, test } from "vitest";
import { checkBook, userId } from "../../src/index.ts";
import { Desk, KICK_OFF, reason } from "../contract/desk.ts";
import { START } from "../fixtures.ts";
import { fundedDesk, multiple, payAll, place } from "../multiples/multiples-desk.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { Random } from "../support/random.ts";

const CUSTOMERS = ["alice", "bob", "carol"];
/** The customers act once in each of so many milliseconds. */
const MOMENTS = 24;
const FORCED = { reason, force: true };

type Step = (desk: Desk) => unknown;

/** A correction, and a wrong statement of the same fact that it puts right. */
interface Correction {
  readonly right: Step;
  readonly wrong?: (random: Random) => Step;
}

interface Life {
  readonly desk: Desk;
  readonly singles: readonly string[];
  readonly multiples: readonly string[];
}

/** Three customers bet on two matches, and cash out, mostly in parts. The lists have the owner of each bet. */
function lifeOf(seed: number): Life {
  const random = new Random(seed);
  const desk = fundedDesk(2, new Desk());
  const [singles, multiples] = [[] as string[], [] as string[]];
  const pickIn = (match: number) => [3 * match - random.below(3), 1 + random.below(2)] as const;
  const anyPrice = { price: 1, accept: "any" } as const;
  for (let moment = 0; moment < MOMENTS; moment++) {
    desk.now = START + moment;
    const [actor, stake] = [random.pick(CUSTOMERS), 101 + random.below(900)];
    const kind = moment < 4 ? moment % 2 : random.below(4);
    if (kind === 0) singles[desk.place(...pickIn(1), stake, actor) - 1] = actor;
    if (kind === 1) multiples[place(desk, stake, [pickIn(1), pickIn(2)], { actor }) - 1] = actor;
    if (kind < 2) continue;
    const owners = kind === 2 ? singles : multiples;
    const id = 1 + random.below(owners.length);
    const part = random.below(3) === 0 ? {} : { stake: 20 + random.below(200) };
    const sale = { actor: owners[id - 1]!, ...anyPrice, ...part };
    if (kind === 2) desk.answer("cashOut", { ...sale, betId: id });
    else desk.answer("cashOutMultiple", { ...sale, multipleId: id });
  }
  desk.now = KICK_OFF;
  return { desk, singles, multiples };
}

function startOf(fixtureId: number, random: Random): Step {
  const startsAt = START + random.below(MOMENTS + 4);
  return (desk) => desk.accept("recordStart", { fixtureId, startsAt });
}

function scoreOf(fixtureId: number, random: Random): Step {
  const score = [random.below(3), random.below(3)] as [number, number];
  return (desk) => desk.record({ state: "final", score }, { fixtureId, reason });
}

/** Four corrections: the start and the score of the first match, and two of the others. */
function correctionsOf({ singles, multiples }: Life, random: Random): Correction[] {
  const [betId, multipleId] = [1 + random.below(singles.length), 1 + random.below(multiples.length)];
  const from = START + random.below(MOMENTS);
  const span = { from, until: from + 1 + random.below(8), ...FORCED };
  const others: Correction[] = [
    { right: (desk) => desk.accept("voidFixtureBets", { fixtureId: 1, ...span }) },
    { right: (desk) => desk.accept("voidBets", { gameId: 4, ...span }) },
    { right: (desk) => desk.accept("voidBet", { betId, ...FORCED }) },
    { right: (desk) => desk.accept("voidMultiple", { multipleId, ...FORCED }) },
    // These two are refused if no cash-out is left that could count.
    { right: (desk) => desk.answer("voidSale", { betId, ...FORCED }) },
    { right: (desk) => desk.answer("voidMultipleSale", { multipleId, ...FORCED }) },
    { right: startOf(2, random), wrong: (each) => startOf(2, each) },
    { right: scoreOf(2, random), wrong: (each) => scoreOf(2, each) },
  ];
  const takeOther = (): Correction => others.splice(random.below(others.length), 1)[0]!;
  return [
    { right: startOf(1, random), wrong: (each) => startOf(1, each) },
    { right: scoreOf(1, random), wrong: (each) => scoreOf(1, each) },
    takeOther(),
    takeOther(),
  ];
}

function ordersOf<Item>(items: readonly Item[]): Item[][] {
  if (items.length < 2) return [[...items]];
  return items.flatMap((item, at) => ordersOf(items.toSpliced(at, 1)).map((rest) => [item, ...rest]));
}

/** Before each correction, one that is still to come may be stated wrongly. */
function withWrongOnes(order: readonly Correction[], random: Random): Step[] {
  return order.flatMap(({ right }, at) => [random.pick(order.slice(at)).wrong?.(random) ?? [], right].flat());
}

/** All that customers see of their money after the steps. Ticks reach the multiples only now and then. */
function outcomeOf(seed: number, steps: readonly Step[], random: Random): unknown {
  const { desk, singles, multiples } = lifeOf(seed);
  for (const step of steps) {
    step(desk);
    if (random.below(2) === 0) payAll(desk);
  }
  payAll(desk);
  checkBook(desk.book);
  const accounts = CUSTOMERS.map((name) => desk.book.account(userId(name)));
  const bets = [
    ...singles.map((_, at) => desk.bet(at + 1)),
    ...multiples.map((_, at) => multiple(desk, at + 1)),
  ];
  return {
    accounts: accounts.map((account) => [account?.balance, account?.openStake]),
    bets: bets.map(({ status, payout, stakeLeft }) => [status, payout, stakeLeft]),
  };
}

test(
  "the same corrections give the same balances in every order, with and without wrong ones in between",
  () => {
    for (let seed = 1; seed <= budget(12, 300, 3); seed++) {
      const random = new Random(1_000 + seed);
      const corrections = correctionsOf(lifeOf(seed), random);
      const rightOnes = (order: readonly Correction[]): Step[] => order.map(({ right }) => right);
      const expected = outcomeOf(seed, rightOnes(corrections), random);
      for (const order of ordersOf(corrections)) {
        const name = `seed ${seed}, order ${order.map((each) => corrections.indexOf(each)).join("")}`;
        expect(outcomeOf(seed, rightOnes(order), random), name).toEqual(expected);
        expect(outcomeOf(seed, withWrongOnes(order, random), random), `${name} with wrong ones`).toEqual(
          expected,
        );
      }
    }
  },
  PATIENCE_MS,
);
