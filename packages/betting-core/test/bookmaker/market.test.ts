// @module-tag feature
import { describe, expect, test, vi } from "vitest";
import { stateOf } from "../../src/all-features/state-of.ts";
import { type Bookmaker, type BookmakerOptions, checkBook, openBookmaker } from "../../src/index.ts";
import { DAY } from "../fixtures.ts";
import { NOON, refusalOf } from "./desk.ts";
import { LOGS } from "./logs.ts";

const START = 100_000;
const PEOPLE = ["ann", "bob", "maker"];
const RAIN = { text: "Will it rain?", answers: ["Yes", "No"] };
const MOVING = { ...RAIN, odds: "moving" } as const;
const FUNDED = { ...MOVING, creator: "maker", subsidyCents: 1_000 };
const question = "question-1";
const [ann, bob] = ["ann", "bob"].map((customer) => ({ customer, question, pick: "Yes" })) as [Order, Order];
const STAFF = { actor: "system", reason: "A test" };

type Order = { customer: string; question: string; pick: string };

function market(offer: Parameters<Bookmaker["ask"]>[0] | null = FUNDED, options: BookmakerOptions = {}) {
  const time = { now: NOON };
  const book = openBookmaker({ clock: () => time.now, ...options });
  if (options.welcomeCents === undefined)
    for (const customer of PEOPLE) book.deposit({ customer, amountCents: START });
  if (offer !== null) book.ask(offer);
  const gains = () => (checkBook(book.core), PEOPLE.map((each) => book.account(each).balanceCents - START));
  return { book, time, gains };
}

test("a stake that is due more than the longest odds is refused, and the least one sells for its cost", () => {
  const { book } = market({ ...FUNDED, subsidyCents: START, chances: [0.0001, 0.9999] });
  for (const call of [
    () => book.bet({ ...ann, stakeCents: 39 }),
    () => book.quote({ question, pick: "Yes", stakeCents: 39 }),
  ])
    expect(refusalOf(call).message).toBe("The least stake is 40 cents.");
  expect(book.bet({ ...ann, stakeCents: 40 }).salePriceCents).toBe(39);
});

describe("a call-off", () => {
  test.each([FUNDED, MOVING, { ...RAIN, odds: [1.9, 1.9] }])(
    "undoes the sales, which a result brings back: %j",
    (offer) => {
      const { book, gains } = market(offer);
      const bet = book.bet({ ...ann, stakeCents: 500 });
      book.bet({ ...bob, stakeCents: 2_000 });
      const { payoutCents } = book.sell({ customer: "ann", bet });
      const { index } = book.core;
      book.callOff({ question });
      expect([gains(), book.core.index - index]).toEqual([[0, 0, 0], 1]);
      expect(book.findBet(bet)).toMatchObject({ status: "void", payoutCents: 500 });
      book.settle({ question, answer: "No", reason: "It did not rain" });
      expect(book.findBet(bet)).toMatchObject({ status: "cashedOut", payoutCents });
      expect(gains().slice(0, 2)).toEqual([payoutCents! - 500, -2_000]);
    },
  );

  test.each([FUNDED, MOVING])("leaves the odds and chances as they were at the close: %j", (offer) => {
    const { book } = market(offer);
    book.bet({ ...ann, stakeCents: 3_000 });
    book.bet({ ...bob, pick: "No", stakeCents: 200 });
    book.sell({ ...ann, priceCents: 0 });
    const { answers } = book.closeBetting({ question });
    expect(book.callOff({ question }).answers).toEqual(answers);
    expect(() => book.settle({ question, answer: "No" })).toThrow("settle it with a reason");
    book.settle({ question, answer: "No", reason: "It did not rain" });
    expect(book.callOff({ question, reason: "It is unclear", undoCorrection: 1 }).answers).toEqual(answers);
  });

  test("and its correction take linear work, also for a trader with a welcome gift", () => {
    const [few, many] = [100, 200].map((bets) => {
      const { book } = market({ ...FUNDED, subsidyCents: START }, { welcomeCents: START });
      for (let bet = 0; bet < bets; bet++) book.bet({ ...ann, stakeCents: 10 });
      book.sell({ ...ann, priceCents: 0 });
      const reads = vi.spyOn(stateOf.get(book.core)!.bets.outcome, "get");
      book.callOff({ question });
      book.settle({ question, answer: "No", reason: "It did not rain" });
      return reads.mock.calls.length;
    });
    expect(many! / few!).toBeLessThan(2.2);
  });

  test("is undone for the first list of questions only, however many tickets were sold", () => {
    const { book } = market({ ...FUNDED, subsidyCents: START });
    for (let bet = 0; bet < 50; bet++) book.bet({ ...ann, stakeCents: 10 });
    book.sell({ ...ann, priceCents: 0 });
    book.callOff({ question });
    const first = book.questions();
    const reads = vi.spyOn(stateOf.get(book.core)!.bets.stake, "get");
    expect([book.questions(), [book.findQuestion(question)]]).toEqual([first, first]);
    expect(reads).toHaveBeenCalledTimes(0);
  });

  test("leaves the sales of a game that ask has not opened", () => {
    const { book, gains } = market(null);
    const pricing = { strategy: "lmsr", virtualStake: 10_000, margin: 10_000 };
    book.apply({
      type: "createGame",
      actor: "system",
      question: "Rain?",
      category: "real",
      outcomes: RAIN.answers,
      pricing,
    } as never);
    book.sell({ customer: "ann", bet: book.bet({ ...ann, stakeCents: 1_000 }) });
    book.callOff({ question });
    expect(gains()).toEqual([-69, 0, 0]);
  });
});

