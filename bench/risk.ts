// `risk`: what the rule `risk` costs a single bet, in the book alone. Two books get the same bets in turns.
import {
  BOOK_VERSION,
  type Book,
  type Command,
  createBook,
  fitMatch,
  logIndex,
  minorUnits,
  type PlaceBet,
  type RulesChange,
  standardMarkets,
  unixMillis,
} from "@quorumbook/betting-core";
import { userOf } from "./core/bets.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { cpuMsOf, START } from "./multiples/desk.ts";

const [MATCHES, MARKETS, CUSTOMERS] = [200, 20, 20_000];
const [PAIRS, BETS_A_ROUND] = [40, 2_000];
const STAKES = [200, 500, 500, 1_000, 1_000, 1_000, 2_000, 2_000, 5_000];
/** Old prices have the lowest limits, so they need the exact count most often. */
const AGE_MS = 2 * 86_400_000;
const MODEL = { expectedGoals: [1.5, 1.2] } as const;

type Apply = (book: Book, bets: PlaceBet[]) => readonly { outcome: { status: string } }[];

/** A node applies its log in batches. A program that embeds the book has each command checked, and gets its events. */
const WAYS: Record<string, Apply> = {
  batch: (book, bets) => book.applyAll(bets, nextEntry(book)),
  alone: (book, bets) => bets.map((bet) => book.apply(bet, nextEntry(book))),
};

export function benchRisk(): Row[] {
  return Object.entries(WAYS).flatMap(([way, apply]) => {
    const books = [saturday({ risk: {} }), saturday({})];
    const pairs = Array.from({ length: PAIRS + 2 }, (_, pair) => {
      const usOf = (book: Book): number => round(book, pair, apply);
      // They take turns to go first, because the second one meets the garbage of the first.
      return pair % 2 === 0 ? books.map(usOf) : books.toReversed().map(usOf).toReversed();
    }).slice(2) as [number, number][];
    const [withRule, without] = [pairs.map(([us]) => us), pairs.map(([, us]) => us)];
    const ratios = pairs.map(([us, other]) => us / other);
    return [
      rowOf(`risk.bet_us.${way}`, "µs", withRule, without),
      rowOf(`risk.pair_ratio.${way}`, "1", ratios),
    ];
  });
}

/** @returns the CPU time of one bet, in microseconds */
function round(book: Book, pair: number, apply: Apply): number {
  const bets = Array.from({ length: BETS_A_ROUND }, (_, at) => betOf(pair * BETS_A_ROUND + at));
  let taken = 0;
  const ms = cpuMsOf(() => {
    taken = apply(book, bets).filter(({ outcome }) => outcome.status === "accepted").length;
  });
  if (taken < 0.95 * bets.length) throw new Error(`the book took only ${taken} of ${bets.length} bets`);
  return (1_000 * ms) / bets.length;
}

function betOf(number: number): PlaceBet {
  return {
    type: "placeBet",
    actor: `${userOf(number) % CUSTOMERS}`,
    key: `single-${number}`,
    gameId: 1 + (userOf(number + 1e7) % (MATCHES * MARKETS)),
    outcome: `opt${1 + (userOf(number + 2e7) % 2)}`,
    stake: STAKES[number % STAKES.length],
    odds: 10_100,
    accept: "any",
  } as PlaceBet;
}

function saturday(rules: RulesChange): Book {
  const welcome = { amount: minorUnits(1_000_000), stakeFirst: false };
  const book = createBook({
    openingBankroll: minorUnits(1e12),
    version: BOOK_VERSION,
    rules: { ...rules, welcome },
  });
  const apply = (fields: object): unknown =>
    book.apply({ actor: "admin", ...fields } as Command, nextEntry(book));
  for (let match = 1; match <= MATCHES; match++) {
    const names = {
      ref: `match-${match}`,
      competition: "Bench",
      participants: [`Home ${match}`, `Away ${match}`],
    };
    const markets = { markets: [], model: MODEL, standardMarkets: standardMarkets(fitMatch(MODEL)!) };
    apply({ type: "putFixture", ...names, startsAt: START + AGE_MS, ...markets });
  }
  for (const prices of book.modelPrices(unixMillis(START))) apply(prices);
  for (let customer = 0; customer < CUSTOMERS; customer++)
    apply({ type: "openAccount", actor: `${customer}` });
  return book;
}

function nextEntry(book: Book) {
  return { index: logIndex(book.index + 1), at: unixMillis(START) };
}
