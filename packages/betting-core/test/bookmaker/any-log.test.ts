// @module-tag long
// One suite for `Bookmaker` in memory, in a file, in a storage and on three Raft nodes, which take turns.
import { runInNewContext } from "node:vm";
import { describe, expect, test, vi } from "vitest";
import { REST_MS } from "../../src/features/freezes/failing-often.ts";
import {
  BOOK_VERSION,
  type BookChange,
  checkBook,
  openBookmaker,
  type StoredBookmaker,
} from "../../src/index.ts";
import { internals } from "../../src/invariants.ts";
import { desk, NOON, ODDS } from "./desk.ts";
import { collectWarnings, LOGS } from "./logs.ts";

const clock = () => NOON;
const OPTIONS = { clock, welcomeCents: 10_000 };
const RAIN = { text: "Will it rain?", answers: ["Yes", "No"] };
const errorOf = (call: Promise<unknown>) =>
  call.then(
    () => expect.unreachable(),
    (error: Error & { code: string }) => error,
  );

/** Runs the call that a message names. */
function follow(book: StoredBookmaker, message: string, values = {}): Promise<unknown> {
  return runInNewContext(`book.${/(?:apply|upgrade)\(.*\)/.exec(message)![0]}`, {
    book,
    reason: "Advised",
    ...values,
  });
}

async function feedOf(book: StoredBookmaker, cursor?: string): Promise<BookChange[]> {
  const { items, nextCursor, hasMore } = await book.changes({ cursor, limit: 7 });
  return [...items, ...(hasMore ? await feedOf(book, nextCursor) : [])];
}

/** Every kind of call. @returns all results and errors */
async function matchDay(book: StoredBookmaker): Promise<unknown[]> {
  const ann = { customer: "ann", stakeCents: 1000 };
  const picks = ["derby", "north"].map((match) => ({ match, pick: "home" }));
  const question = "question-4";
  return [
    await book.offerMatch({ id: "derby", home: "Arsenal", away: "Chelsea", odds: ODDS }),
    await book.offerMatch({
      id: "north",
      home: "Leeds",
      away: "Burnley",
      odds: ODDS,
      startsAt: "2030-05-01T15:00Z",
    }),
    await book.offerMatch({
      id: "open",
      sport: "tennis",
      home: "Ada",
      away: "Bea",
      odds: { home: 1.9, draw: null, away: 1.9 },
    }),
    await book.ask({ ...RAIN, odds: "moving" }),
    await book.deposit({ customer: "ann", amountCents: 5000 }),
    await book.bet({ ...ann, ...picks[0]! }),
    await book.bet({ ...ann, question, pick: "Yes" }),
    await book.bet({ ...ann, match: "open", pick: "Ada" }),
    await book.combine({ ...ann, picks }),
    await book.settle({ match: "open", sets: [2, 0] }),
    await book.sell({ customer: "ann", bet: "single-2" }),
    await book.salePrice({ ...ann, bet: "multiple-1", stakeCents: 400 }),
    await book.sell({ ...ann, bet: "multiple-1", stakeCents: 400 }),
    await errorOf(book.bet({ ...ann, match: "derbi", pick: "home" })),
    await errorOf(book.bet({ ...ann, ...picks[0]!, stakeCents: 0.5 })),
    await errorOf(book.withdraw({ customer: "bob", amountCents: 99_999 })),
    await errorOf(book.settle({ match: "north", score: [1, 0] })),
    await book.closeBetting({ match: "north" }),
    await errorOf(book.bet({ ...ann, ...picks[1]! })),
    await book.settle({ match: "north", score: [1, 0] }),
    await book.settle({ match: "derby", score: [0, 0] }),
    await book.settle({ match: "derby", score: [2, 1], reason: "Wrong score" }),
    await book.callOff({ question }),
    await book.settle({ question, answer: "No", reason: "It took place" }),
    await book.withdraw({ customer: "ann", amountCents: 100 }),
    await Promise.all([
      book.bets("ann"),
      book.house(),
      book.leaderboard(),
      book.matches(),
      book.questions(),
      book.customers(),
    ]),
  ];
}

