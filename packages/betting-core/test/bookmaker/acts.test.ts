// The everyday acts of `Bookmaker`, to the cent.
import { describe, expect, test } from "vitest";
import { budget } from "@quorumbook/test-support/budget";
import {
  BOOK_VERSION,
  checkBook,
  createBook,
  loadBookmaker,
  minorUnits,
  openBookmaker,
  SYSTEM,
  unixMillis,
  userId,
} from "../../src/index.ts";
import { desk, NOON, ODDS, refusalOf } from "./desk.ts";

const single = { customer: "ann", match: "derby", pick: "home", stakeCents: 1000 };
const picks = [
  { match: "derby", pick: "home" },
  { match: "north", pick: "Over 2.5" },
  { match: "south", pick: "draw" },
];

test("a book opens at the newest version, and settles a match without a start by the wall clock", () => {
  const book = openBookmaker();
  const match = book.offerMatch({ home: "Arsenal", away: "Chelsea", odds: ODDS });
  book.deposit({ customer: "ann", amountCents: 5000 });
  const bet = book.bet({ ...single, match });
  expect(match).toMatchObject({ startsAt: null, status: "open" });
  expect(book.settle({ match, score: [2, 1] })).toMatchObject({ status: "settled", score: [2, 1] });
  expect(book.findBet(bet)).toMatchObject({ status: "won", payoutCents: 2100, salePriceCents: null });
  expect(book.account("ann").balanceCents).toBe(6100);
  expect(book.core.version).toBe(BOOK_VERSION);
  expect(Math.abs(bet.placedAt.getTime() - Date.now())).toBeLessThan(60_000);
  checkBook(book.core);
});

describe("a bet", () => {
  test.each([
    ["home", "Result", "Arsenal", 2.1],
    ["Draw", "Result", "Draw", 3.4],
    ["AWAY", "Result", "Chelsea", 3.6],
    ["chelsea", "Result", "Chelsea", 3.6],
    ["under 2.5", "Total 2.5", "Under 2.5", 1.95],
  ])("on %s backs its outcome", (asked, market, pick, odds) => {
    expect(desk().book.bet({ ...single, pick: asked }).picks).toEqual([
      { match: "derby", market, pick, odds },
    ]);
  });

  test("needs the name of its market only where the pick is in doubt", () => {
    const { book } = desk();
    const markets = [
      { type: "total", line: 2.5, period: "firstHalf", odds: [6, 1.1] },
      { type: "drawNoBet", odds: [1.5, 2.5] },
    ] as const;
    book.offerMatch({ id: "derby", home: "Arsenal", away: "Chelsea", odds: ODDS, markets });
    expect(book.bet(single).picks[0]!.market).toBe("Result");
    expect(book.bet({ ...single, market: "draw no bet" }).picks[0]!.odds).toBe(1.5);
    const over = { ...single, pick: "Over 2.5" };
    expect(refusalOf(() => book.bet(over)).message).toContain('"Total 2.5", "Total 2.5, first half"');
    expect(book.bet({ ...over, market: "Total 2.5, first half" }).picks[0]!.odds).toBe(6);
  });

  test("takes risen odds, and is refused at fallen ones", () => {
    const { book } = desk();
    expect(book.bet({ ...single, odds: 2.09 }).potentialPayoutCents).toBe(2100);
    expect(refusalOf(() => book.bet({ ...single, odds: 2.11 }))).toMatchObject({
      code: "odds_changed",
      message: expect.stringContaining("now 2.1."),
    });
  });

  test("with a key is placed once, also after the odds have moved and the match has ended", () => {
    const { book, balance, kickOff } = desk();
    const first = book.bet({ ...single, key: "one" });
    book.offerMatch({ id: "derby", home: "Arsenal", away: "Chelsea", odds: { ...ODDS, home: 1.8 } });
    expect(book.bet(single).picks[0]!.odds).toBe(1.8);
    kickOff();
    book.settle({ match: "derby", score: [0, 0] });
    expect(book.bet({ ...single, key: "one" })).toMatchObject({ id: first.id, status: "lost" });
    expect(balance()).toBe(8000);
    expect(refusalOf(() => book.bet({ ...single, key: "one", stakeCents: 5 })).code).toBe(
      "idempotency_conflict",
    );
  });

  test("is taken until the millisecond before the start", () => {
    const { book, time, kickOff } = desk();
    time.now = kickOff() - 1;
    expect(book.bet(single).status).toBe("open");
    kickOff();
    expect(book.findMatch("derby")).toMatchObject({ status: "closed" });
    expect(refusalOf(() => book.bet(single)).code).toBe("betting_closed");
    time.now = NOON;
    expect(refusalOf(() => book.bet(single)).code, "a clock that goes back opens nothing").toBe(
      "betting_closed",
    );
  });

  test("may stake what the match shows as most, and the house then loses no more than its risk", () => {
    const { book, kickOff } = desk({ marketRiskCents: 1_100 });
    const most = book.findMatch("derby")!.markets[0]!.outcomes[0]!.stakeMaxCents;
    expect(refusalOf(() => book.bet({ ...single, stakeCents: most + 1 })).message).toContain(
      `at most ${most} cents`,
    );
    book.bet({ ...single, stakeCents: most });
    kickOff();
    book.settle({ match: "derby", score: [1, 0] });
    expect(book.house().customersCents).toBe(11_100);
  });
});

