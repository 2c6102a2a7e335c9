import { expect, onTestFinished, test, vi } from "vitest";
import {
  type BookmakerEvent,
  checkBook,
  oddsFromDecimal,
  openBookmaker,
  Refusal,
  type Ticket,
} from "../../src/index.ts";
import { DAY, HOUR, START } from "../fixtures.ts";

const RAIN = { text: "Rain?", answers: ["Yes", "No"], odds: "moving" } as const;
const ODDS = { home: 2, draw: 3.4, away: 3.6 };

function listenedTo(options = {}) {
  const book = openBookmaker({ welcomeCents: 100_000, ...options });
  const events: BookmakerEvent[] = [];
  const unsubscribe = book.subscribe((event) => events.push(event));
  /** Returns the events since the last call. */
  const heard = async () => (await Promise.resolve(), events.splice(0));
  return { book, heard, unsubscribe };
}

test("a bet is told as its odds, its ticket and its balance, as they stood after it", async () => {
  const { book, heard } = listenedTo();
  const question = book.ask(RAIN);
  expect(await heard()).toEqual([{ type: "odds", question }]);
  const order = { customer: "ann", question, pick: "Yes", stakeCents: 1000, key: "one" };
  const bet = book.bet(order);
  const after = [
    { type: "odds", question: book.findQuestion(question) },
    { type: "bet", bet },
    { type: "balance", account: book.account("ann") },
  ];
  book.bet({ ...order, key: "two" });
  expect((await heard()).slice(0, 3)).toEqual(after);

  book.bet(order);
  expect(() => book.bet({ ...order, key: "three", odds: 5 })).toThrow(Refusal);
  expect(await heard()).toEqual([]);
});

test("a program that only listens knows every question, match, bet and balance", async () => {
  const { book, heard } = listenedTo();
  const known = new Map<string, unknown>();
  // Other bets move a cash-out's price and an open pool's estimates, and only the event `odds` reports that.
  const withoutPrice = ({ salePriceCents: _, ...bet }: Ticket) =>
    bet.status === "open" && bet.picks[0]!.question === pool.id
      ? { ...bet, picks: [{ ...bet.picks[0], odds: 0 }], potentialPayoutCents: 0, potentialReturnCents: 0 }
      : bet;
  const follow = async (lastResults: string[]): Promise<void> => {
    const events = await heard();
    for (const event of events) {
      if (event.type === "balance") known.set(event.account.customer, event.account);
      else if (event.type === "bet") known.set(event.bet.id, withoutPrice(event.bet));
      else if (event.type !== "reload")
        known.set((event.question ?? event.match).id, event.question ?? event.match);
    }
    expect(
      events.flatMap((event) => (event.type === "result" ? (event.question ?? event.match).id : [])),
    ).toEqual(lastResults);
    const tickets = book.customers().flatMap((customer) => book.bets(customer));
    expect(Object.fromEntries(known)).toEqual(
      Object.fromEntries([
        ...[...book.questions(), ...book.matches()].map((each) => [each.id, each]),
        ...tickets.map((bet) => [bet.id, withoutPrice(bet)]),
        ...book.customers().map((customer) => [customer, book.account(customer)]),
      ]),
    );
  };
  const question = book.ask(RAIN);
  const pool = book.ask({ ...RAIN, odds: "pool" });
  for (const id of ["a", "b"]) book.offerMatch({ id, home: `${id}1`, away: `${id}2`, odds: ODDS });
  book.deposit({ customer: "ann", amountCents: 700 });
  for (const [customer, pick] of [
    ["ann", "Yes"],
    ["ben", "No"],
    ["ann", "No"],
  ] as const)
    for (const each of [question, pool]) book.bet({ customer, question: each, pick, stakeCents: 500 });
  const single = book.bet({ customer: "ben", match: "a", pick: "home", stakeCents: 900 });
  book.combine({
    customer: "cem",
    picks: [
      { match: "a", pick: "home" },
      { match: "b", pick: "draw" },
    ],
    stakeCents: 100,
  });
  book.sell({ customer: "ben", bet: single, stakeCents: 300 });
  book.offerMatch({ id: "b", home: "b1", away: "b2", odds: { ...ODDS, home: 1.9 } });
  book.withdraw({ customer: "ann", amountCents: 200 });
  await follow([]);
  book.settle({ question, answer: "Yes" });
  book.callOff({ question: pool });
  book.settle({ match: "a", score: [1, 0] });
  book.settle({ match: "b", score: [0, 0] });
  await follow([question.id, pool.id, "a", "b"]);
  book.settle({ question, answer: "No", reason: "It stayed dry" });
  book.settle({ match: "a", score: [0, 1], reason: "The sides were swapped" });
  await follow([question.id, "a"]);
});