test.each([3, 4, 5, 6, 7])(
  "a book of version %i takes every call, and is upgraded only as far as they need",
  async (version) => {
    const book = await (await LOGS["memory"]!())({ ...OPTIONS, version });
    await matchDay(book);
    expect(await book.query((core) => core.version)).toBe(Math.max(5, version));
  },
);

describe.each(Object.entries(LOGS))("a book over %s", { timeout: 120_000 }, (kind, newLog) => {
  test("gives the results and errors of a book in memory, and reopens without firing listeners", async () => {
    const open = await newLog();
    const [book, model] = [await open(OPTIONS), await (await LOGS["memory"]!())(OPTIONS)];
    const events: unknown[][] = [[], [], []];
    for (const [at, each] of [book, model].entries()) each.subscribe((event) => events[at]!.push(event));
    expect(await matchDay(book)).toEqual(await matchDay(model));
    expect(events[0]).toEqual(events[1]);
    expect(await book.findBet("single-1")).toMatchObject({ status: "won", payoutCents: 2100 });
    const [digest, feed] = [await book.query((core) => core.digest()), await feedOf(book)];
    await book.close();

    const again = await open(OPTIONS);
    again.subscribe((event) => events[2]!.push(event));
    await again.query(checkBook);
    expect(await again.query((core) => core.digest())).toBe(digest);
    expect(await feedOf(again, feed[9]!.cursor)).toEqual(feed.slice(10));
    expect(new Set(feed.map(({ id }) => id)).size).toBe(feed.length);
    expect(feed).toContainEqual(
      expect.objectContaining({ bet: "single-3", match: "open", status: "won", amountCents: 1900 }),
    );
    const sum = feed.reduce((all, { amountCents = 0 }) => all + amountCents, 0);
    expect([sum, events[2]]).toEqual([(await again.house()).customersCents, []]);
  });

  test("takes a quote as it is, and tells a retry which bet stands", async () => {
    const book = await (await newLog())(OPTIONS);
    const pool = { question: await book.ask(RAIN), pick: "Yes", stakeCents: 5000 };
    const order = { ...pool, question: await book.ask({ ...RAIN, odds: "moving", depth: "room" }) };
    const [ofPool, quote] = [await book.quote(pool), await book.quote(order)];
    await book.bet({ ...pool, customer: "cy", quote: ofPool, tolerance: 0.05 });
    await expect(book.bet({ ...order, customer: "cy", quote: ofPool })).rejects.toThrow("for another market");
    await expect(book.bet({ ...order, customer: "cy", quote, tolerance: 5 })).rejects.toThrow("from 0 to 1");
    await expect(book.bet({ ...order, customer: "cy", tolerance: 0.05 })).rejects.toThrow("needs the quote");

    const ann = { ...order, customer: "ann", key: "message-17" };
    const first = await book.bet({ ...ann, quote });
    const fresh = await book.quote(order);
    expect(fresh.odds).toBeLessThan(quote.odds!);
    expect(await book.bet({ ...ann, quote: fresh })).toEqual(first);
    for (const other of [{ odds: fresh.odds! }, { quote, stakeCents: 100 }, { quote, pick: "No" }])
      await expect(book.bet({ ...ann, ...other })).rejects.toThrow(`already placed the bet ${first.id},`);
    expect(await book.bets("ann")).toHaveLength(1);

    const bob = { ...order, customer: "bob", quote, key: "late" };
    expect((await errorOf(book.bet(bob))).code).toBe("odds_changed");
    await expect(book.bet({ ...bob, tolerance: 0.2 })).rejects.toThrow("give a new key");
    expect((await book.bet({ ...bob, tolerance: 0.2, key: "new" })).picks[0]!.odds).toBe(fresh.odds);

    await book.closeBetting({ question: order.question });
    expect((await book.bet({ ...ann, quote: fresh })).id).toBe(first.id);
  });

  test("with the option version, keeps its rules and its prices until it is upgraded", async () => {
    const old = openBookmaker({ ...OPTIONS, version: 6 });
    const question = old.ask({ ...RAIN, odds: "moving" });
    const sale = {
      customer: "ann",
      bet: old.bet({ customer: "ann", question, pick: "Yes", stakeCents: 1000 }),
    };
    const open = await newLog();
    const book = await open({ clock, from: await old.save(), version: 6 });
    await book.deposit({ customer: "ann", amountCents: 1 });
    expect(await book.salePrice(sale)).toBe(944);
    expect([await book.upgrade(7), await book.salePrice(sale), await book.upgrade(6)]).toEqual([7, 931, 7]);
    await book.close();
    const again = await open({ clock, version: 7 });
    expect([await again.query((core) => core.version), await again.upgrade()]).toEqual([7, BOOK_VERSION]);
  });

  test("gives concurrent offers their own matches, and lets no offer reopen a closed one", async () => {
    const book = await (await newLog())(OPTIONS);
    const homes = Array.from({ length: 12 }, (_, at) => `Team ${at}`);
    const matches = await Promise.all(
      homes.map((home) => book.offerMatch({ home, away: "Guests", odds: ODDS })),
    );
    expect(new Set(matches.map(({ id }) => id)).size).toBe(12);
    await Promise.all(
      matches.flatMap(({ id, home, away }) => [
        book.closeBetting({ match: id }),
        book.offerMatch({ id, home, away, odds: ODDS }),
      ]),
    );
    expect((await book.matches()).map(({ status, startsAt }) => [status, startsAt])).toEqual(
      homes.map(() => ["closed", new Date(NOON)]),
    );
  });

  test("lets a listener read during a large settlement, whose payouts are all in the feed", async () => {
    const full = openBookmaker({ clock, welcomeCents: 1000 });
    const question = full.ask({ ...RAIN, odds: [1.9, 1.9] });
    for (let at = 0; at < 10_500; at++)
      full.bet({ customer: `c${at % 500}`, question, pick: "Yes", stakeCents: 10 });
    const book = await (await newLog())({ clock, from: await full.save() });
    let page = await book.changes({ cursor: "now" });
    const reads: Promise<unknown>[] = [];
    book.subscribe((event) => event.type === "bet" && reads.push(book.account(event.bet.customer)));
    await book.settle({ question, answer: "Yes" });
    let won = 0;
    do {
      page = await book.changes({ cursor: page.nextCursor, limit: 1000 });
      won += page.items.filter(({ status }) => status === "won").length;
    } while (page.hasMore);
    expect([won, (await Promise.all(reads)).length]).toEqual([10_500, 10_500]);
  });

  test("gives advice that works", async () => {
    const book = await (await newLog())({ clock, bankrollCents: 1000, welcomeCents: 0 });
    await book.deposit({ customer: "ann", amountCents: 1e8 });
    const ann = { customer: "ann", stakeCents: 100_000 };
    const picks = ["a", "b"].map((match) => ({ match, pick: "home" }));
    const advised = async (call: () => Promise<unknown>, command: string, values: object) => {
      const { message } = await errorOf(call());
      expect(message).toContain(command);
      await follow(book, message, values);
      await call();
    };
    await advised(() => book.ask({ ...RAIN, odds: "moving" }), "addBankroll", { amount: 50_000 });
    for (const id of ["a", "b"])
      await book.offerMatch({ id, home: `${id} home`, away: `${id} away`, odds: ODDS });
    await advised(() => book.bet({ ...ann, ...picks[0]! }), "addBankroll", { amount: 1e8 });
    await advised(() => book.bet({ ...ann, ...picks[0]! }), "setMarginMax", { marginMax: 1e7 });
    await advised(() => book.combine({ ...ann, picks, stakeCents: 1000 }), "fundMultiples", { amount: 1e7 });
  });

  // A book in memory is never opened again.
  test.each(kind === "memory" ? [] : [kind])(
    "reports the options that it ignores, with the calls that apply them",
    async () => {
      const [open, warnings] = [await newLog(), collectWarnings()];
      await (await open({ clock, version: 7, bankrollCents: 1e6 })).close();
      const wanted = {
        clock,
        bankrollCents: 2e8,
        welcomeCents: 500,
        marketRiskCents: 300_000,
        version: BOOK_VERSION,
      };
      const book = await open(wanted);
      const distinct = new Set(warnings.splice(0));
      expect(distinct.size).toBe(3);
      for (const warning of distinct) await follow(book, warning);
      await book.close();
      await open(wanted);
      expect(warnings).toEqual([]);
    },
  );
});

