// @module-tag feature
// Each sentence of the betting rules that customers read has an example here, which today's book must follow. A new or
// changed sentence fails until it has one.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { betId, unixMillis, userId } from "@quorumbook/betting-core";
import {
  type Desk,
  deskWith,
  type Fields,
  FIRST_HALF,
  KICK_OFF,
  type Market,
  market,
  match,
  NO_LIMITS,
  prices,
  race,
  reason,
  RESULT,
  TOTAL,
} from "../../packages/betting-core/test/contract/desk.ts";
import { firstHalf, inPlay } from "../../packages/betting-core/test/contract/live-desk.ts";
import { DAY, HOUR } from "../../packages/betting-core/test/fixtures.ts";
import {
  type Choice,
  finish,
  fundedDesk,
  multiple,
  orderOf,
  place,
  preview,
} from "../../packages/betting-core/test/multiples/multiples-desk.ts";

const TEXTS = readFileSync(
  new URL("../../packages/web/src/strings/safer-gambling/en.ts", import.meta.url),
  "utf8",
);
/** The rules end that file. Their titles have no full stop, and a figure of the book becomes an N. */
const SENTENCES = [...TEXTS.slice(TEXTS.indexOf("  rules: {")).matchAll(/["`]([^"`\n]+\.)["`]/g)].flatMap(
  ([, text]) => text!.replaceAll(/\$\{\w+\}/g, "N").split(/(?<=\.) /),
);
const actor = "alice";
const SALE = { actor, betId: 1, price: 1, accept: "any" };
const DOUBLE: Choice[] = [
  [1, 1],
  [4, 1],
];
const RACE = race(3, [market("outright", [2, 3, 4])]);
const covered: string[] = [];

function rule(sentence: string, example: () => void): void {
  covered.push(sentence);
  test(`the book keeps to "${sentence}"`, example);
}

/** Bets 1, 2, … are Alice's, on the first outcome of each market. */
function backed(fixture = match([RESULT]), stake = 1_000): Desk {
  const desk = deskWith(fixture);
  for (const id of desk.book.fixture(1)!.gameIds) desk.place(id, 1, stake);
  return desk;
}

function payouts(markets: Market[], facts: Partial<Fields<"recordFacts">["facts"]>, stake?: number) {
  const desk = backed(match(markets), stake);
  desk.record({ state: "final", ...facts });
  return markets.map((_, at) => desk.bet(at + 1).payout);
}

function waiting(): Desk {
  const desk = inPlay([RESULT], { delayMs: 8_000 });
  desk.answer("placeBet", desk.slip(1, 1, 1_000, { accept: "better" }));
  return desk;
}

function corrected(): Desk {
  const desk = backed();
  finish(desk, 1, 1, 0);
  finish(desk, 1, 0, 1);
  return desk;
}

function withdrawn(participant: number, deduction: number): Desk {
  const desk = backed(RACE);
  desk.accept("withdrawRunner", { fixtureId: 1, participant, deduction, reason });
  return desk;
}

const totalAt = (line: number): Market => market("total", [1.9, 1.9], line);
const betsOf = ({ book }: Desk) => book.bets({ userId: userId(actor) }).items;
const priceOf = ({ book, now }: Desk) => book.cashOutPrice(betId(1), userId(actor), unixMillis(now));

rule("A bet stands once it appears with a number under My bets.", () => {
  const desk = waiting();
  expect(betsOf(desk)).toEqual([]);
  desk.tick(desk.now + 8_000);
  expect(betsOf(desk)).toMatchObject([{ id: 1, status: "open" }]);
});

rule("It is placed at the odds you accepted, and you cannot cancel it.", () => {
  const desk = backed();
  desk.accept("setPrices", { gameId: 1, odds: prices(1.5, 4, 7) });
  expect(desk.answer("placeBet", desk.slip(1, 1, 100, { odds: 20_000 }))).toBe("odds_changed");
  desk.accept("setLimits", { actor, limits: { ...NO_LIMITS, stake: { day: 1 } } });
  expect(desk.bet(1)).toMatchObject({ status: "open", odds: 20_000 });
});

