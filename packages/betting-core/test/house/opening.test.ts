// The opening of a book, and the rules that it may have.

import { expect, test } from "vitest";
import {
  AMOUNT_MAX,
  BOOK_VERSION,
  checkBook,
  createBook,
  DEFAULT_PRICING,
  logIndex,
  minorUnits,
  rulesFault,
} from "../../src/index.ts";
import { defaultLimitOf } from "../../src/internal/index.ts";
import { command, Desk, type Fields, GIFT, match, reason } from "../contract/desk.ts";
import { MODEL } from "../contract/live-desk.ts";
import { Bench, bet } from "../fixtures.ts";
import { atVersion } from "../rules/edges.ts";

type Opening = Partial<Fields<"openBook">>;
const opening = (more: Opening = {}) =>
  command("openBook", { openingBankroll: 1_000, welcomeBalance: 0, refuseUnsafePricing: false, ...more });
const unopened = () => new Bench(createBook());

test.each<[string, Opening]>([
  ["version", { version: 2 }],
  ["version", { version: BOOK_VERSION + 1 }],
  ["fund", { fund: 1_001 }],
  ["fund", { openingBankroll: 2 * AMOUNT_MAX, fund: AMOUNT_MAX + 1 }],
  ["rules.currency.code", { rules: { currency: { code: "eur", exponent: 2 } } }],
  ["rules.multiples.loadFactor", { rules: { multiples: { loadFactor: 0 } } }],
  ["rules.allowance.amount", { rules: { allowance: { amount: 0, everyDays: 1 } } }],
  ["rules.allowance.everyDays", { rules: { allowance: { amount: 1, everyDays: 366 } } }],
  ["rules.pricing.prior", { rules: { pricing: { prior: [5_000, 5_000] } } }],
  ["rules.pricing.strategy", { rules: { pricing: { strategy: "quoted" } } }],
])("an opening is refused for the %s of %j", (path, more) => {
  expect(unopened().refuse(opening(more), "invalid_request").path).toBe(path);
});

test.each([
  [0, ["openBook"]],
  [1_000, ["fundMultiples", "openBook"]],
])("only the first opening counts, and its fund of %i comes out of the bankroll", (fund, actions) => {
  const bench = unopened();
  bench.accept(opening({ fund }));
  expect(bench.accept(opening({ fund }))).toMatchObject({ changed: false });
  expect(bench.book.totals().house).toBe(1_000 - fund);
  expect(bench.book.audit().items.map(({ action }) => action)).toEqual(actions);
});

test("the house's statement tells the opening bankroll from money that came before and after it", () => {
  const bench = unopened();
  bench.accept(command("addBankroll", { amount: 30, reason }));
  bench.accept(opening());
  bench.accept(command("addBankroll", { amount: 7, reason }));
  expect(bench.book.houseStatement().items.map(({ amount }) => amount)).toEqual([7, 1_000, 30]);
});

test.each([
  [2, []],
  [3, ["multiples", "held"]],
  [4, ["multiples", "held", "saleCutBp"]],
])("of the later rules and totals, version %i shows %j", (version, names) => {
  const { book } = new Desk(version === 2 ? atVersion(2) : { version });
  const shown = { ...book.rules(), ...book.totals() };
  expect(["multiples", "held", "saleCutBp"].filter((name) => name in shown)).toEqual(names);
});

test("money that went to the fund before the opening is not taken for a part of the bankroll", () => {
  const book = createBook();
  const commands = [
    command("addBankroll", { amount: 30, reason }),
    command("fundMultiples", { amount: 10, reason }),
    opening(),
  ];
  book.applyAll(commands, { index: logIndex(1), at: book.at, version: BOOK_VERSION });
  expect(book.houseStatement().items.map(({ amount }) => amount)).toEqual([1_000, -10, 30]);
});

test("the rule risk counts the bets from before the opening", () => {
  const bench = unopened();
  bench.accept(command("addBankroll", { amount: 100_000, reason }));
  bench.accept(command("deposit", { actor: "alice", amount: 1_000 }));
  bench.accept(bet({ gameId: bench.game() }));
  bench.accept(opening({ rules: { risk: {} } }));
  expect(() => checkBook(bench.book)).not.toThrow();
});

test("the gift of a book without rules need not be staked first", () => {
  expect(new Desk(atVersion(1)).book.rules().welcome).toEqual({ amount: GIFT, stakeFirst: false });
});

test("a book takes guessed prices unless its rules refuse them", () => {
  expect(new Desk().answer("putFixture", match([], { model: { ...MODEL, guessed: true } }))).toBe("accepted");
});

test.each([
  [199_999, 200_000],
  [200_001, 200_001],
])("rules with the margin %i and no limit have the limit %i", (margin, limit) => {
  expect(defaultLimitOf({ pricing: { ...DEFAULT_PRICING, margin: minorUnits(margin) } })).toBe(limit);
});

test("rules that are no object are the caller's mistake", () => {
  expect(() => Reflect.apply(rulesFault, undefined, ["strict"])).toThrow("change must be rules");
});

test("only the first salt of the history counts", () => {
  const desk = new Desk();
  const changes = ["a", "b"].map((digit) => desk.accept("saltHistory", { secret: digit.repeat(64) }).changed);
  expect(changes).toEqual([true, false]);
});