describe("a position", () => {
  test("of ten tickets has one price, which shows no profit", () => {
    const { book } = market({ ...FUNDED, subsidyCents: 10_000 });
    const tickets = Array.from({ length: 10 }, () => book.bet({ ...ann, stakeCents: 2_000 }));
    const potentialPayoutCents = tickets.reduce((sum, each) => sum + each.potentialPayoutCents, 0);
    expect(book.positions("ann")).toEqual([
      {
        question,
        pick: "Yes",
        stakeLeftCents: 20_000,
        potentialPayoutCents,
        salePriceCents: 19_997,
        profitCents: -3,
        total: { stakeLeftCents: 20_000, salePriceCents: 19_997, profitCents: -3 },
      },
    ]);
    expect(book.positions("bob")).toEqual([]);
  });

  test.each([3, 50, 1_000, 1e6, 1e9])(
    "of 1000 sells at once for 998 or more under a subsidy of %i",
    (subsidyCents) => {
      const { book } = market(null);
      book.deposit({ customer: "maker", amountCents: 1e9 });
      book.ask({ ...FUNDED, subsidyCents });
      book.bet({ ...ann, stakeCents: 1_000 });
      expect(book.salePrice(ann)).toBeGreaterThanOrEqual(998);
    },
  );

  test("is sold from its oldest bet on, and keeps the profit of what is sold", () => {
    const { book } = market();
    const [first, second] = [300, 400].map((stakeCents) => book.bet({ ...ann, stakeCents }));
    book.bet({ ...ann, pick: "No", stakeCents: 100 });
    const { priceCents } = book.sell({ ...ann, stakeCents: 350, priceCents: 0 });
    expect([book.findBet(first!)!.status, book.findBet(second!)!.stakeLeftCents]).toEqual(["cashedOut", 350]);
    const rest = book.sell({ ...ann, priceCents: 0 }).priceCents;
    expect(book.positions("ann")[0]).toMatchObject({
      stakeLeftCents: 0,
      salePriceCents: 0,
      profitCents: priceCents + rest - 700,
    });
  });

  test("that is worthless shows its loss, and can be sold, also as a ticket", () => {
    const { book } = market({ ...FUNDED, subsidyCents: 100 });
    const bet = book.bet({ ...ann, stakeCents: 10 });
    book.bet({ ...ann, stakeCents: 10 });
    book.bet({ ...bob, pick: "No", stakeCents: 5_000 });
    expect(book.positions("ann")).toMatchObject([{ salePriceCents: 0, profitCents: -20 }]);
    expect(refusalOf(() => book.sell({ customer: "ann", bet, priceCents: 1 })).code).toBe("price_changed");
    expect(book.sell({ customer: "ann", bet })).toMatchObject({ status: "cashedOut", payoutCents: 0 });
    expect(book.sell({ ...ann, priceCents: 0 })).toEqual({ priceCents: 0 });
    expect(book.positions("ann")).toEqual([]);
  });

  test("can be sold after sellers have gained far more than the house's reserve", () => {
    const { book } = market(MOVING, { marketRiskCents: 500 });
    for (let round = 0; round < 60; round++) {
      const pick = RAIN.answers[round % 2]!;
      const bet = book.bet({ ...ann, pick, stakeCents: 80 });
      book.bet({ ...bob, pick, stakeCents: 250 });
      book.sell({ customer: "ann", bet });
    }
    expect(book.account("ann").balanceCents).toBeGreaterThan(START + 1_000);
    checkBook(book.core);
  });

  test("says why it cannot be sold, also to a retry", () => {
    const { book } = market();
    book.bet({ ...ann, stakeCents: 100 });
    const sale = (more: object) => refusalOf(() => book.sell({ ...ann, priceCents: 0, ...more }));
    expect(sale({ pick: "No" }).message).toBe("The customer holds nothing on this answer.");
    expect(sale({ stakeCents: 101, key: "a" }).message).toContain("only 100 cents");
    expect(sale({ stakeCents: 101, key: "a" }).rejection).toEqual({
      code: "part_not_offered",
      stakeLeft: 100,
    });
    for (let part = 0; part < 10; part++) book.sell({ ...ann, stakeCents: 1, priceCents: 0 });
    expect(sale({ stakeCents: 1 }).message).toContain("ten parts");
    book.closeBetting({ question });
    expect(sale({}).code).toBe("betting_closed");
    expect(book.positions("ann")).toMatchObject([
      { stakeLeftCents: 90, salePriceCents: null, profitCents: null },
    ]);
  });
});

