// @module-tag long
// A replica finds the payouts of a large game from prepared sums or bet by bet, depending on when it started. Both
// ways must give the same answers and digests after every entry.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  amount,
  betId,
  type BetsSettled,
  type Book,
  checkBook,
  type Command,
  type GameId,
  gameId,
  logIndex,
  minorUnits,
  restoreBook,
  SYSTEM,
  unixMillis,
  userId,
  type Verdict,
} from "../../src/index.ts";
import { ReadySums } from "../../src/kernel/settlement/ready-sums.ts";
import type { BettorSumsLimits } from "../../src/kernel/large-games/bettor-sums.ts";
import type { BookState } from "../../src/all-features/book-state.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ADMIN, bet, createGame, newestBook, paced, START } from "../fixtures.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";

const USERS = ["ann", "ben", "cyd", "dee"].map(userId);
const OUTCOMES = ["North", "East", "South", "West"];
const VERDICTS: readonly Verdict[] = [
  { winner: "opt1" },
  { winner: "opt2" },
  { winner: "opt3" },
  { winners: ["opt1", "opt3"] },
  { push: true },
];

const DEEDS = [
  ["bet", 60],
  ["tick", 8],
  ["deposit", 5],
  ["voidBet", 5],
  ["cashOut", 5],
  ["withdrawOutcome", 7],
  ["settle", 5],
  ["resettle", 3],
  ["voidGame", 1],
] as const;
type Deed = (typeof DEEDS)[number][0];

const step = fc.record({
  deed: fc.oneof(...DEEDS.map(([deed, weight]) => ({ weight, arbitrary: fc.constant<Deed>(deed) }))),
  user: fc.constantFrom(...USERS),
  /** Mostly the older one of two games. */
  newer: fc.oneof({ weight: 3, arbitrary: fc.constant(0) }, { weight: 1, arbitrary: fc.constant(1) }),
  outcome: fc.integer({ min: 1, max: 4 }),
  stake: fc.integer({ min: 1, max: 5_000 }),
  which: fc.nat({ max: 1_000 }),
  verdict: fc.constantFrom(...VERDICTS),
  /** Reads fill caches, so the test does not read everything after every entry. */
  looks: fc.boolean(),
  restarts: fc.oneof(
    { weight: 8, arbitrary: fc.constant(false) },
    { weight: 1, arbitrary: fc.constant(true) },
  ),
});
type Step = typeof step extends fc.Arbitrary<infer Drawn> ? Drawn : never;

/** When a book builds sums, how fast it adds bets to them, and when it drops them. */
const limits: fc.Arbitrary<BettorSumsLimits> = fc.record({
  betsMin: fc.integer({ min: 1, max: 8 }),
  numbersPerBetMax: fc.constantFrom(2, 5, 9),
  betsPerStep: fc.integer({ min: 1, max: 3 }),
  sweptPerStep: fc.integer({ min: 1, max: 5 }),
});
/** Bets whose rows are written in an entry, and in a tick. */
const PACE = fc.constantFrom([0, 0], [0, 1], [0, 3], [1, 2]);

const NEVER = { betsMin: Number.POSITIVE_INFINITY };

/**
 * Coverage counters: entries with a pending settlement whose sums were ready, entries with two settlements of one
 * game, and restarts at such moments.
 */
const met = { ready: 0, two: 0, restarted: 0 };

const RUNS = budget(40, 10_000, 6);

test("a book answers the same with prepared sums, without them, and after a restart", {
  timeout: PATIENCE_MS,
}, async () => {
  const life = fc.array(step, { minLength: 30, maxLength: 90, size: "max" });
  await fc.assert(
    fc.property(life, PACE, limits, limits, fc.boolean(), async (steps, pace, some, others, pool) => {
      const [entry = 0, tick = 0] = pace;
      const start = (book: Book, sums: BettorSumsLimits): Book => {
        paced(book, entry, tick);
        internals(book).bettorSums.limits = sums;
        return book;
      };
      const without = start(opened(), { ...some, ...NEVER });
      internals(without).settlements.sweeps = { ...NEVER, betsPerEntry: 0 };
      const summed = start(opened(), some);
      let restarted = start(opened(), others);
      const told: BetsSettled[] = [];
      let now = START;
      const apply = (command: Command): void => {
        const at = { index: logIndex(without.index + 1), at: unixMillis(++now) };
        const applied = without.apply(command, at);
        told.push(...applied.events.filter((event) => event.type === "betsSettled"));
        for (const book of [summed, restarted]) {
          expect(book.apply(command, at)).toEqual(applied);
          expect(book.digest()).toBe(without.digest());
        }
        observe(summed);
      };
      apply(gameOf(false));
      apply(gameOf(false));
      for (const each of steps) {
        for (const command of commandsOf(each, without, pool)) apply(command);
        if (each.restarts) {
          if (!internals(restarted).settlements.isEmpty) met.restarted++;
          restarted = start(await restoreBook(restarted.snapshot().encode()), others);
        }
        if (!each.looks) continue;
        const seen = picture(without, told);
        for (const book of [summed, restarted]) expect(picture(book, told)).toEqual(seen);
      }
      for (const book of [summed, restarted, without]) checkBook(book);
      for (const book of [summed, restarted, without]) paced(book, 1_000);
      apply({ type: "expire", actor: SYSTEM });
      for (const book of [summed, restarted]) {
        expect(book.digestParts()).toEqual(without.digestParts());
        expect(picture(book, told)).toEqual(picture(without, told));
        expect(internals(book).settlements.isEmpty).toBe(true);
        checkBook(book);
      }
    }),
    { numRuns: RUNS },
  );
  expect(met.ready).toBeGreaterThan(Math.min(50, 1.25 * RUNS));
  expect(met.two).toBeGreaterThan(0);
  expect(met.restarted).toBeGreaterThan(Math.min(20, RUNS / 2));
});

