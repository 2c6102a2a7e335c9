// @module-tag feature
// Single bets: rare caps, lists that pass over other games, and requests that wait or are repeated.

import { describe, expect, test } from "vitest";
import { plainBetOf } from "../../src/kernel/bets/numbered-bet.ts";
import {
  type CommandOf,
  decodeLogged,
  DEFAULT_PRICING,
  encodeCommand,
  gameId,
  logIndex,
} from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import {
  command,
  deskWith,
  type Fields,
  GIFT,
  KICK_OFF,
  match,
  NO_LIMITS,
  prices,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { ALICE, DAY, START } from "../fixtures.ts";
import { finish, numberedMatch } from "../multiples/multiples-desk.ts";
import { alice, atVersion, idsOf, refused, restored } from "./edges.ts";

const IN_PLAY = { startsAt: START, inPlay: true, delayMs: 5_000 };
const betOf = (fields: Fields<"placeBet">) => command("placeBet", fields) as CommandOf<"placeBet">;

test.each([
  [10_000, 5_001],
  [5_000, 2_500],
])("a customer with a share of %i may stake %i at evens, where the house has 5 001", (shareBp, cap) => {
  const desk = deskWith(
    match([{ ...RESULT, pricing: { ...RESULT.pricing, margin: 1, marginMax: 100_000 } }]),
    {
      openingBankroll: GIFT + 5_001,
    },
  );
  desk.accept("openAccount", alice);
  desk.accept("setRules", { shareBp, reason });
  expect(refused(desk, "placeBet", desk.slip(1, 1, cap + 1))).toEqual({ code: "stake_above_cap", cap });
  expect(desk.answer("placeBet", desk.slip(1, 1, cap))).toBe("accepted");
});

test("the preview of a refused bet shows its game as it is", () => {
  const desk = deskWith(match([RESULT]));
  expect(desk.book.preview(betOf(desk.slip(1, 1, GIFT)))).toMatchObject({
    outcome: { status: "rejected" },
    game: { id: 1, totalStaked: 0 },
    exposure: desk.book.exposure(gameId(1)),
  });
});

test("the bytes of a numbered bet give its command back, with its key", () => {
  const desk = deskWith(match([RESULT]));
  desk.accept("openAccount", alice);
  const sent = betOf(desk.slip(1, 1, 100, { key: "mine" }));
  const read = decodeLogged(encodeCommand(desk.book.numbered(sent)));
  expect(plainBetOf(stateOf.get(desk.book)!, read as typeof sent)).toEqual(sent);
});

test("the first page of a game's bets finds them past 10 000 bets on another game", () => {
  const desk = new ArchivingDesk();
  const { book } = desk;
  desk.policy = { rows: 1 };
  desk.accept("putFixture", numberedMatch(1));
  desk.place(1, 1, 100);
  finish(desk, 1, 1, 0);
  desk.age(40);
  expect(book.archive.gamesAtRest({ gameId: gameId(1) })).toEqual([1]);
  desk.accept("putFixture", numberedMatch(2, undefined, { startsAt: desk.now + DAY }));
  desk.place(5, 1, 100);
  const others = Array.from({ length: 10_000 }, () =>
    betOf({ ...alice, gameId: 4, outcome: "opt1", stake: 1, odds: 20_000, accept: "exact" }),
  );
  book.applyAll(others, { index: logIndex(book.index + 1), at: book.at });
  desk.place(5, 1, 100);
  expect(idsOf(book.bets({ gameId: gameId(5) }))).toEqual([10_003, 2]);
  expect(idsOf(book.bets({ gameId: gameId(1), userId: ALICE }))).toEqual([1]);
});

describe("requests that wait", () => {
  test("are taken oldest first, if a correction leaves the money for only one", () => {
    const desk = deskWith(numberedMatch(1, [RESULT]), {
      rules: { welcome: { amount: 1_000, stakeFirst: false } },
    });
    desk.place(1, 1, 1_000);
    finish(desk, 1, 1, 0);
    desk.accept("putFixture", numberedMatch(2, [RESULT], { ...IN_PLAY, startsAt: KICK_OFF }));
    for (const outcome of [1, 2])
      expect(desk.answer("placeBet", desk.slip(2, outcome, 1_000))).toBe("waiting");
    desk.accept("resettleGame", { gameId: 1, push: true, reason });
    desk.tick(KICK_OFF + 5_000);
    expect(desk.book.bets({ gameId: gameId(2) }).items).toMatchObject([{ outcome: "opt1" }]);
  });

  test("keep nothing of an earlier request if they have no key, and leave no record of one", async () => {
    const desk = deskWith(match([RESULT], { ...IN_PLAY, startsAt: KICK_OFF }));
    desk.accept("placeBet", desk.slip(1, 1, 1_000, { key: "earlier" }));
    desk.kickOff();
    const replica = await restored(desk);
    const { requests } = desk.book.digestParts();
    const sale = command("requestCashOut", { ...alice, betId: 1, price: 1, accept: "any" });
    expect(desk.apply(sale).outcome.status).toBe("waiting");
    replica.apply(sale, { index: desk.book.index, at: desk.book.at });
    expect(replica.digest()).toBe(desk.book.digest());
    desk.tick(KICK_OFF + 5_000);
    expect([desk.bet(1).status, desk.book.digestParts().requests]).toEqual(["cashedOut", requests]);
  });
});

test.each([
  [1, true],
  [2, false],
] as const)(
  "in a book of version %i, the repeat of a void that broke the margin keeps its excess after a harmless result: %s",
  (version, isKept) => {
    const desk = deskWith(undefined, atVersion(version));
    const pricing = { ...DEFAULT_PRICING, margin: 5_000 };
    desk.accept("createGame", { question: "?", category: "real", outcomes: ["a", "b"], pricing });
    desk.accept("placeBet", desk.slip(1, 1, 4_000, { accept: "any" }));
    desk.accept("placeBet", desk.slip(1, 2, desk.game(1).outcomes[1]!.cap, { accept: "any" }));
    const voiding = { betId: 1, reason, key: "once" };
    const first = desk.refusal("voidBet", voiding);
    expect(first).toMatchObject({ code: "margin_exceeded" });
    desk.accept("closeGame", { gameId: 1 });
    desk.accept("settleGame", { gameId: 1, winner: "opt1" });
    expect(desk.refusal("voidBet", voiding)).toEqual(isKept ? first : { ...first, excess: 0 });
  },
);

test.each([
  [2, "limit_reached"],
  [3, "accepted"],
] as const)(
  "in a book of version %i, a bet at the limit, after an old one got other odds, is %s",
  (version, answer) => {
    const desk = deskWith(match([RESULT], { startsAt: START + 9 * DAY }), atVersion(version));
    desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, stake: { day: 1_000 } } });
    desk.place(1, 1, 1_000);
    desk.now += 2 * DAY;
    desk.accept("voidBet", { betId: 1, odds: 15_000, reason });
    expect(desk.answer("placeBet", desk.slip(1, 1, 1_000))).toBe(answer);
  },
);

test.each([
  [199, { code: "margin_exceeded", excess: 1 }],
  [200, undefined],
])("two settled markets whose voids cost 100 each share the house's free %i", (free, refusal) => {
  const pricing = { odds: prices(1.9, 1.9), margin: 1, marginMax: 500 };
  const desk = deskWith(match([2, 6].map((line) => ({ type: "total", line, pricing }))));
  for (const game of [1, 2]) desk.place(game, 2, 100, "bob");
  desk.now++;
  for (const game of [1, 2]) desk.place(game, 1, 200);
  finish(desk, 1, 1, 1);
  desk.accept("fundMultiples", { amount: desk.book.totals().house - free, reason });
  const span = { fixtureId: 1, from: START, until: START + 1, reason };
  expect(desk.refusal("voidFixtureBets", span)).toEqual(refusal);
});
