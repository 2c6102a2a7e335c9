// @module-tag feature
// What the page, the API and a ticket say that a bet returns is what the book pays, to the cent.
import { budget } from "@quorumbook/test-support/budget";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ticketOf } from "../../betting-core/test/support/tickets.ts";
import { Desk, market, prices, race, reason, RESULT, TOTAL } from "../../betting-core/test/contract/desk.ts";
import {
  legOf,
  multiple,
  numberedMatch,
  type Order,
  payAll,
} from "../../betting-core/test/multiples/multiples-desk.ts";
import { ticketOf as remoteTicketOf } from "../../client/test/tickets.ts";
import { betAnswer, betDetailAnswer } from "../src/features/bets/bet-answer.ts";
import { gameAnswer } from "../src/features/games/game-answer.ts";
import { multipleAnswer } from "../src/features/multiples/answers.ts";
import {
  multipleReturn,
  shownOdds,
  singleReturn,
  slipMultipleReturn,
  slipSinglesReturn,
} from "../../web/test/betting/shown-returns.ts";

const RUNS = { seed: 80, numRuns: budget(200, 3_000, 200) };
const SALE = { actor: "alice", price: 1, accept: "any" };
const STRATEGIES = ["ratio/pre", "ratio/post", "cpmm", "lmsr", "tote", "quoted"] as const;
const stakes = fc.integer({ min: 100, max: 5_000 });
const terms = fc.record({
  strategy: fc.constantFrom(...STRATEGIES),
  commissionBp: fc.constantFrom(0, 500, 1_337),
  tick: fc.constantFrom(1, 100),
});

function gameIn(desk: Desk, id = 1) {
  return gameAnswer(desk.game(id));
}

function deskWithGame({
  strategy,
  commissionBp,
  tick,
}: {
  strategy: string;
  commissionBp: number;
  tick: number;
}): Desk {
  const desk = new Desk();
  const pricing =
    strategy === "quoted"
      ? { odds: prices(2.37, 3.5, 4.33, 9) }
      : { strategy, commissionBp, virtualStake: 200_000 };
  desk.accept("createGame", {
    question: "Who?",
    category: "real",
    outcomes: ["A", "B", "C", "D"],
    pricing: { ...pricing, tick, margin: 1_000_000 },
  });
  return desk;
}

function betOn(desk: Desk, outcome: number, stake: number) {
  return desk.accept("placeBet", desk.slip(1, outcome, stake, { accept: "any" })).bet;
}

function settle(desk: Desk, gameId: number, result: { winner: string } | { grades: string[] }): void {
  desk.answer("closeGame", { gameId });
  desk.accept("settleGame", { gameId, ...result });
}

function paidOnRest({
  payout,
  cashOuts = [],
}: {
  payout: number | null;
  cashOuts?: readonly { price: number }[];
}): number {
  return cashOuts.reduce((rest, { price }) => rest - price, payout!);
}

test("under every pricing, a single pays what was shown when betting stopped", async () => {
  const seen = new Set<string>();
  const steps = fc.array(
    fc.record({
      act: fc.constantFrom("bet", "bet", "bet", "void", "sell", "withdraw"),
      outcome: fc.integer({ min: 1, max: 4 }),
      stake: stakes,
    }),
  );
  const property = fc.property(terms, stakes, steps, (pricing, own, taken) => {
    const desk = deskWithGame(pricing);
    betOn(desk, 1, own);
    for (const { act, outcome, stake } of taken) {
      if (act === "bet")
        desk.answer("placeBet", desk.slip(1, outcome, stake, { actor: "bob", accept: "any" }));
      if (act === "void") desk.answer("voidBet", { betId: 1 + outcome, reason });
      if (act === "sell") desk.answer("cashOut", { ...SALE, betId: 1, stake: Math.floor(own / 11) });
      if (act === "withdraw" && outcome > 1) {
        const deduction = pricing.strategy === "tote" ? {} : { deduction: 1 + (stake % 60) };
        desk.answer("withdrawOutcome", { gameId: 1, outcome: `opt${outcome}`, ...deduction, reason });
      }
    }
    const [bet, game] = [desk.bet(1), gameIn(desk)];
    const read = betDetailAnswer(bet, desk.book);
    const card = singleReturn(betAnswer(bet), game);
    const shown = [
      card.amount,
      singleReturn(read, undefined).amount,
      ticketOf(desk.book, bet, desk.book.at).potentialReturnCents,
      remoteTicketOf(read, game, "alice").potentialReturnCents,
    ];
    expect(card.isEstimate).toBe(pricing.strategy === "tote");
    if (card.isEstimate)
      expect([shownOdds(game, game.outcomes[0]!), read.dividend]).toEqual([card.odds, card.odds]);
    desk.accept("closeGame", { gameId: 1 });
    expect(singleReturn(read, gameIn(desk))).toEqual({ ...card, isEstimate: false });
    settle(desk, 1, { winner: "opt1" });
    expect(shown).toEqual(shown.map(() => paidOnRest(desk.bet(1))));
    const unread = remoteTicketOf(betAnswer(bet), game, "alice");
    if (game.pool) expect(unread.potentialReturnCents).toBeLessThanOrEqual(card.amount);
    seen.add(pricing.strategy);
    if (bet.deduction && bet.cashOuts) seen.add("deducted and partly sold");
    if (game.pool && game.outcomes.some(({ withdrawn }) => withdrawn)) seen.add("withdrawn from a pool");
  });
  await fc.assert(property, RUNS);
  expect(seen).toEqual(new Set([...STRATEGIES, "deducted and partly sold", "withdrawn from a pool"]));
});