test("a listener that throws, rejects or acts changes nothing for the act or the other listeners", async () => {
  const warned = vi.spyOn(console, "warn").mockImplementation(() => undefined);
  onTestFinished(() => warned.mockRestore());
  const book = openBookmaker();
  const balances: number[] = [];
  book.subscribe(() => {
    throw new Error("a bug");
  });
  book.subscribe(() => Promise.reject(new Error("a later bug")));
  const stop = book.subscribe(() => (stop(), book.deposit({ customer: "ann", amountCents: 1 })));
  book.subscribe((event) => event.type === "balance" && balances.push(event.account.balanceCents));
  expect(book.deposit({ customer: "ann", amountCents: 500 }).balanceCents).toBe(500);
  await expect.poll(() => warned.mock.calls.length).toBe(4);
  expect(balances).toEqual([500, 501]);
  checkBook(book.core);
});

test("nothing is told after the subscription has ended", async () => {
  const { book, heard, unsubscribe } = listenedTo();
  book.ask(RAIN);
  unsubscribe();
  expect(await heard()).toEqual([]);
});

test.each([1, 1000, 5000, 20_000])("a bet of %i cents gets exactly what its quote says", (stakeCents) => {
  const book = openBookmaker({ welcomeCents: 100_000 });
  const match = book.offerMatch({ home: "Leeds", away: "Hull", odds: ODDS });
  const question = book.ask({ ...RAIN, answers: ["Yes", "No", "Snow"] });
  for (const order of [
    { question, pick: "yes", stakeCents },
    { match, pick: "away", stakeCents },
  ]) {
    const { odds, potentialPayoutCents } = book.quote(order);
    expect(book.bet({ ...order, customer: "ann", odds } as never)).toMatchObject({
      picks: [{ odds }],
      potentialPayoutCents,
    });
  }
});

test.each([0, 1_000, 5_000])(
  "with %i cents on the other answer, a pool quotes what the last bet is paid",
  (others) => {
    const book = openBookmaker({ welcomeCents: 10_000 });
    const question = book.ask({ ...RAIN, odds: "pool" });
    if (others > 0) book.bet({ customer: "ann", question, pick: "No", stakeCents: others });
    const order = { question, pick: "Yes", stakeCents: 1_000 };
    const quote = book.quote(order);
    const { id, ...ticket } = book.bet({ ...order, customer: "ben" });
    expect(ticket).toMatchObject({
      picks: [{ odds: 1 + others / 1_000 }],
      potentialPayoutCents: quote.potentialPayoutCents,
      potentialReturnCents: quote.potentialPayoutCents,
    });
    book.settle({ question, answer: "Yes" });
    expect(book.findBet(id)?.payoutCents).toBe(quote.potentialPayoutCents);
  },
);

test("a void leg lowers a ticket's potential return, and leaves its agreed payout", () => {
  const book = openBookmaker({ welcomeCents: 10_000 });
  const picks = ["a", "b"].map((id) => ({
    match: book.offerMatch({ id, home: `${id}1`, away: `${id}2`, odds: ODDS }),
    pick: "home",
  }));
  const double = book.combine({ customer: "ann", picks, stakeCents: 1_000 });
  book.callOff({ match: "a" });
  expect(book.findBet(double)).toMatchObject({ potentialPayoutCents: 4_000, potentialReturnCents: 2_000 });
  book.settle({ match: "b", score: [1, 0] });
  expect(book.findBet(double)).toMatchObject({ payoutCents: 2_000, potentialReturnCents: null });
});

test("a quote is refused like the bet, and a pool has no odds", () => {
  const book = openBookmaker();
  const match = book.offerMatch({ home: "Leeds", away: "Hull", odds: ODDS });
  const question = book.ask({ ...RAIN, odds: "pool" });
  expect(book.quote({ question, pick: "Yes", stakeCents: 100 }).odds).toBeNull();
  expect(() => book.quote({ match, pick: "home", stakeCents: 9_000_000 })).toThrow(
    /takes at most 200000 cents/,
  );
  book.closeBetting({ question });
  expect(() => book.quote({ question, pick: "Yes", stakeCents: 100 })).toThrow(/is over/);
});