test("a conflicting key names its accumulator, and advises no new key while a call stands", () => {
  const { book } = desk();
  const slip = {
    customer: "ann",
    key: "double",
    picks: ["derby", "north"].map((match) => ({ match, pick: "home" })),
  };
  book.combine({ ...slip, stakeCents: 100 });
  expect(() => book.combine({ ...slip, stakeCents: 200 })).toThrow("already placed the bet multiple-1,");
  book.deposit({ customer: "ann", key: "pay", amountCents: 1 });
  expect(() => book.deposit({ customer: "ann", key: "pay", amountCents: 2 })).toThrow("It stands");
});

test("a cursor and an id are valid only in their own history", async () => {
  const book = openBookmaker({ clock });
  book.deposit({ customer: "ann", amountCents: 100 });
  const restored = await (await LOGS["storage"]!())({ clock, from: await book.save() });
  book.deposit({ customer: "ann", amountCents: 200 });
  const { items, nextCursor: cursor } = book.changes();
  await expect(restored.changes({ cursor })).rejects.toThrow("older backup");
  await restored.deposit({ customer: "ann", amountCents: 300 });
  await expect(restored.changes({ cursor })).rejects.toThrow("older backup");
  const unseen = (await feedOf(restored)).filter(({ id }) => !items.some((item) => item.id === id));
  expect(unseen).toMatchObject([{ amountCents: 300 }]);
});