rule("We may refuse any bet or limit its stake.", () => {
  const desk = backed();
  expect(desk.refusal("placeBet", desk.slip(1, 1, 500_000))).toEqual({
    code: "stake_above_cap",
    cap: 99_000,
  });
});

rule("In-play bets may be subject to a delay, which is shown on the bet slip.", () => {
  const { book, now } = waiting();
  expect(book.waitingBets(userId(actor))).toMatchObject([{ decideAt: now + book.fixture(1)!.delayMs }]);
});

rule(
  "A bet is rejected if the market is suspended or closed during the delay, or if the odds move further than you accepted.",
  () => {
    const [stopped, moved] = [waiting(), waiting()];
    for (const type of ["suspendGame", "resumeGame"] as const) stopped.accept(type, { gameId: 1 });
    moved.accept("setPrices", { gameId: 1, odds: prices(1.99, 3.5, 4) });
    expect([stopped, moved].flatMap((desk) => desk.tick(desk.now + 8_000))).toMatchObject([
      { rejection: { code: "betting_closed" } },
      { rejection: { code: "odds_changed" } },
    ]);
  },
);

rule(
  "TV, radio and streams are delayed, so we and other customers may know about a goal before you do.",
  () => {
    const desk = inPlay([RESULT]);
    const slip = desk.slip(1, 1, 100);
    desk.accept("setLive", firstHalf([0, 1]));
    expect(desk.answer("placeBet", slip)).toBe("betting_closed");
  },
);

/** Bets 1 and 2 back either side at 1–0, and then the goal is taken back. */
function cancelledGoal(): Desk {
  const desk = inPlay([RESULT]);
  desk.accept("setLive", firstHalf([1, 0]));
  desk.accept("resumeGame", { gameId: 1, keepPrices: true });
  desk.now += 1;
  for (const outcome of [1, 3]) desk.answer("placeBet", desk.slip(1, outcome, 100));
  desk.tick(desk.now + 5_000);
  desk.accept("setLive", firstHalf([0, 0]));
  return desk;
}

rule(
  "If a goal or red card is overturned, we may void all bets and cash-outs priced on it, whichever side they favour.",
  () => {
    const desk = cancelledGoal();
    const { from, until } = desk.book.inbox.lateBets(unixMillis(desk.now), 9, true, true)[0]!;
    desk.accept("voidFixtureBets", { fixtureId: 1, from, until, reason, inSlices: true });
    expect([1, 2].map((id) => desk.bet(id).status)).toEqual(["void", "void"]);
  },
);

rule("Unless we void them, those bets and cash-outs stand.", () => {
  const desk = cancelledGoal();
  finish(desk, 1, 2, 0);
  expect([1, 2].map((id) => desk.bet(id).status)).toEqual(["won", "lost"]);
});

rule("Match bets are settled on regular time plus stoppage time, unless the market states otherwise.", () => {
  const markets = [RESULT, FIRST_HALF, { ...RESULT, period: "withOvertime" }];
  expect(payouts(markets, { halfTime: [1, 0], score: [1, 1], scoreAfterOvertime: [2, 1] })).toEqual([
    0, 2_000, 2_000,
  ]);
});

rule("Handicaps and totals count from the start of the match.", () => {
  const desk = inPlay([market("handicap", [1.9, 1.9], -1.5)]);
  desk.accept("setLive", firstHalf([1, 0]));
  desk.accept("resumeGame", { gameId: 1, keepPrices: true });
  desk.answer("placeBet", desk.slip(1, 1, 100));
  desk.tick(desk.now + 5_000);
  finish(desk, 1, 2, 0);
  expect(desk.bet(1).status).toBe("won");
});