test("a bet at the odds that a question shows is told that its own stake moves them", () => {
  const book = openBookmaker({ welcomeCents: 10_000 });
  const question = book.ask(RAIN);
  const order = { customer: "ann", question, pick: "Yes", stakeCents: 1000, odds: 1.94 };
  expect(() => book.bet(order)).toThrow(/gets the odds 1.88, because it moves them itself.*Call quote/);
  book.bet({ ...order, odds: 1.88 });
  expect(() => book.bet(order)).toThrow(/The odds are now/);
});

test.each([
  [undefined, 12, 10_000],
  ["few", 2, 10_000],
  ["few", 12, 75_000],
  ["room", 12, 950_000],
  ["crowd", 2, 200_000],
  ["crowd", 12, 1_000_000],
] as const)(
  "the depth %s with %i answers reserves %i cents, within marketRiskCents",
  (depth, count, reserve) => {
    const book = openBookmaker({ marketRiskCents: 1_000_000 });
    const before = book.house().freeCents;
    book.ask({
      ...RAIN,
      answers: Array.from({ length: count }, (_, at) => `No. ${at}`),
      ...(depth && { depth }),
    });
    expect(before - book.house().freeCents).toBe(reserve);
    expect(() => book.ask({ ...RAIN, odds: "pool", depth: "room" })).toThrow(/depth is for moving odds/);
  },
);

test("every decimal price becomes the book's exactly, and anything else is refused", () => {
  for (let hundredths = 100; hundredths <= 100_000; hundredths++)
    if (oddsFromDecimal(hundredths / 100) !== hundredths * 100) expect.unreachable(String(hundredths));
  expect(oddsFromDecimal(1.1 + 0.1)).toBe(12_000);
  for (const wrong of [0.99, 1000.01, 1.00005, Number.NaN, "2.5", null])
    expect(() => oddsFromDecimal(wrong as number)).toThrow(RangeError);
});

test("after a clock that was a year ahead, each refusal about a time names both times", () => {
  let now: number = START;
  const book = openBookmaker({ clock: () => now, welcomeCents: 1000 });
  const question = book.ask({ ...RAIN, closesAt: new Date(START + DAY) });
  now += 365 * DAY;
  book.deposit({ customer: "ann", amountCents: 1 });
  const bet = () => book.bet({ customer: "ann", question, pick: "Yes", stakeCents: 100 });
  expect(bet).toThrow(/it is closed\.$/);
  now = START;
  const both = `The book's time is ${new Date(START + 365 * DAY).toJSON()}, but the clock says ${new Date(START).toJSON()}.`;
  const soon = new Date(START + HOUR);
  expect(bet).toThrow(both);
  expect(bet).toThrow(/a backup .* lacks every bet since/);
  expect(() => book.ask({ ...RAIN, closesAt: soon })).toThrow(both);
  expect(() => book.offerMatch({ home: "Leeds", away: "Hull", odds: ODDS, startsAt: soon })).toThrow(both);
});

test("after a clock that was minutes ahead, the advice is to wait, and waiting helps", () => {
  let now: number = START + 300_000;
  const book = openBookmaker({ clock: () => now });
  book.deposit({ customer: "ann", amountCents: 1 });
  now = START;
  const soon = () => new Date(now + 120_000);
  const ask = () => book.ask({ ...RAIN, closesAt: soon() });
  const offer = () => book.offerMatch({ home: "Leeds", away: "Hull", odds: ODDS, startsAt: soon() });
  const message: unknown = expect.stringMatching(/^(?!.*backup).*Correct the wrong clock, and wait/);
  expect(ask).toThrow(expect.objectContaining({ code: "invalid_request", message }));
  expect(offer).toThrow(expect.objectContaining({ name: "RangeError", code: "clock_ahead", message }));
  now += 300_000;
  expect([ask().status, offer().home]).toEqual(["open", "Leeds"]);
});

test("clockJumpMsMax refuses an act beyond it, which leaves the book's time alone", () => {
  let now: number = START;
  const book = openBookmaker({ clock: () => now, clockJumpMsMax: DAY });
  const deposit = () => book.deposit({ customer: "ann", amountCents: 1 });
  now = START + DAY + 1;
  expect(deposit).toThrow(/longer than clockJumpMsMax/);
  expect(deposit).toThrow(expect.objectContaining({ name: "RangeError", code: "clock_jump" }));
  now = START + DAY;
  expect(deposit().balanceCents).toBe(1);
  expect(book.core.at).toBe(START + DAY);
});

test("bytes that the book returns fit a Blob and a Response without a cast", async () => {
  const bytes: Uint8Array<ArrayBuffer> = await openBookmaker().save();
  expect(new Blob([bytes]).size).toBe((await new Response(bytes).bytes()).length);
});