describe("a combined bet", () => {
  test("is paid when the last result returns, and goes on without a match that is called off", () => {
    const { book, balance, kickOff } = desk();
    const bet = book.combine({ customer: "ann", picks, stakeCents: 100 });
    expect(bet).toMatchObject({ id: "multiple-1", potentialPayoutCents: 1356 });
    expect(book.callOff({ match: "south" }).status).toBe("calledOff");
    kickOff();
    book.settle({ match: "derby", score: [1, 0] });
    expect(book.findBet(bet.id)!.status).toBe("open");
    book.settle({ match: "north", score: [2, 1] });
    expect(balance()).toBe(10_000 - 100 + 399);
    checkBook(book.core);
  });

  test("with folds is a system, whose lines each cost the stake", () => {
    const { book } = desk();
    expect(book.combine({ customer: "ann", picks, stakeCents: 100, folds: [2] }).stakeCents).toBe(300);
  });

  test("is paid at once even among more than one tick visits", () => {
    const { book, kickOff } = desk({ welcomeCents: 10 });
    const count = budget(1100, 1100, 20);
    for (let number = 1; number <= count; number++)
      book.combine({ customer: `c${number}`, picks: picks.slice(0, 2), stakeCents: 10 });
    kickOff();
    book.settle({ match: "derby", score: [1, 0] });
    book.settle({ match: "north", score: [3, 0] });
    expect(book.account(`c${count}`).balanceCents).toBe(39);
  });

  test("names the pick that is refused", () => {
    const { book } = desk();
    const twice = [picks[0]!, { match: "derby", pick: "Over 2.5" }];
    expect(refusalOf(() => book.combine({ customer: "ann", picks: twice, stakeCents: 100 })).message).toMatch(
      /^picks\[1\]: /,
    );
  });
});

test.each(["single", "multiple"])("a %s sells once, for its shown price, and only by its owner", (kind) => {
  const { book, balance } = desk();
  const bet =
    kind === "single" ? book.bet(single) : book.combine({ customer: "ann", picks, stakeCents: 1000 });
  const priceCents = bet.salePriceCents!;
  expect(refusalOf(() => book.sell({ customer: "bob", bet })).code).toBe("bet_not_found");
  expect(refusalOf(() => book.sell({ customer: "ann", bet, priceCents: priceCents + 1 })).code).toBe(
    "price_changed",
  );
  expect(book.sell({ customer: "ann", bet, priceCents })).toMatchObject({
    status: "cashedOut",
    payoutCents: priceCents,
  });
  expect(refusalOf(() => book.sell({ customer: "ann", bet: bet.id })).code).toBe("bet_closed");
  expect(balance()).toBe(9000 + priceCents);
});

test.each(["single", "system"])("a part of a %s sells for its price, and the rest stays open", (kind) => {
  const { book, balance } = desk();
  const bet =
    kind === "single"
      ? book.bet({ ...single, stakeCents: 900 })
      : book.combine({ customer: "ann", picks, stakeCents: 300, folds: [2] });
  const part = { customer: "ann", bet, stakeCents: 300 };
  const priceCents = book.salePrice(part);
  expect(priceCents).toBe(Math.floor(bet.salePriceCents! / 3));
  const rest = { stakeLeftCents: 600, potentialPayoutLeftCents: (2 * bet.potentialPayoutCents) / 3 };
  for (let repeat = 0; repeat < 2; repeat++)
    expect(book.sell({ ...part, priceCents, key: "a-third" })).toMatchObject({ status: "open", ...rest });
  expect(balance()).toBe(9100 + priceCents);
  const tooMuch = { ...part, stakeCents: 603 };
  for (const act of [() => book.salePrice(tooMuch), () => book.sell(tooMuch)])
    expect(refusalOf(act).code).toBe("part_not_offered");
  expect(book.sell({ customer: "ann", bet })).toMatchObject({
    status: "cashedOut",
    payoutCents: balance() - 9100,
  });
});

test("a part of a system is the same on each of its lines", () => {
  const { book } = desk();
  const bet = book.combine({ customer: "ann", picks, stakeCents: 300, folds: [2] });
  expect(() => book.sell({ customer: "ann", bet, stakeCents: 100 })).toThrow("must be a multiple of 3");
});