describe("shares", () => {
  test.each([FUNDED, { ...RAIN, odds: [1.9, 1.9] }])(
    "pay their part of each payout, and can be corrected: %j",
    (offer) => {
      const { book, gains } = market(offer);
      const yes = book.bet({ ...ann, stakeCents: 3_001 }).potentialPayoutCents;
      const no = book.bet({ ...bob, pick: "No", stakeCents: 707 }).potentialPayoutCents;
      for (const percent of [70, 33, 100]) {
        const answer = { yes: percent / 100, No: 1 - percent / 100 };
        const { answers } = book.settle({ question, answer, reason: "A recount" });
        expect(gains().slice(0, 2)).toEqual([
          Math.floor((yes * percent) / 100) - 3_001,
          Math.floor((no * (100 - percent)) / 100) - 707,
        ]);
        expect([answers[0]!.hasWon, answers[0]!.share]).toEqual([
          true,
          percent === 100 ? undefined : percent / 100,
        ]);
      }
    },
  );

  test.each([
    [["Yes", "Yes", "Yes", "No"], 'names "Yes" twice'],
    [{ Yes: 0.5, YES: 0.5 }, 'names "YES" twice'],
    [{ Yes: 70, No: 30 }, "a share from 0 to 1"],
    [{ Yes: 0.7, No: 0.29 }, "add up to 1, not to 0.99"],
    [{}, "add up to 1, not to 0"],
    [{ Yes: 0.5, Maybe: 0.5 }, 'no answer "Maybe"'],
  ])("%j is refused, and betting stays open", (answer, message) => {
    const { book } = market();
    expect(() => book.settle({ question, answer })).toThrow(message);
    expect(book.findQuestion(question)!.status).toBe("open");
  });

  test("are not for a pool, and halves are not for a question", () => {
    const { book } = market(RAIN);
    expect(() => book.settle({ question, answer: { Yes: 0.7, No: 0.3 } })).toThrow("a pool takes no shares");
    book.closeBetting({ question: book.ask(FUNDED) });
    const halves = { type: "settleGame", actor: "system", gameId: 2, grades: ["halfWon", "halfLost"] };
    expect(() => book.apply(halves as never)).toThrow("no halves");
  });
});

