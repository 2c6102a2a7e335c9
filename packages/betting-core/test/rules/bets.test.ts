// @module-tag feature
import { describe, expect, test } from "vitest";
import { AMOUNT_MAX, ODDS_MAX } from "../../src/kernel/base/units.ts";
import { type CommandOf, decodeLogged, encodeCommand, gameId, unixMillis } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import {
  command,
  Desk,
  deskWith,
  type Fields,
  GIFT,
  KICK_OFF,
  market,
  match,
  NO_LIMITS,
  prices,
  reason,
  RESULT,
  TOTAL,
} from "../contract/desk.ts";
import { ALICE, BOB, DAY, START } from "../fixtures.ts";
import { alice, atVersion, bob, idsOf, refused, told } from "./edges.ts";

const DELAY_MS = 5_000;
const refusalOf = (desk: Desk, ...slip: Parameters<Desk["slip"]>) =>
  refused(desk, "placeBet", desk.slip(...slip));
const betOf = (fields: Fields<"placeBet">) => command("placeBet", fields) as CommandOf<"placeBet">;
const inPlay = (config = {}) =>
  deskWith(match([RESULT], { inPlay: true, startsAt: START, delayMs: DELAY_MS }), config);

describe("a bet is refused, and so is its repeat,", () => {
  test("on a game or outcome that does not exist, is stopped or has no price", () => {
    const desk = deskWith(match([RESULT]));
    expect(refusalOf(desk, 1, 1, 100, { gameId: 2 })).toEqual({ code: "game_not_found", gameId: 2 });
    for (const outcome of ["opt4", "home"])
      expect(refusalOf(desk, 1, 1, 100, { outcome })).toEqual({ code: "unknown_outcome", outcome });
    const stale = desk.slip(1, 2, 100, { odds: 30_000, key: "stale" });
    desk.refusal("placeBet", stale);
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 0, 4) });
    expect(refusalOf(desk, 1, 2, 100)).toEqual({ code: "outcome_not_offered", outcome: "opt2" });
    expect(desk.refusal("placeBet", stale)).toMatchObject({ code: "odds_changed", currentOdds: null });
    desk.accept("suspendGame", { gameId: 1 });
    expect(refusalOf(desk, 1, 1, 100)).toEqual({ code: "betting_closed", gameStatus: "suspended" });
  });

  test("at odds off the ladder, or worse than its policy allows", () => {
    const desk = deskWith(match([RESULT]));
    for (const odds of [10_000, 20_050])
      expect(refusalOf(desk, 1, 1, 100, { odds, accept: "any" })).toEqual({
        code: "invalid_odds",
        tick: 100,
      });
    const changed = { code: "odds_changed", currentOdds: 20_000, version: desk.game(1).version };
    for (const more of [
      { odds: 19_900 },
      { odds: 20_100, accept: "better" },
      { accept: "any", minOdds: 20_001 },
    ])
      expect(refusalOf(desk, 1, 1, 100, more)).toEqual(changed);
    for (const more of [
      { accept: "better" },
      { odds: 10_100, accept: "better" },
      { odds: 30_000, accept: "any", minOdds: 20_000 },
    ])
      expect(desk.accept("placeBet", desk.slip(1, 1, 100, more)).bet.odds).toBe(20_000);
  });

  test("if it could win nothing, or is below the smallest stake", () => {
    const desk = deskWith(match([market("total", [1.1, 7], 0.5)]));
    expect(refusalOf(desk, 1, 1, 9)).toStrictEqual({ code: "stake_too_small", stake: 9 });
    desk.accept("setRules", { stakeMin: 9, reason });
    expect(refusalOf(desk, 1, 1, 9)).toStrictEqual({ code: "stake_too_small", stake: 9 });
    expect(refusalOf(desk, 1, 2, 8)).toEqual({ code: "stake_too_small", stake: 8, stakeMin: 9 });
    desk.place(1, 2, 9);
    desk.place(1, 1, 10);
  });

  test("a cent above its cap or the balance", () => {
    const desk = deskWith(match([RESULT]));
    expect(refusalOf(desk, 1, 1, 100_001)).toEqual({ code: "stake_above_cap", cap: 100_000 });
    desk.place(1, 1, 100_000);
    desk.accept("setTerms", { userId: "alice", stakeMax: 500, reason });
    const tooHigh = desk.slip(1, 2, 501, { key: "too-high" });
    expect(refused(desk, "placeBet", tooHigh)).toEqual({ code: "stake_above_cap", cap: 500 });
    desk.accept("withdraw", { ...alice, amount: GIFT - 100_499 });
    expect(refusalOf(desk, 1, 2, 500)).toStrictEqual({ code: "insufficient_balance", balance: 499 });
    desk.place(1, 2, 499);
    desk.accept("suspendGame", { gameId: 1 });
    expect(desk.refusal("placeBet", tooHigh)).toEqual({ code: "stake_above_cap", cap: 0 });
  });

  test("beyond what the house has left once it has paid a new account's gift", () => {
    const poor = { ...RESULT, pricing: { ...RESULT.pricing, margin: 100, marginMax: 100_000 } };
    const desk = deskWith(match([poor]), { openingBankroll: GIFT + 500 });
    expect(desk.refusal("placeBet", desk.slip(1, 1, 501))).toEqual({ code: "stake_above_cap", cap: 500 });
    desk.place(1, 1, 500);
  });

  test("for an excluded or unverified customer, and a limit's refusal outlives the limit", () => {
    const desk = deskWith(match([RESULT], { startsAt: START + 9 * DAY }));
    desk.accept("setLimits", { ...bob, limits: { ...NO_LIMITS, excludedUntil: START + 1 } });
    expect(refusalOf(desk, 1, 1, 100, bob)).toEqual({ code: "excluded", excludedUntil: START + 1 });
    desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, loss: { week: 150 } } });
    const betId = desk.place(1, 1, 100);
    const second = desk.slip(1, 1, 100, { key: "second" });
    expect(refused(desk, "placeBet", second)).toMatchObject({ limit: "loss", window: "week", remaining: 50 });
    desk.accept("voidBet", { betId, reason });
    expect(desk.refusal("placeBet", second)).toMatchObject({ code: "limit_reached", remaining: 100 });
    desk.accept("setRules", { verifiedOnly: true, reason });
    expect(refusalOf(desk, 1, 1, 100)).toEqual({ code: "not_verified" });
  });
});

