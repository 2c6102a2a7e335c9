// The row of a bet and its indexes keep numbers of 40 bits and more.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { HashIndex } from "../../src/kernel/base/columns/hash-index.ts";
import { Marks } from "../../src/kernel/base/columns/marks.ts";
import { Hasher } from "../../src/kernel/base/hash/hasher.ts";
import {
  amount,
  createBook,
  decodeLogged,
  encodeCommand,
  gameId,
  logIndex,
  minorUnits,
  unixMillis,
} from "../../src/index.ts";
import { ODDS_MAX, outcomeKey } from "../../src/kernel/base/units.ts";
import { BetsTable } from "../../src/kernel/bets/bets-table.ts";
import { ADMIN, ALICE, bet, createGame, START } from "../fixtures.ts";

const upTo = (bits: number): fc.Arbitrary<number> =>
  fc.oneof(
    fc.maxSafeNat().map((value) => value % 2 ** bits),
    fc.constantFrom(0, 2 ** bits - 1, 2 ** 31, 2 ** 32 - 1),
  );

test("each field of a bet's row round-trips independently of the others", async () => {
  const row = fc.record({
    account: upTo(32),
    game: upTo(32),
    outcome: upTo(5).map((value) => value % 32),
    stake: upTo(37),
    odds: fc.integer({ min: 0, max: ODDS_MAX }),
    balance: upTo(53),
    posting: upTo(40),
    previous: upTo(40),
    previousOfGame: upTo(40),
    at: upTo(45),
    index: upTo(40),
  });
  const hash = fc.integer();
  const request = fc.option(fc.record({ low: hash, high: hash, fingerprint: hash }), { nil: undefined });
  await fc.assert(
    fc.property(fc.array(fc.tuple(row, request), { maxLength: 9 }), (rows) => {
      const bets = new BetsTable(new Hasher(), () => expect.unreachable());
      for (const [fields, key] of rows) {
        const { account, game, outcome, stake, odds, balance } = fields;
        const { posting, previous, previousOfGame, at, index } = fields;
        bets.append(
          account,
          game,
          outcome,
          stake,
          odds,
          balance,
          posting,
          previous,
          previousOfGame,
          at,
          index,
          key,
        );
      }
      for (const [place, [fields, key]] of rows.entries()) {
        for (const [name, value] of Object.entries(fields)) {
          expect(bets[name as keyof typeof fields].get(place + 1), name).toBe(value);
        }
        expect(bets.isKeyed(place + 1)).toBe(key !== undefined);
        if (key !== undefined) expect(bets.requestOf(place + 1)).toEqual(key);
      }
    }),
  );
});

test("an index tells apart 42-bit values with equal lower bits", () => {
  const index = new HashIndex();
  const values = [1, 2 ** 32, 2 ** 32 + 1, 2 ** 41 + 1, 2 ** 42 - 1];
  for (const value of values) index.insert(-5, value);
  for (const value of values) expect(index.find(-5, { matches: (each) => each === value })).toBe(value);
  for (const value of values) index.remove(-5, value);
  expect(index.find(-5, { matches: () => true })).toBe(0);
});

test("marks know whether a number is marked, and how many marks come before it", async () => {
  const steps = fc.array(fc.oneof(fc.integer({ min: 1, max: 40 }), fc.constantFrom(32_768, 70_000)), {
    maxLength: 80,
  });
  await fc.assert(
    fc.property(steps, (gaps) => {
      const marks = new Marks();
      const marked: number[] = [];
      for (const gap of gaps) marked.push((marked.at(-1) ?? 0) + gap);
      for (const number of marked) marks.add(number);
      for (const [before, number] of marked.entries()) {
        for (const near of [number - 1, number, number + 1]) {
          expect(marks.has(near)).toBe(marked.includes(near));
          expect(marks.upTo(near)).toBe(marked.filter((each) => each <= near).length);
        }
        expect(marks.upTo(number)).toBe(before + 1);
      }
    }),
  );
});

test("a numbered bet of an unknown account is refused", () => {
  const book = createBook({ openingBankroll: minorUnits(1_000_000) });
  const entry = (index: number) => ({ index: logIndex(index), at: unixMillis(START), version: 2 });
  book.apply(createGame(), entry(1));
  book.apply({ type: "openAccount", actor: ADMIN }, entry(2));
  book.apply({ type: "openAccount", actor: ALICE }, entry(3));
  const bytes = encodeCommand(book.numbered(bet({ actor: ALICE, stake: amount(100), key: "key-0001" })));
  expect(bytes[4]).toBe(2);
  bytes[4] = 3;
  const [applied] = book.applyAll([decodeLogged(bytes)], entry(4));
  expect(applied?.outcome).toMatchObject({ rejection: { code: "invalid_request", path: "account" } });
});

test("an unacceptable bet is still encoded so that every replica can decode it", () => {
  const book = createBook({ openingBankroll: minorUnits(1_000_000) });
  const entry = (index: number) => ({ index: logIndex(index), at: unixMillis(START), version: 2 });
  book.apply(createGame(), entry(1));
  book.apply({ type: "openAccount", actor: ALICE }, entry(2));
  const strange = [
    { gameId: gameId(2 ** 32) },
    { gameId: gameId(2 ** 53 - 1) },
    { outcome: outcomeKey(31) },
    { outcome: outcomeKey(32) },
    { outcome: outcomeKey(998) },
  ];
  for (const [at, fields] of strange.entries()) {
    const command = bet({ actor: ALICE, stake: amount(100), ...fields });
    const [applied] = book.applyAll([decodeLogged(encodeCommand(book.numbered(command)))], entry(at + 3));
    expect(applied?.outcome, JSON.stringify(fields)).toHaveProperty("rejection");
  }
});