describe("a subsidy", () => {
  test("sets the depth at any scale", () => {
    const [small, large] = [100, 50_000].map((subsidyCents) => {
      const { book } = market({ ...FUNDED, subsidyCents });
      book.bet({ ...ann, stakeCents: subsidyCents / 2 });
      return book.findQuestion(question)!.answers[0]!.chance!;
    });
    expect(large).toBe(0.6464);
    expect(small).toBeCloseTo(large!, 2);
  });

  test("wins its creator nothing from the house, and no rank", () => {
    const { book, gains } = market();
    book.bet({ ...ann, customer: "maker", stakeCents: 9_000 });
    expect(book.settle({ question, answer: "Yes" })).toMatchObject({
      creator: "maker",
      subsidyCents: 1_000,
      returnedCents: 2,
    });
    expect([gains(), book.leaderboard()]).toMatchObject([[0, 0, 0], [{ customer: "maker", profitCents: 0 }]]);
    expect(book.history("maker").items.filter(({ cause }) => cause === "subsidy")).toMatchObject([
      { amountCents: 2, question },
      { amountCents: -1_000, question },
    ]);
  });

  test.each(["stake", "loss"])("counts for the %s limit until a call-off returns it", (limit) => {
    const { book } = market(null);
    book.apply({
      type: "setLimits",
      actor: "maker",
      limits: { deposit: {}, stake: {}, loss: {}, [limit]: { day: 1_500 } },
    } as never);
    book.ask(FUNDED);
    const tooMuch = () =>
      refusalOf(() => book.ask({ ...FUNDED, subsidyCents: 501, key: "second" })).rejection;
    for (const rejection of [tooMuch(), tooMuch()])
      expect(rejection).toMatchObject({ code: "limit_reached", limit, remaining: 500 });
    expect(refusalOf(() => book.bet({ ...ann, customer: "maker", stakeCents: 501 })).code).toBe(
      "limit_reached",
    );
    book.callOff({ question });
    expect(book.ask({ ...FUNDED, subsidyCents: 1_500 }).status).toBe("open");
  });

  test("is refused above the balance, and during a break", () => {
    const { book } = market(null);
    expect(refusalOf(() => book.ask({ ...FUNDED, subsidyCents: START + 1 })).code).toBe(
      "insufficient_balance",
    );
    const limits = { deposit: {}, stake: {}, loss: {}, excludedUntil: NOON + DAY };
    book.apply({ type: "setLimits", actor: "maker", limits } as never);
    expect([refusalOf(() => book.ask(FUNDED)).code, book.questions()]).toEqual(["excluded", []]);
  });

  test("frees only the part of a welcome gift that it loses", () => {
    const { book } = market(FUNDED, { welcomeCents: 1_000 });
    book.deposit({ customer: "maker", amountCents: 70 });
    const money = () => book.account("maker");
    expect(money()).toMatchObject({ balanceCents: 70, withdrawableCents: 70, openStakeCents: 1_000 });
    book.settle({ question, answer: "Yes" });
    expect(money()).toMatchObject({ balanceCents: 1_070, withdrawableCents: 70 });
    const second = book.ask(FUNDED);
    book.bet({ ...ann, question: second, stakeCents: 1_000 });
    const { returnedCents } = book.settle({ question: second, answer: "Yes" });
    expect(money()).toMatchObject({ balanceCents: 70 + returnedCents!, withdrawableCents: 70 });
  });

  test("counts as the creator's money for an allowance", () => {
    const { book } = market(FUNDED, { playMoney: true, welcomeCents: 1_000, allowanceCents: 1_000 });
    expect(book.claimAllowance({ customer: "maker" }).amountCents).toBe(0);
  });

  test("holds up a season, and a later correction changes no balance", () => {
    const { book, gains } = market(FUNDED, { playMoney: true, welcomeCents: START });
    expect(refusalOf(() => book.startSeason({ season: 2 })).code).toBe("bets_open");
    for (const order of [ann, bob]) book.bet({ ...order, stakeCents: 500 });
    book.sell({ ...ann, priceCents: 0 });
    book.settle({ question, answer: "Yes" });
    book.startSeason({ season: 2 });
    book.callOff({ question, reason: "Unclear" });
    expect([gains(), book.leaderboard({ season: 1 }), book.leaderboard({ season: 2 })]).toEqual([
      [0, 0, 0],
      [],
      [],
    ]);
  });

  test("cannot be exceeded by staff", () => {
    const { book } = market({ ...FUNDED, answers: ["Yes", "No", "Snow"] });
    book.bet({ ...bob, pick: "Snow", stakeCents: 5_000 });
    book.bet({ ...ann, stakeCents: 500 });
    const codeOf = (command: object) =>
      refusalOf(() => book.apply({ ...STAFF, force: true, ...command } as never)).code;
    expect(codeOf({ type: "voidBet", betId: 1 })).toBe("margin_exceeded");
    expect(codeOf({ type: "withdrawOutcome", gameId: 1, outcome: "opt3" })).toBe("margin_exceeded");
    expect(codeOf({ type: "voidBets", gameId: 1, from: 0, until: NOON + 1 })).toBe("invalid_request");
    book.settle({ question, answer: "Snow" });
    expect(codeOf({ type: "voidBet", betId: 1 })).toBe("wrong_status");
  });

  test.each([
    [{ ...MOVING, creator: "maker" }, "both creator and subsidyCents"],
    [{ ...FUNDED, odds: "pool" }, "a subsidy is for moving odds"],
    [{ ...FUNDED, depth: "room" }, "leave depth out"],
  ])("%j is a mistake", (offer, message) => {
    expect(() => market(offer as never)).toThrow(message);
  });
});