test("the preview of a bet is what the bet then does, for a new and for a known customer", () => {
  const growing = { ...RESULT, pricing: { ...RESULT.pricing, margin: 100, marginMax: 100_000 } };
  const desk = deskWith(match([growing]));
  for (const stake of [300, 500]) {
    const slip = desk.slip(1, 2, stake);
    const { outcome, exposure, game } = desk.book.preview(betOf(slip));
    const { status, type, bet, balance, seq } = desk.accept("placeBet", slip);
    expect(outcome).toEqual({ status, type, bet, balance, seq });
    expect([exposure, game]).toEqual([desk.book.exposure(gameId(1)), desk.game(1)]);
  }
  expect(desk.book.preview(betOf(desk.slip(1, 4, 1)))).toMatchObject({ exposure: {}, game: desk.game(1) });
  expect(desk.book.preview(betOf(desk.slip(1, 1, 1, { gameId: 2 })))).toMatchObject({
    exposure: null,
    game: null,
  });
  expect(desk.book.preview(betOf(desk.slip(1, 1, 100)), unixMillis(KICK_OFF)).outcome.status).toBe(
    "rejected",
  );
});

describe("a bet in play", () => {
  test("tells that it waits, and is placed with its key at the end of the delay", () => {
    const desk = inPlay();
    const slip = desk.slip(1, 1, 100, { key: "waits", keyId: 7 });
    expect(told(desk, "placeBet", slip)).toEqual(["balance welcome", "betWaiting", "bookChanged"]);
    expect(told(desk, "placeBet", desk.slip(1, 1, 200))).toEqual(["betWaiting"]);
    expect([desk.tick(START + DELAY_MS - 1), desk.answer("placeBet", slip)]).toEqual([[], "waiting"]);
    const events = desk.tick(START + DELAY_MS);
    expect(events.filter((event) => "key" in event)).toMatchObject([{ type: "betPlaced", key: "waits" }]);
    expect(desk.accept("placeBet", slip).bet).toMatchObject({ id: 1, keyId: 7 });
    expect(desk.gain()).toBe(-300);
  });

  test("is refused at the end below its lowest odds, after a stop, or if a chargeback took its stake", () => {
    const desk = inPlay();
    const codeAfter = (meanwhile: () => unknown, more = {}): string => {
      const slip = desk.slip(1, 1, 100, { key: `bet-${desk.book.index}`, ...more });
      desk.answer("placeBet", slip);
      meanwhile();
      desk.tick(desk.now + DELAY_MS);
      return desk.answer("placeBet", slip);
    };
    const lower = () => desk.accept("setPrices", { gameId: 1, odds: prices(1.9, 3.5, 4) });
    expect(codeAfter(lower, { accept: "any", minOdds: 20_000 })).toBe("odds_changed");
    const take = (amount: number) => () =>
      desk.accept("enterPayment", { userId: "alice", kind: "chargeback", amount, reference: `r${amount}` });
    expect(codeAfter(take(GIFT - 99))).toBe("insufficient_balance");
    desk.accept("deposit", { ...alice, amount: 2 });
    expect(codeAfter(take(1))).toBe("accepted");
    desk.accept("deposit", { ...alice, amount: 100 });
    expect(
      codeAfter(() =>
        (["suspendGame", "resumeGame"] as const).map((type) => desk.accept(type, { gameId: 1 })),
      ),
    ).toBe("betting_closed");
  });

  test("that was refused can be read for seven days, from version 3 on", () => {
    const counts = ([2, 3] as const).map((version) => {
      const desk = inPlay(atVersion(version));
      desk.answer("placeBet", desk.slip(1, 1, 100));
      desk.accept("suspendGame", { gameId: 1 });
      desk.tick(START + DELAY_MS);
      return [-1, 0].map((ms) => desk.book.refusedBets(ALICE, unixMillis(desk.now + 7 * DAY + ms)).length);
    });
    expect(counts).toEqual([
      [0, 0],
      [1, 0],
    ]);
  });

  test.each([
    [2, "waiting", GIFT],
    [3, "too_many_waiting", GIFT - 2_000],
  ] as const)(
    "in a book of version %i is answered with %s after twenty others",
    (version, answer, withdrawable) => {
      const desk = inPlay(atVersion(version));
      for (let count = 0; count < 20; count++)
        expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("waiting");
      expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe(answer);
      expect(desk.book.account(ALICE)!.withdrawable).toBe(withdrawable);
    },
  );
});