rule("A winning bet returns the stake multiplied by the odds, rounded down.", () => {
  expect(payouts([TOTAL], { score: [3, 0] }, 101)).toEqual([191]);
});

rule("Pool odds are estimates until betting closes.", () => {
  const desk = deskWith(match([{ ...TOTAL, pricing: { strategy: "tote", prior: [5_000, 5_000] } }]));
  desk.accept("placeBet", desk.slip(1, 1, 1_000, { accept: "any" }));
  const estimate = desk.bet(1).potentialPayout;
  desk.accept("placeBet", desk.slip(1, 2, 90_000, { actor: "bob", accept: "any" }));
  finish(desk, 1, 3, 0);
  expect(desk.bet(1).payout).toBeGreaterThan(estimate);
});

rule("If the result lands exactly on the line, your stake is refunded.", () => {
  expect(payouts([totalAt(3)], { score: [2, 1] })).toEqual([1_000]);
});

rule("A bet on a quarter line can be half won or half lost.", () => {
  expect(payouts([totalAt(2.75), totalAt(3.25)], { score: [2, 1] })).toEqual([1_450, 500]);
});

rule(
  "In a dead heat, the tied selections share the remaining places, and returns are reduced in proportion.",
  () => {
    const desk = backed(race(3, [market("outright", [1.4, 1.4, 1.4], 2)]));
    desk.record({ state: "final", order: [[3], [1, 2]] });
    expect(desk.bet(1).payout).toBe(700);
  },
);

rule("Stakes on void bets are refunded.", () => {
  const desk = backed();
  desk.accept("voidGame", { gameId: 1 });
  expect([desk.bet(1).status, desk.gain()]).toEqual(["void", 0]);
});

rule("If a match is abandoned, markets already decided stand and all others are void.", () => {
  const decided = [TOTAL, market("bothScore", [1.8, 2]), FIRST_HALF];
  const facts = { state: "abandoned", halfTime: [0, 1], score: [3, 1] } as const;
  expect(payouts([...decided, RESULT, totalAt(4.5)], facts)).toEqual([1_900, 1_800, 0, 1_000, 1_000]);
});

rule("A postponed match is treated as abandoned unless a new start time is set within 48 hours.", () => {
  const desk = backed();
  desk.record({ state: "postponed" });
  desk.tick(KICK_OFF + 48 * HOUR - 1);
  expect(desk.bet(1).status).toBe("open");
  desk.tick(KICK_OFF + 48 * HOUR);
  expect(desk.bet(1).status).toBe("void");
});

rule("Bets placed after the actual start are void, unless placed as in-play bets.", () => {
  const desks = [backed(), backed(match([RESULT], { inPlay: true })), waiting()];
  for (const desk of desks) {
    desk.tick(desk.now + 8_000);
    desk.accept("recordStart", { fixtureId: 1, startsAt: KICK_OFF - HOUR, reason });
  }
  expect(desks.map((desk) => desk.bet(1).status)).toEqual(["void", "void", "open"]);
});

rule("Bets on a withdrawn runner are void.", () => {
  expect(withdrawn(1, 0).bet(1)).toMatchObject({ status: "void", payout: 1_000 });
});

rule("Up to 90% may be deducted from the winnings of earlier bets on the other runners.", () => {
  const desk = withdrawn(2, 90);
  desk.record({ state: "final", order: [[1]] });
  expect(desk.bet(1).payout).toBe(1_100);
  expect(() => withdrawn(2, 91)).toThrow(/deduction/);
});

rule("Any deduction is shown on your bet.", () => {
  expect(withdrawn(2, 25).bet(1)).toMatchObject({ deduction: 25 });
});

rule("If a result was incorrect, we resettle the affected bets and reclaim anything paid in error.", () => {
  expect(corrected().gain()).toBe(-1_000);
});

