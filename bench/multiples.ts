// `multiples`: the book alone with 100 000 open accumulators of five legs. All times are CPU time of the main thread.
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import {
  BOOK_VERSION,
  type Book,
  type Command,
  createBook,
  logIndex,
  minorUnits,
  unixMillis,
} from "@quorumbook/betting-core";
import { median, type Row, rowOf } from "./lib/report.ts";

const MULTIPLES = 100_000;
const CUSTOMERS = 10_000;
const MATCHES = 23;
const ODDS = [19_500, 36_000, 41_000];
const MONEY = 100_000_000_000;
const START = 1_800_000_000_000;
const KICK_OFF = START + 3_600_000;
const BETS_A_ROUND = 40_000;
const PAIRS = 16;

export function benchMultiples(): Row[] {
  const [desk, plain] = [new Desk(), new Desk()];
  const bytesBefore = heapBytes();
  const placingMs = cpuMsOf(() => {
    for (let number = 0; number < MULTIPLES; number++) desk.apply(accumulator(number));
  });
  const bytes = (heapBytes() - bytesBefore) / MULTIPLES;
  // They take turns to go first, because the second one meets the garbage of the first.
  const pairs = Array.from({ length: PAIRS }, (_, pair) =>
    pair % 2 === 0 ? [desk, plain].map(betsASecond) : [plain, desk].map(betsASecond).toReversed(),
  ) as [number, number][];

  // Every multiple has a leg in match 1, which ends last. So each has its whole payout to compute.
  desk.now = KICK_OFF;
  const early = Array.from({ length: MATCHES - 1 }, (_, match) => finish(desk, match + 2)).flat();
  const last = finish(desk, 1);
  if (desk.book.multiples.totals().open > 0) throw new Error("some multiples are still open");
  return [
    rowOf("multiples.placed_per_s", "multiples/s", [(MULTIPLES * 1_000) / placingMs]),
    rowOf("multiples.bytes", "bytes", [bytes]),
    rowOf("multiples.pay_s", "s", [last.reduce((sum, ms) => sum + ms, 0) / 1_000]),
    rowOf("multiples.pay_ticks", "ticks", [last.length]),
    rowOf("multiples.tick_ms.median", "ms", [median(last)]),
    rowOf("multiples.tick_ms.longest", "ms", [Math.max(...early, ...last)]),
    rowOf(
      "multiples.single_bets_per_s",
      "bets/s",
      pairs.map(([rate]) => rate),
      pairs.map(([, rate]) => rate),
    ),
    rowOf(
      "multiples.single_bets_pair_ratio",
      "1",
      pairs.map(([rate, without]) => rate / without),
    ),
  ];
}

/** A book with a match day and its customers. Match n has the games 2n − 1 and 2n. */
class Desk {
  readonly book: Book = createBook({
    openingBankroll: minorUnits(10 * MONEY),
    version: BOOK_VERSION,
    rules: { welcome: { amount: minorUnits(1_000_000), stakeFirst: false }, multiples: { payoutMax: MONEY } },
  });
  now = START;

  constructor() {
    this.apply({ type: "fundMultiples", amount: MONEY, reason: "Bench" });
    for (let match = 1; match <= MATCHES; match++) {
      const margin = 1_000_000_000;
      this.apply({
        type: "putFixture",
        ref: `match-${match}`,
        competition: "Bench",
        participants: [`Home ${match}`, `Away ${match}`],
        startsAt: KICK_OFF,
        markets: [
          { type: "1x2", pricing: { odds: ODDS, margin } },
          { type: "total", line: 10, pricing: { odds: [19_500, 19_000], margin } },
        ],
      });
    }
    for (let customer = 0; customer < CUSTOMERS; customer++)
      this.apply({ type: "openAccount", actor: `${customer}` });
  }

  apply(fields: object): void {
    const entry = { index: logIndex(this.book.index + 1), at: unixMillis(this.now) };
    const { outcome } = this.book.applyAll([{ actor: "admin", ...fields } as Command], entry)[0]!;
    if (outcome.status !== "accepted") throw new Error(`the book refused: ${JSON.stringify(outcome)}`);
  }
}

/** The first outcome in match 1 and in four others. */
function accumulator(number: number): object {
  const others = [0, 5, 10, 15].map((step) => 2 + ((number + step) % (MATCHES - 1)));
  const legs = [1, ...others].map((match, leg) => ({
    picks: [{ gameId: 2 * match - ((number >> leg) & 1), outcome: "opt1" }],
    odds: ODDS[0],
  }));
  const key = `multiple-${number}`;
  return {
    type: "placeMultiple",
    actor: `${number % CUSTOMERS}`,
    key,
    stake: 100 + (number % 400),
    accept: "exact",
    legs,
  };
}

/** Single bets go to a game of their own, so that the results have only multiples to pay. */
function betsASecond(desk: Desk): number {
  const pricing = { odds: ODDS, margin: 1_000_000_000 };
  desk.apply({
    type: "createGame",
    question: "Who wins?",
    category: "real",
    outcomes: ["1", "X", "2"],
    pricing,
  });
  const { games: gameId, bets } = desk.book.totals();
  const ms = cpuMsOf(() => {
    for (let bet = bets; bet < bets + BETS_A_ROUND; bet++) {
      const [actor, key] = [`${bet % CUSTOMERS}`, `single-${bet}`];
      desk.apply({
        type: "placeBet",
        actor,
        key,
        gameId,
        outcome: "opt1",
        stake: 100,
        odds: ODDS[0],
        accept: "exact",
      });
    }
  });
  return (BETS_A_ROUND * 1_000) / ms;
}

/** Ends a match 3–0. @returns the milliseconds of each tick until its multiples are paid */
function finish(desk: Desk, fixtureId: number): number[] {
  desk.apply({ type: "recordFacts", fixtureId, facts: { state: "final", score: [3, 0] } });
  const ticks: number[] = [];
  while (desk.book.multiples.totals().pending > 0) ticks.push(cpuMsOf(() => desk.apply({ type: "expire" })));
  return ticks;
}

function cpuMsOf(work: () => void): number {
  const before = process.threadCpuUsage();
  work();
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1_000;
}

function heapBytes(): number {
  setFlagsFromString("--expose-gc");
  (runInNewContext("gc") as () => void)();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