test("a call that needs a version above 7 writes nothing, and names upgrade", async () => {
  const book = await (await LOGS["storage"]!())({ version: 7 });
  const command = {
    type: "reverseCredit",
    actor: "system",
    userId: "ann",
    creditId: 1,
    amount: 1,
    reason: "Test",
  } as never;
  const { code, message } = await errorOf(book.apply(command));
  expect([code, await book.query((core) => [core.version, core.index])]).toEqual(["book_version", [7, 1]]);
  await follow(book, message);
  expect((await errorOf(book.apply(command))).code).not.toBe("book_version");
});

test("the feed finishes a settlement that was saved half-way", () => {
  const book = openBookmaker(OPTIONS);
  const question = book.ask({ ...RAIN, odds: [1.9, 1.9] });
  for (let at = 0; at < 600; at++) book.bet({ customer: "ann", question, pick: "Yes", stakeCents: 10 });
  book.closeBetting({ question });
  const { core } = book;
  const { nextCursor: cursor } = book.changes({ cursor: "now" });
  core.apply(
    { type: "settleGame", actor: "system", gameId: 1, winner: "opt1" } as never,
    { index: core.index + 1, at: NOON } as never,
  );
  expect(core.tickDue(core.at)).toBe(true);
  expect(book.changes({ cursor, limit: 1000 }).items).toHaveLength(601);
});

test("calls return while a server's quarantine pauses accumulators, which are paid after the pause", () => {
  const { book, time, kickOff } = desk();
  const picks = ["derby", "north"].map((match) => ({ match, pick: "home" }));
  const double = book.combine({ customer: "ann", picks, stakeCents: 100 });
  const failure = { at: kickOff(), command: "expire", actor: "system" };
  const { core } = book;
  internals(core).freezes.replace(
    [2, 3, 4, 5, 6, 7].map((id) => ({ ...failure, index: id, subject: { kind: "multiple", id } }) as never),
  );
  // No timeout can interrupt a synchronous loop.
  const apply = core.apply.bind(core);
  vi.spyOn(core, "apply").mockImplementation((command, entry) => {
    if (core.index > 100) throw new Error("The ticks never end");
    return apply(command, entry);
  });
  for (const { match } of picks) book.settle({ match, score: [1, 0] });
  const { nextCursor: cursor } = book.changes();
  expect(book.account("ann").balanceCents).toBe(9900);
  time.now += REST_MS;
  expect(book.changes({ cursor }).items).toMatchObject([{ bet: double.id, amountCents: 441 }]);
});