describe("a result", () => {
  test("before the start is refused with the remedy, which works and keeps the bets", () => {
    const { book, balance } = desk();
    book.bet(single);
    expect(refusalOf(() => book.settle({ match: "derby", score: [1, 0] })).message).toContain("closeBetting");
    expect(book.closeBetting({ match: "derby" }).status).toBe("closed");
    expect(refusalOf(() => book.bet(single)).code).toBe("betting_closed");
    book.settle({ match: "derby", score: [1, 0] });
    expect(balance()).toBe(11_100);
  });

  test("is paid once, and corrected only with a reason", () => {
    const { book, balance, kickOff } = desk();
    book.bet(single);
    kickOff();
    for (let time = 0; time < 2; time++) book.settle({ match: "derby", score: [1, 0] });
    expect(refusalOf(() => book.settle({ match: "derby", score: [1, 1] })).message).toContain(
      "give a reason",
    );
    expect(balance()).toBe(11_100);
    book.settle({ match: "derby", score: [1, 1], reason: "A late goal" });
    expect(balance()).toBe(9000);
  });

  test("that is refused leaves a match without a start open", () => {
    const { book } = desk();
    const markets = [{ type: "total", line: 0.5, period: "firstHalf", odds: [1.4, 2.8] }] as const;
    const match = book.offerMatch({ home: "Ajax", away: "PSV", odds: ODDS, markets });
    expect(refusalOf(() => book.settle({ match, score: [1, 0] })).message).toContain("halfTime");
    expect(book.findMatch(match)).toEqual(match);
    expect(book.settle({ match, score: [1, 0], halfTime: [0, 0] }).status).toBe("settled");
  });

  test("of a draw returns the stakes where no draw was offered", () => {
    const { book, balance } = desk();
    const match = book.offerMatch({
      home: "Lakers",
      away: "Celtics",
      odds: { home: 1.9, draw: null, away: 1.9 },
    });
    book.bet({ ...single, match });
    book.settle({ match, score: [101, 101] });
    expect(balance()).toBe(10_000);
  });
});

test("a welcome gift can be staked, and only a deposit withdrawn", () => {
  const { book } = desk({ welcomeCents: 500 });
  expect(book.account("nobody").balanceCents).toBe(0);
  expect(refusalOf(() => book.withdraw({ customer: "ann", amountCents: 10_001 })).message).toContain(
    "can withdraw 10000",
  );
  expect(book.withdraw({ customer: "ann", amountCents: 10_000 }).balanceCents).toBe(500);
});

test("the lists have every match and bet, over more than a page", () => {
  const { book } = desk();
  book.combine({ customer: "ann", picks, stakeCents: 100 });
  for (let number = 0; number < 201; number++) book.bet({ ...single, stakeCents: 10 });
  const ids = book.bets("ann").map(({ id }) => id);
  expect([ids.length, ids[0], ids.at(-1)]).toEqual([202, "single-201", "multiple-1"]);
  expect(book.matches().map(({ id }) => id)).toEqual(["derby", "north", "south"]);
  expect([book.findMatch("none"), book.findBet("single-202"), book.findBet("x")]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

describe("saving", () => {
  test("takes the book as it is at the call, and the copy goes on like the original", async () => {
    const { book, clock, kickOff } = desk();
    book.bet({ ...single, key: "one" });
    book.offerMatch({ home: "Ajax", away: "PSV", odds: ODDS });
    const digest = book.core.digest();
    const saving = book.save();
    book.combine({ customer: "ann", picks, stakeCents: 100 });
    const copy = await loadBookmaker(await saving, { clock });
    expect(copy.core.digest()).toBe(digest);
    copy.combine({ customer: "ann", picks, stakeCents: 100 });
    kickOff();
    for (const each of [book, copy]) {
      each.bet({ ...single, key: "one" });
      each.settle({ match: "derby", score: [1, 0] });
    }
    expect(copy.core.digest()).toBe(book.core.digest());
    expect(copy.matches()).toEqual(book.matches());
  });

  test("is checked when it is loaded", async () => {
    const bytes = await desk().book.save();
    await expect(loadBookmaker(bytes.subarray(0, -1))).rejects.toMatchObject({ name: "CodecError" });
    await expect(loadBookmaker(String(bytes) as never)).rejects.toThrow("without an encoding");
  });

  test("of an older book is upgraded as far as a call needs", async () => {
    const old = createBook({ openingBankroll: minorUnits(1_000_000) });
    const book = await loadBookmaker(Buffer.concat(await Array.fromAsync(old.snapshot().encode())));
    expect(book.offerMatch({ home: "Ajax", away: "PSV", odds: ODDS }).status).toBe("open");
    expect(book.core.version).toBe(3);
  });
});

test("apply reaches the other commands, and a bet that would wait does not pass for placed", () => {
  const { book } = desk();
  const limits = { deposit: {}, loss: {}, stake: { day: minorUnits(999) } };
  expect(book.apply({ type: "setLimits", actor: userId("ann"), limits }).status).toBe("accepted");
  expect(refusalOf(() => book.bet(single)).message).toContain("leaves 999 cents");
  const { ref, competition, participants } = book.core.fixture("derby")!;
  const live = {
    ref,
    competition,
    participants,
    startsAt: unixMillis(NOON),
    inPlay: true,
    delayMs: 5000,
    markets: [],
  };
  book.apply({ type: "putFixture", actor: SYSTEM, ...live });
  expect(refusalOf(() => book.bet({ ...single, stakeCents: 10 })).message).toContain("in play");
});