describe("the chances", () => {
  test("of the remaining answers add up to 1", () => {
    const { book } = market({ ...FUNDED, answers: ["Yes", "No", "Snow"] });
    book.apply({ type: "withdrawOutcome", ...STAFF, gameId: 1, outcome: "opt3" } as never);
    expect(book.findQuestion(question)!.answers.map(({ chance }) => chance)).toEqual([0.5, 0.5, 0]);
    expect(book.chanceHistory(question).map(({ chances }) => chances)).toEqual([
      [0.3333, 0.3333, 0.3333],
      [0.5, 0.5, 0],
    ]);
    expect(refusalOf(() => book.settle({ question, answer: { Yes: 0.5, Snow: 0.5 } })).code).toBe(
      "outcome_withdrawn",
    );
  });

  test.each([998, 999, 1_000, 2_501])(
    "of %i bets make at most 1000 points, from the opening to the last bet",
    (bets) => {
      const { book, time } = market();
      for (let bet = 1; bet <= bets; bet++) {
        time.now++;
        book.bet({ ...ann, pick: RAIN.answers[bet % 2]!, stakeCents: 10 + (bet % 7) });
      }
      const points = book.chanceHistory(question);
      const chances = book.findQuestion(question)!.answers.map(({ chance }) => chance);
      expect(points.length).toBeLessThanOrEqual(1_000);
      expect(points.length).toBeGreaterThan(500);
      expect([points[0], points.at(-1)]).toEqual([
        { at: new Date(NOON), chances: [0.5, 0.5] },
        { at: new Date(time.now), chances },
      ]);
    },
  );

  test("of a pool do not exist", () => {
    expect(() => market(RAIN).book.chanceHistory(question)).toThrow('odds: "moving"');
  });
});

test("a pool pays each winner their exact share, as their ticket has said", () => {
  const { book, gains } = market(RAIN);
  book.deposit({ customer: "ann", amountCents: 150_000 });
  const bet = book.bet({ ...ann, stakeCents: 250_000 });
  book.bet({ ...bob, pick: "No", stakeCents: 20 });
  expect(book.findBet(bet)!.potentialReturnCents).toBe(250_020);
  book.settle({ question, answer: "Yes" });
  expect(gains()).toEqual([150_020, -20, 0]);
});

test("the questions of version 8 keep their rules, and their keys, after the upgrade", () => {
  const { book, gains } = market({ ...MOVING, key: "rain" }, { version: 8 });
  const pool = book.ask(RAIN);
  book.bet({ ...bob, question: pool, stakeCents: 300 });
  book.bet({ ...bob, question: pool, pick: "No", stakeCents: 700 });
  const bet = book.bet({ ...ann, stakeCents: 1_000 });
  expect(refusalOf(() => book.ask(FUNDED)).message).toContain("upgrade()");
  book.upgrade();
  expect(book.ask({ ...MOVING, key: "rain" }).id).toBe(question);
  expect(book.positions("ann")).toMatchObject([{ stakeLeftCents: 1_000, salePriceCents: null }]);
  expect(refusalOf(() => book.salePrice(ann)).message).toContain("one by one");
  expect(() => book.settle({ question, answer: { Yes: 0.7, No: 0.3 } })).toThrow("version 9");
  book.sell({ customer: "ann", bet });
  book.callOff({ question });
  book.settle({ question: pool, answer: "Yes" });
  expect(gains()).toEqual([-69, -1, 0]);
});

test.each(Object.keys(LOGS))("a market survives its restarts in: %s", { timeout: 120_000 }, async (kind) => {
  const open = await LOGS[kind]!();
  const options = { clock: () => NOON, welcomeCents: START };
  let book = await open(options);
  const gains = async () =>
    (await Promise.all(PEOPLE.map((each) => book.account(each)))).map((each) => each.availableCents - START);
  await book.ask({ ...FUNDED, key: "rain" });
  for (const order of [ann, ann, bob]) await book.bet({ ...order, stakeCents: 400 });
  const sale = { ...ann, priceCents: (await book.positions("ann"))[0]!.salePriceCents!, key: "sale" };
  expect(await book.salePrice(ann)).toBe(sale.priceCents);
  await book.sell(sale);
  await book.close();

  book = await open(options);
  expect([(await book.ask({ ...FUNDED, key: "rain" })).id, (await book.sell(sale)).priceCents]).toEqual([
    question,
    sale.priceCents,
  ]);
  expect(await gains()).toEqual([sale.priceCents - 800, -400, -1_000]);
  expect(await book.chanceHistory(question)).toHaveLength(5);
  const { returnedCents, payouts } = await book.settle({ question, answer: { Yes: 0.7, No: 0.3 } });
  expect(await gains()).toEqual([...payouts.map(({ profitCents }) => profitCents), returnedCents! - 1_000]);
  await book.callOff({ question, reason: "Unclear" });
  expect(await gains()).toEqual([0, 0, 0]);
});