test("a slip of singles shows what its best result pays, as a bound if its picks cannot all win", async () => {
  const picks = fc.array(stakes, { minLength: 1, maxLength: 3 });
  const property = fc.property(terms, fc.array(stakes, { maxLength: 4 }), picks, (pricing, earlier, own) => {
    const desk = deskWithGame(pricing);
    for (const [at, stake] of earlier.entries()) betOn(desk, 4 - at, stake);
    const game = gameIn(desk);
    const bets = own.map((stake, at) => betAnswer(betOn(desk, at + 1, stake)));
    const shown = slipSinglesReturn(bets.map(({ outcome, stake, odds }) => ({ game, outcome, stake, odds })));
    settle(desk, 1, { winner: "opt4" });
    const payouts = bets.map(({ id, outcome }) => {
      desk.accept("resettleGame", { gameId: 1, winner: outcome, reason });
      return desk.bet(id).payout!;
    });
    expect(shown).toEqual({ amount: Math.max(...payouts), isUpTo: own.length > 1 });
  });
  await fc.assert(property, RUNS);
});

test("singles on two markets of one match have only a bound, and those on two matches a sum", () => {
  const desk = new Desk();
  for (const number of [1, 2]) desk.accept("putFixture", numberedMatch(number, [RESULT, TOTAL]));
  const shown = (...ids: number[]) =>
    slipSinglesReturn(ids.map((id) => ({ game: gameIn(desk, id), outcome: "opt1", stake: 100, odds: 2 })));
  expect([shown(1, 2), shown(1, 3)]).toEqual([true, false].map((isUpTo) => ({ amount: 400, isUpTo })));
});

const LEG_KINDS = ["plain", "quarter", "builder", "race"] as const;
const FATES = ["open", "won", "lost", "void", "halfWon", "halfLost", "1/2", "deducted"] as const;

/** Opens a fixture for one leg, which is on the first outcome of its markets. */
function newLeg(
  desk: Desk,
  number: number,
  kind: (typeof LEG_KINDS)[number] | "eachWay",
): Order["legs"][number] {
  const places = market("outright", [1.43, 1.7, 2.1, 2.6, 3.2], 2);
  const runners = race(5, [market("outright", [2.87, 3.5, 5, 7, 9]), places]);
  const fixture =
    kind === "race" || kind === "eachWay"
      ? {
          ...runners,
          ref: `race-${number}`,
          name: `Race ${number}`,
          participants: Array.from("ABCDE", (name) => name + number),
        }
      : numberedMatch(
          number,
          kind === "quarter" ? [market("handicap", [1.93, 1.97], -0.25)] : [RESULT, TOTAL],
        );
  desk.accept("putFixture", fixture);
  const [first = 0, second = 0] = desk.book.fixture(number)!.gameIds;
  if (kind === "builder") return legOf(desk, [first, 1], [second, 1]);
  return {
    ...legOf(desk, [first, 1]),
    ...(kind === "eachWay" && { place: { gameId: second, odds: 14_300 } }),
  };
}

