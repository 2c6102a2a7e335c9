// @module-tag long
// The kernel runs by itself, and the features change nothing for a book that uses none of them.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { BookState } from "../../src/all-features/book-state.ts";
import { BOOK_VERSION, checkBook, type Command, createBook, type Entry } from "../../src/index.ts";
import { SINCE } from "../../src/kernel/base/versions.ts";
import {
  createPlainBook,
  decodePlainCommand,
  encodePlainCommand,
  type PlainCommand,
  restorePlainBook,
} from "../../src/kernel/index.ts";
import { DAY, START } from "../fixtures.ts";
import { budget } from "../support/budget.ts";

const USERS = ["ann", "ben", "cem"];
const GAMES = [1, 2, 3];

function opening(version: number): object {
  const rules = { welcome: { amount: 10_000, stakeFirst: false } };
  return {
    type: "openBook",
    actor: "system",
    openingBankroll: 400_000,
    welcomeBalance: 0,
    refuseUnsafePricing: false,
    ...(version > 1 && { rules }),
    ...(version > 2 && { version }),
  };
}

const user = fc.constantFrom(...USERS);
const gameId = fc.constantFrom(...GAMES);
const outcome = fc.constantFrom("opt1", "opt1", "opt2", "opt2", "opt3");
const amount = fc.oneof(fc.integer({ min: 1, max: 3_000 }), fc.integer({ min: 1, max: 60_000 }));
const of = (type: string, fields: Record<string, fc.Arbitrary<unknown>>, weight = 1) => ({
  weight,
  arbitrary: fc.record(
    { type: fc.constant(type), actor: fc.constant("admin"), ...fields },
    { noNullPrototype: true },
  ),
});
const reason = fc.constant("A reason");
const COMMAND = fc.oneof(
  of("openAccount", { actor: user }),
  of("deposit", { actor: user, amount }, 3),
  of("withdraw", { actor: user, amount }, 2),
  of("addBankroll", { amount, reason }),
  of(
    "createGame",
    {
      question: fc.constant("Who wins?"),
      category: fc.constant("real"),
      outcomes: fc.constantFrom(["A", "B"], ["A", "B", "C"]),
      closesAt: fc.constantFrom(START + 20_000_000, START + 900_000_000),
      pricing: fc.record(
        {
          strategy: fc.constantFrom("ratio/pre", "ratio/post", "cpmm", "lmsr"),
          virtualStake: fc.constantFrom(10_000, 50_000),
          margin: fc.constantFrom(50_000, 150_000),
          commissionBp: fc.constant(300),
          tick: fc.constant(100),
        },
        { noNullPrototype: true },
      ),
    },
    5,
  ),
  of(
    "placeBet",
    {
      actor: user,
      gameId,
      outcome,
      stake: amount,
      odds: fc.constantFrom(15_000, 19_400),
      accept: fc.constantFrom("any", "any", "better", "exact"),
    },
    20,
  ),
  of("suspendGame", { gameId }),
  of("resumeGame", { gameId }, 2),
  of("closeGame", { gameId }, 3),
  of("settleGame", { gameId, winner: outcome }, 4),
  of("resettleGame", { gameId, winner: outcome, reason }, 4),
  of("voidGame", { gameId }),
  of("expire", {}),
);

/** A step sends a new command, repeats an earlier one, or takes the plain book through a snapshot. */
const STEP = fc.record({
  command: COMMAND,
  repeats: fc.option(fc.nat(), { freq: 2 }),
  restores: fc.nat(15).map((number) => number === 15),
  laterMs: fc.constantFrom(0, 1, 1_000, 1_000, 4_000_000),
});

test("the kernel alone and the whole book give the same answers and events", async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: BOOK_VERSION }),
      fc.array(STEP, { minLength: 80, maxLength: 120 }),
      async (version, steps) => {
        const whole = createBook();
        let plain = createPlainBook();
        let at: number = START;
        const sent: { command: { type: unknown }; at: number }[] = [];
        const send = (command: object): void => {
          const entry = { index: whole.index + 1, at } as Entry;
          const { outcome, ...rest } = whole.apply(command as Command, entry);
          expect(plain.apply(decodePlainCommand(encodePlainCommand(command as PlainCommand)), entry)).toEqual(
            { outcome, ...rest },
          );
          seen.add(
            `${rest.replayed ? "repeated " : ""}${outcome.status === "rejected" ? outcome.rejection.code : outcome.type}`,
          );
        };
        send(opening(version));
        for (const { command, repeats, restores, laterMs } of steps) {
          at += laterMs;
          expect(plain.tickDue(at)).toBe(whole.tickDue(at as never));
          const keyed = { ...command, key: `key-${sent.length}` };
          sent.push({ command: keyed, at });
          send(keyed);
          const earlier = repeats === null ? undefined : sent[repeats % sent.length];
          // It is a feature that keeps a game's key for more than the kernel's day.
          const usesFeature =
            version >= SINCE.lastingKeys && earlier?.command.type === "createGame" && at - earlier.at >= DAY;
          if (earlier !== undefined && !usesFeature) send(earlier.command);
          if (restores) plain = await restorePlainBook(plain.snapshot().encode());
        }
        checkBook(whole);
        for (const id of GAMES) expect(plain.game(id as never)).toEqual(whole.game(id as never));
        for (const id of USERS)
          expect(plain.balanceOf(id as never)).toBe(whole.account(id as never)?.balance);
        expect(whole.totals()).toMatchObject({
          house: plain.counters().house,
          escrow: plain.counters().escrow,
          bets: plain.bets().length,
        });
      },
    ),
    { seed: 7, endOnFailure: true, numRuns: budget(30, 400) },
  );
  expect([...seen]).toEqual(
    expect.arrayContaining([
      "placeBet",
      "repeated placeBet",
      "withdraw",
      "settleGame",
      "resettleGame",
      "voidGame",
      "odds_changed",
      "insufficient_balance",
      "house_underfunded",
    ]),
  );
});

test("the plain book refuses the snapshot of a book with features", async () => {
  const whole = createBook({ openingBankroll: 1_000 as never, version: BOOK_VERSION });
  whole.apply({ type: "deposit", actor: "ann", amount: 5 } as Command, { index: 1, at: START } as Entry);
  await expect(restorePlainBook(whole.snapshot().encode())).rejects.toMatchObject({
    code: "CODEC_MALFORMED",
  });
});

test("every table of the whole book has its place in a snapshot", () => {
  const state = new BookState();
  const tables = Object.values(state).filter((field) => field?.declaration?.section !== undefined);
  expect(new Set(state.storedTables)).toEqual(new Set(tables));
  expect(new Set(state.lists.map(({ section }) => section)).size).toBe(state.lists.length);
});