function internals(book: Book): BookState {
  const state = stateOf.get(book);
  if (state === undefined) throw new Error("not a book of this library");
  return state;
}

function opened(): Book {
  return newestBook({ openingBankroll: minorUnits(100_000_000), welcomeBalance: minorUnits(100_000) });
}

function gameOf(pool: boolean): Command {
  const price = { margin: minorUnits(10_000_000), ...(pool ? { strategy: "tote" as const } : {}) };
  return { ...createGame(price), outcomes: OUTCOMES };
}

function observe(summed: Book): void {
  const ready = internals(summed).settlements.list.filter(({ sums }) => sums instanceof ReadySums);
  if (ready.length > 0) met.ready++;
  if (new Set(ready.map(({ game }) => game)).size < ready.length) met.two++;
}

/** Bets go to two games. A new game opens when one of them has a result. */
function commandsOf(drawn: Step, book: Book, pool: boolean): readonly Command[] {
  const { user, which, verdict, outcome, stake } = drawn;
  const games = book.games({ limit: 200 }).items;
  const standing = games.filter(({ status }) => status === "open" || status === "closed");
  const game = standing.at(-1 - drawn.newer)?.id ?? gameId(1);
  const chosen = betId(1 + (which % Math.max(1, book.totals().bets)));
  const own = { actor: user, gameId: game, outcome: `opt${outcome}` };
  const more = gameOf(pool && which % 3 === 0);
  switch (drawn.deed) {
    case "bet":
      return [bet({ ...own, stake: amount(stake) })];
    case "tick":
      return [{ type: "expire", actor: SYSTEM }];
    case "deposit":
      return [{ type: "deposit", actor: user, amount: amount(stake) }];
    case "voidBet":
      return [{ type: "voidBet", actor: ADMIN, betId: chosen, reason: "x", force: true }];
    case "cashOut":
      return [
        {
          type: "cashOut",
          actor: book.bet(chosen)?.userId ?? user,
          betId: chosen,
          price: minorUnits(1),
          accept: "any",
          ...(stake % 3 > 0 && { stake: minorUnits(1 + (stake % 500)) }),
        },
      ];
    case "withdrawOutcome":
      return [{ type: "withdrawOutcome", ...own, actor: ADMIN, reason: "x", force: true }];
    case "settle":
      return [
        { type: "closeGame", actor: ADMIN, gameId: game },
        { type: "settleGame", actor: ADMIN, gameId: game, ...verdict },
        more,
      ];
    case "resettle": {
      const settled = games.filter(({ status }) => status === "settled");
      const last: GameId = settled[which % Math.max(1, settled.length)]?.id ?? game;
      return [{ type: "resettleGame", actor: ADMIN, gameId: last, reason: "x", ...verdict }];
    }
    case "voidGame":
      return [{ type: "voidGame", actor: ADMIN, gameId: game }, more];
    default:
      return drawn.deed satisfies never;
  }
}

/** The results of all queries. */
function picture(book: Book, told: readonly BetsSettled[]): unknown {
  const games = book.games({ limit: 200 }).items;
  return {
    totals: book.totals(),
    seq: book.seq,
    due: book.tickDue(book.at),
    games,
    previews: games.map(({ id }) => [
      book.exposure(id),
      ...VERDICTS.map((verdict) => book.settlePreview(id, verdict)),
    ]),
    bets: book.bets({ limit: 200 }),
    house: book.houseStatement(),
    users: USERS.map((user) => [
      book.account(user),
      book.limits(user),
      book.transactions(user, { limit: 200 }),
      book.settledFor(user, told),
    ]),
  };
}