/** Gives the first outcome its fate, if the market allows that. */
function decide(desk: Desk, gameId: number, fate: (typeof FATES)[number]): void {
  if (fate === "deducted") desk.answer("withdrawOutcome", { gameId, outcome: "opt5", deduction: 15, reason });
  if (fate === "void") desk.answer("voidGame", { gameId, reason });
  if (fate === "open" || fate === "deducted" || fate === "void") return;
  const { outcomes, places = 1 } = desk.game(gameId);
  const second = { won: "lost", lost: "won", halfWon: "halfLost", halfLost: "halfWon", "1/2": "1/2" }[fate];
  const grades = outcomes.map(
    ({ withdrawn }, at) => [fate, second][at] ?? (withdrawn ? "void" : at <= places ? "won" : "lost"),
  );
  desk.answer("closeGame", { gameId });
  desk.answer("settleGame", { gameId, grades });
}

test("an open multiple of any kind pays what was shown, if its remaining picks win", async () => {
  const seen = new Set<string>();
  const orders = fc.record({
    kinds: fc.array(fc.constantFrom(...LEG_KINDS), { minLength: 2, maxLength: 4 }),
    sizes: fc.subarray([1, 2, 3, 4], { minLength: 1 }),
    isEachWay: fc.constantFrom(false, false, true),
    sells: fc.boolean(),
    stake: fc.integer({ min: 30, max: 500 }),
  });
  const property = fc.property(
    orders,
    fc.array(fc.constantFrom(...FATES), { maxLength: 6 }),
    (order, fates) => {
      const { kinds, sizes, isEachWay, sells, stake } = order;
      const desk = new Desk();
      desk.accept("fundMultiples", { amount: 100_000_000, reason });
      const legs = kinds.map((kind, at) => newLeg(desk, at + 1, isEachWay ? "eachWay" : kind));
      const folds = [...new Set(sizes.map((size) => Math.min(size, legs.length)))];
      const builders = desk.book.multiples.priceBuilders({ legs } as never);
      fc.pre(
        desk.answer("placeMultiple", {
          actor: "alice",
          stake,
          accept: "any",
          legs,
          folds,
          ...(builders.length > 0 && { builders }),
        }) === "accepted",
      );
      if (sells) desk.answer("cashOutMultiple", { ...SALE, multipleId: 1, stake: Math.floor(stake / 3) });
      const placed = multipleAnswer(multiple(desk, 1));
      const places = isEachWay ? placed.legs.map(({ place }) => place!.odds) : undefined;
      expect(
        slipMultipleReturn(
          stake,
          folds,
          placed.legs.map(({ odds }) => odds),
          places,
        ),
      ).toBe(placed.potentialPayout);

      const gameIds = legs
        .flatMap(({ picks, place }) => [...picks, ...(place ? [place] : [])])
        .map(({ gameId }) => gameId);
      for (const [at, gameId] of gameIds.slice(0, -1).entries()) decide(desk, gameId, fates[at] ?? "open");
      payAll(desk);
      const bet = multiple(desk, 1);
      fc.pre(bet.status === "open");
      const read = multipleAnswer(bet);
      const shown = [
        // The page takes results from the stream, and reads the bet again only after a withdrawal.
        multipleReturn(fates.includes("deducted") ? read : placed, (id) => gameIn(desk, id)),
        multipleReturn(read),
        read.potentialReturn ?? read.potentialPayoutLeft ?? read.potentialPayout,
        ticketOf(desk.book, bet, desk.book.at).potentialReturnCents,
      ];
      for (const gameId of gameIds) decide(desk, gameId, "won");
      payAll(desk);
      expect(shown).toEqual(shown.map(() => paidOnRest(multiple(desk, 1))));
      for (const { grade = "open", deduction } of bet.legs.flatMap(({ picks }) => picks))
        seen.add(deduction ? "deducted" : grade);
      for (const kind of isEachWay ? ["eachWay"] : kinds) seen.add(kind);
      if (bet.cashOuts) seen.add("partly sold");
    },
  );
  await fc.assert(property, RUNS);
  expect(seen).toEqual(new Set([...FATES, ...LEG_KINDS, "eachWay", "partly sold"]));
});