describe("the bytes of a numbered bet", () => {
  const numbered = (more: Partial<Fields<"placeBet">>) => {
    const desk = new Desk();
    desk.accept("openAccount", alice);
    return desk.book.numbered(
      betOf({ ...alice, gameId: 1, outcome: "opt1", stake: 1, odds: 1, accept: "exact", ...more }),
    );
  };

  test.each<[Partial<Fields<"placeBet">>, boolean]>([
    [{}, true],
    [
      {
        gameId: 2 ** 32 - 1,
        outcome: "opt32",
        stake: AMOUNT_MAX,
        odds: ODDS_MAX,
        minOdds: ODDS_MAX,
        accept: "any",
      },
      true,
    ],
    [{ key: "k" }, true],
    [{ key: "k".repeat(64) }, true],
    [{ key: "é".repeat(32) }, true],
    [{ actor: "bob" }, false],
    [{ gameId: 0 }, false],
    [{ gameId: 2 ** 32 }, false],
    [{ outcome: "opt33" }, false],
    [{ stake: 0 }, false],
    [{ stake: AMOUNT_MAX + 1 }, false],
    [{ odds: 0 }, false],
    [{ odds: ODDS_MAX + 1 }, false],
    [{ minOdds: ODDS_MAX + 1 }, false],
  ])("carry %j: %s", (more, fits) => {
    const bet = numbered(more);
    expect("account" in bet).toBe(fits);
    if (!fits) return;
    const read = decodeLogged(encodeCommand(bet)) as typeof bet;
    const fieldsOf = (each: object) => Object.entries(each).filter(([name]) => name !== "source");
    expect([fieldsOf(read), read.key]).toEqual([fieldsOf(bet), more.key]);
  });

  test("are refused if they are cut, too long, or hold a field that no bet has", () => {
    const [plain, keyed] = [{}, { key: "ab" }].map((more) => Array.from(encodeCommand(numbered(more)))) as [
      number[],
      number[],
    ];
    const withKey = (...bytes: number[]) => [...keyed.slice(0, 37), ...bytes];
    const wrong = [
      [...plain, 0],
      plain.with(1, 99),
      plain.with(2, 3),
      plain.with(3, 32),
      [...keyed, 97],
      withKey(0),
      withKey(65, ...Array<number>(65).fill(97)),
    ];
    for (const bytes of wrong)
      expect(() => decodeLogged(Uint8Array.from(bytes))).toThrow(
        expect.objectContaining({ code: "CODEC_MALFORMED" }),
      );
    for (const bytes of [plain.slice(0, -1), keyed.slice(0, -1), withKey(1, 0x80)])
      expect(() => decodeLogged(Uint8Array.from(bytes))).toThrow(
        expect.objectContaining({ code: "CODEC_TRUNCATED" }),
      );
  });

  test("stay as they are while thousands of other bets are written", () => {
    const bets = [1, 2, 3].map((stake) => numbered({ stake, key: "k".repeat(26) }));
    const all = Array.from({ length: 3_000 }, (_, at) => encodeCommand(bets[at % 3]!));
    expect(all.findIndex((bytes, at) => bytes[12] !== (at % 3) + 1)).toBe(-1);
  });
});

