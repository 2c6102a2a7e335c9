// `multiples`: the book alone with 100 000 open accumulators of five legs. All times are CPU time of the main thread.
import { memory } from "./core/measure.ts";
import { sized } from "./lib/brief.ts";
import { median, type Row, rowOf } from "./lib/report.ts";
import { costsAgainst } from "./multiples/against.ts";
import { accumulator, betsASecond, cpuMsOf, Desk, KICK_OFF, MATCHES, MULTIPLES } from "./multiples/desk.ts";

const PAIRS = sized(16, 1);

export async function benchMultiples({
  against,
  bets = MULTIPLES,
}: {
  readonly against?: string;
  readonly bets?: number;
}): Promise<Row[]> {
  if (against !== undefined) return await costsAgainst(against, bets);
  const [desk, plain] = [new Desk(), new Desk()];
  const [bytesBefore, heapBefore] = [await memory(), process.memoryUsage().heapUsed];
  const placingMs = cpuMsOf(() => {
    for (let number = 0; number < bets; number++) desk.apply(accumulator(number));
  });
  const bytes = ((await memory()) - bytesBefore) / bets;
  const onHeap = (process.memoryUsage().heapUsed - heapBefore) / bets;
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
    rowOf("multiples.placed_per_s", "multiples/s", [(bets * 1_000) / placingMs]),
    rowOf("multiples.bytes", "bytes", [bytes]),
    rowOf("multiples.heap_bytes", "bytes", [onHeap]),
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

/** Ends a match 3–0. @returns the milliseconds of each tick until its multiples are paid */
function finish(desk: Desk, fixtureId: number): number[] {
  desk.apply({ type: "recordFacts", fixtureId, facts: { state: "final", score: [3, 0] } });
  const ticks: number[] = [];
  while (desk.book.multiples.totals().pending > 0) ticks.push(cpuMsOf(() => desk.apply({ type: "expire" })));
  return ticks;
}
