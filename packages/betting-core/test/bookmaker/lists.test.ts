// @module-tag feature
// The pages and the `status` of the lists, against the whole list.
import { EventEmitter } from "node:events";
import { expect, test } from "vitest";
import { type Bookmaker, openStoredBookmaker } from "../../src/index.ts";
import { desk, NOON, ODDS } from "./desk.ts";
import { storageIn } from "./logs.ts";

const STATUSES = ["open", "closed", "settled", "calledOff"] as const;
const BET_STATUSES = ["open", "won", "lost", "void", "cashedOut"] as const;

/** Has every status in every list. Some bets share their millisecond, and some matches their start. */
function busyBook(): Bookmaker {
  const { book, time } = desk({ welcomeCents: 100_000 });
  for (let at = 0; at < 12; at++) {
    const startsAt = new Date(NOON + (5 - (at % 3)) * 3_600_000);
    const match = book.offerMatch({ home: `Home ${at}`, away: `Away ${at}`, odds: ODDS, startsAt });
    const question = book.ask({ text: `Question ${at}?`, answers: ["Yes", "No"] });
    const order = { customer: "bob", stakeCents: 100 };
    book.bet({ ...order, match, pick: at < 6 ? "home" : "away" });
    book.bet({ ...order, customer: "ann", match, pick: "draw" });
    book.combine({ ...order, picks: [match, "north"].map((each) => ({ match: each, pick: "home" })) });
    const onDerby = book.bet({ ...order, match: "derby", pick: at % 2 ? "home" : "Over 2.5" });
    if (at % 5 === 0) book.sell({ customer: "bob", bet: onDerby });
    if (at % 4 === 1 || at % 4 === 2) book.closeBetting({ match });
    if (at % 4 === 1) book.closeBetting({ question });
    if (at % 4 === 2) book.settle({ match, score: [1, 0] });
    if (at % 4 === 2) book.settle({ question, answer: "Yes" });
    if (at % 4 === 3) book.callOff({ match });
    if (at % 4 === 3) book.callOff({ question });
    time.now += at % 2;
  }
  return book;
}

type Item = { readonly id: string; readonly status: string };
type Lists = Record<string, (query: never) => Item[] | Promise<Item[]>>;

test.each(["in memory", "stored", "shared"])("pages add up to the whole list of a book %s", async (kind) => {
  const memory = busyBook();
  const from = await memory.save();
  const options = { storage: storageIn([]), from, clock: () => NOON + 10, shared: kind === "shared" };
  const book = kind === "in memory" ? memory : await openStoredBookmaker(options);
  const lists: Lists = {
    matches: (query) => book.matches(query),
    questions: (query) => book.questions(query),
    bets: (query) => book.bets("bob", query),
    betsOn: (query) => book.betsOn({ match: "derby", ...(query as object) }),
  };
  const wanted = {
    matches: STATUSES,
    questions: STATUSES,
    bets: BET_STATUSES,
    betsOn: ["open", "cashedOut"],
  };
  for (const [name, statuses] of Object.entries(wanted)) {
    const list = async (query: object) => await lists[name]!(query as never);
    const all = await list({});
    for (const status of [undefined, ...statuses]) {
      const fits = (item: Item) => item.status === (status ?? item.status);
      expect(all.some(fits)).toBe(true);
      for (const after of [null, ""]) expect(await list({ status, after })).toEqual(all.filter(fits));
      // The last item of a page may have another status by the time of the next.
      for (const [at, item] of all.entries()) {
        const page = await list({ status, limit: 2, after: at % 2 ? item : item.id });
        const following = all.slice(at + 1).filter(fits);
        expect(page.map(({ id }) => id)).toEqual(following.slice(0, 2).map(({ id }) => id));
      }
    }
  }
});

test("an after that is not in the list is refused, so that a loop over the pages ends", () => {
  const book = busyBook();
  const [other] = book.bets("ann");
  const calls = [
    () => book.matches({ after: "nowhere" }),
    () => book.questions({ after: "question-1" }),
    () => book.bets("bob", { after: other }),
    () => book.betsOn({ match: "derby", after: other }),
  ];
  for (const call of calls) expect(call).toThrow(/after must be an item of this list/);
});

test("an unknown option or a wrong value is refused, and a callback's item is no query", () => {
  const book = busyBook();
  const event = { type: "balance", account: book.account("bob") };
  const items = [
    ...book.bets("bob"),
    ...book.matches(),
    ...book.leaderboard(),
    event,
    event.account,
    new Response(),
    new EventEmitter(),
  ];
  for (const item of items) expect([item].map(book.matches.bind(book))).toEqual([book.matches()]);
  expect(() => book.bets("bob", { question: "question-1" } as never)).toThrow(
    'bets has no option "question"',
  );
  expect(() => book.questions({ staus: "open" } as never)).toThrow('Did you mean "status"?');
  expect(() => book.bets("bob", { status: "Won" } as never)).toThrow("bets: status must be one of");
  expect(() => book.leaderboard({ top: 1 } as never)).toThrow('leaderboard has no option "top"');
});

test("an error quotes only the start of a long input", () => {
  const [book, long] = [busyBook(), "x".repeat(100_000)];
  const order = { customer: "ann", pick: "home", stakeCents: 100 };
  for (const call of [
    () => book.bet({ ...order, match: long }),
    () => book.bet({ ...order, question: long }),
    () => book.bet({ ...order, match: "derby", pick: long }),
    () => book.bet({ ...order, match: "derby", [long]: 1 }),
    () => book.bet({ ...order, match: { [long]: 1 } as never }),
    () => book.sell({ customer: "ann", bet: long }),
    () => book.matches({ [long]: 1 }),
    () => book.matches({ after: long }),
    () => book.changes({ cursor: long }),
    () => book.apply({ type: long } as never),
  ])
    expect(call).toThrow(/^.{1,2000}$/s);
});