describe.each([["in memory"], ["kept in the archive"]])("lists of bets that are %s", (where) => {
  /** Alice has bets 1, 3, 4 and 5, a millisecond apart, and Bob has bet 2. Bets 3 and 5 are on game 2, and 4 is void. */
  function listed(): (query: object) => number[] {
    const desk = new ArchivingDesk();
    desk.policy = { rows: 1 };
    desk.accept(
      "putFixture",
      match([RESULT, TOTAL, market("bothScore", [1.9, 1.9])], { startsAt: START + 100 * DAY }),
    );
    for (const [game, actor] of [
      [1, "alice"],
      [1, "bob"],
      [2, "alice"],
      [1, "alice"],
      [2, "alice"],
    ] as const) {
      desk.now++;
      desk.place(game, 1, 100, actor);
    }
    desk.accept("voidBet", { betId: 4, reason });
    if (where !== "in memory") desk.age(40);
    return (query) => idsOf(desk.book.bets(query));
  }

  test("follow each filter", () => {
    const list = listed();
    expect([list({}), list({ userId: ALICE }), list({ gameId: 1 })]).toEqual([
      [5, 4, 3, 2, 1],
      [5, 4, 3, 1],
      [4, 2, 1],
    ]);
    expect([list({ userId: ALICE, gameId: 1 }), list({ userId: BOB, gameId: 2 })]).toEqual([[4, 1], []]);
    expect([
      list({ status: "open" }),
      list({ userId: ALICE, status: "open" }),
      list({ userId: ALICE, status: "void" }),
    ]).toEqual([[5, 3, 2, 1], [5, 3, 1], [4]]);
    expect([{ userId: "carol" }, { gameId: 3 }, { gameId: 4 }].map(list)).toEqual([[], [], []]);
    const to = START + 4;
    expect([list({ to }), list({ userId: ALICE, to }), list({ gameId: 1, to })]).toEqual([
      [3, 2, 1],
      [3, 1],
      [2, 1],
    ]);
  });

  test("go on at their own cursors only", () => {
    const list = listed();
    expect([list({ cursor: 5 }), list({ cursor: 6 })]).toEqual([[4, 3, 2, 1], []]);
    expect([list({ gameId: 1, cursor: 4 }), list({ gameId: 1, cursor: 5 })]).toEqual([[2, 1], []]);
    // A customer's cursor is a row of the ledger. Row 4 has Bob's stake, and row 5 that of bet 3.
    expect([5, 4, 99].map((cursor) => list({ userId: ALICE, cursor }))).toEqual([[1], [], []]);
    expect(list({ userId: ALICE, status: "open", cursor: 5 })).toEqual([1]);
  });
});