rule(
  "We may void a late bet, replace a bet at incorrect odds with one at the correct odds, and reverse a cash-out at an incorrect price.",
  () => {
    const desk = backed(match([RESULT, TOTAL, FIRST_HALF]));
    desk.accept("cashOut", SALE);
    desk.accept("voidSale", { betId: 1, reason });
    desk.accept("voidBet", { betId: 2, reason });
    desk.accept("voidBet", { betId: 3, odds: 15_000, reason });
    expect([1, 2, 3, 4].map((id) => desk.bet(id).status)).toEqual(["open", "void", "void", "open"]);
    expect(desk.bet(4).odds).toBe(15_000);
  },
);

rule("Every correction appears on your statement.", () => {
  expect(corrected().statement()).toEqual(["stake -1000", "payout 2000", "adjustment -2000"]);
});

rule("Under Account, you can set deposit, stake and loss limits, take a time-out or self-exclude.", () => {
  const answers = [
    { deposit: { day: 99 } },
    { stake: { day: 99 } },
    { loss: { day: 99 } },
    { excludedUntil: KICK_OFF + DAY },
  ].map((limit) => {
    const desk = deskWith(match([RESULT]));
    desk.accept("setLimits", { actor, limits: { ...NO_LIMITS, ...limit } });
    return limit.deposit
      ? desk.answer("deposit", { actor, amount: 100 })
      : desk.answer("placeBet", desk.slip(1, 1, 100));
  });
  expect(answers).toEqual(["limit_reached", "limit_reached", "limit_reached", "excluded"]);
});

rule("You cannot end a time-out or self-exclusion early, and open bets stand during both.", () => {
  const desk = backed();
  desk.accept("setLimits", { actor, limits: { ...NO_LIMITS, excludedUntil: KICK_OFF + 7 * DAY } });
  desk.answer("setLimits", { actor, limits: NO_LIMITS });
  desk.tick(KICK_OFF + 6 * DAY);
  finish(desk, 1, 1, 0);
  expect([desk.answer("deposit", { actor, amount: 100 }), desk.gain()]).toEqual(["excluded", 1_000]);
});

rule("A void leg is settled at odds of 1.", () => {
  const desk = fundedDesk();
  place(desk, 1_000, DOUBLE);
  desk.record({ state: "abandoned" });
  finish(desk, 2, 1, 0);
  expect(multiple(desk, 1).payout).toBe(2_000);
});

rule("Related selections cannot be combined as separate legs.", () => {
  const desk = fundedDesk();
  expect(desk.answer("placeMultiple", orderOf(desk, 100, DOUBLE.with(1, [3, 1])))).toBe("not_combinable");
});

rule("The maximum total payout across your open accumulators is N.", () => {
  const desk = fundedDesk();
  desk.accept("setRules", { multiples: { payoutMax: 10_000 }, reason });
  place(desk, 1_000, DOUBLE);
  expect(preview(desk, orderOf(desk, 1, DOUBLE)).cap).toBe(1_500);
});

rule("Cashing out settles your bet for the amount shown, but is not always available.", () => {
  const [desk, stopped] = [backed(), backed()];
  const shown = priceOf(desk);
  desk.accept("cashOut", SALE);
  finish(desk, 1, 1, 0);
  expect(shown).toMatchObject({ price: 1_000 + desk.gain() });
  stopped.accept("suspendGame", { gameId: 1 });
  expect(stopped.answer("cashOut", SALE)).toBe("betting_closed");
});

rule("On fixed-odds markets, we offer the current value of your bet less a N margin.", () => {
  const desk = backed(match([market("total", [3, 1.4], 2.5)]));
  desk.accept("setPrices", { gameId: 1, odds: prices(2, 2) });
  expect(priceOf(desk)).toMatchObject({ price: 0.96 * 1_500 });
});

test("every sentence of the rules has an example", () => {
  expect(covered).toEqual(SENTENCES);
});
