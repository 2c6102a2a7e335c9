// `compare`: this checkout against another release. CPU time is compared in lock step, and the rest in alternating pairs.
import { CommandError } from "@quorumbook/system/command";
import { FIGURES } from "./compare/figures.ts";
import { type Costs, costRows, inLockStep, type Load } from "./compare/lock-step.ts";
import { type Pair, ratioRows, takePairs, type Turn } from "./compare/pairs.ts";
import { ownRelease, withRelease } from "./compare/release.ts";
import { together } from "./compare/together.ts";
import { sized } from "./lib/brief.ts";
import { type Row, table } from "./lib/report.ts";

interface Side {
  readonly turn: Turn;
  readonly load: Load | undefined;
}

interface CompareOptions {
  /** A revision, or the folder of a checkout. */
  readonly against?: string;
  readonly only?: readonly string[];
  /** All sides start afresh this often. */
  readonly rounds?: number;
  readonly pairs?: number;
  readonly seconds?: number;
  readonly pages?: number;
  readonly bets?: number;
}

export async function benchCompare(options: CompareOptions): Promise<Row[]> {
  const names = [...FIGURES.keys()];
  const {
    against = sized(undefined, "."),
    only = sized(names, ["singles", "raft"]),
    rounds = 1,
    pairs = sized(undefined, 1),
    seconds = sized(3, 0.3),
    pages = 2_000,
    bets = 100_000,
  } = options;
  if (against === undefined)
    throw new CommandError("name the other release with --against: a revision, or the folder of a checkout");
  const unknown = only.find((name) => !FIGURES.has(name));
  if (unknown !== undefined) throw new CommandError(`--only has ${unknown}, but takes ${names.join(", ")}`);
  const size = { turnMs: seconds * 1_000, pages, bets };
  return await withRelease(against, async (other) => {
    const own = ownRelease();
    const rows: Row[] = [];
    for (const name of only) {
      const figure = FIGURES.get(name)!;
      const measured: Pair[] = [];
      const costs: Costs[] = [];
      const { prepare, warming, swaps, sampleTurns } = figure;
      const count = pairs ?? figure.pairs;
      const starts = (sampleTurns === undefined ? [own, other] : [own, other, own]).map(
        (release) => (use: (side: Side) => Promise<void>) =>
          prepare(release, size, (turn, load) => use({ turn, load })),
      );
      const compare = async (sides: Side[]): Promise<void> => {
        if (sampleTurns !== undefined) {
          const loads = sides.map(({ load }) => load!);
          for (let sample = -warming; sample < count; sample++) {
            const until = performance.now() + sampleTurns * size.turnMs;
            const us = await inLockStep(loads, () => performance.now() < until);
            if (sample >= 0) costs.push({ ours: us[0]!, theirs: us[1]!, twin: us[2]! });
          }
        }
        const coldPairs = sampleTurns === undefined ? warming : 1;
        measured.push(...(await takePairs(sides[0]!.turn, sides[1]!.turn, coldPairs, count, swaps)));
      };
      for (let round = 1; round <= rounds; round++) {
        process.stderr.write(`${name}: round ${round} of ${rounds}\n`);
        await together(starts, compare);
      }
      const found = [
        ...(costs.length > 0 ? costRows(`compare.${name}`, costs) : []),
        ...ratioRows(`compare.${name}`, measured),
      ];
      // A later figure may fail, or take long.
      if (only.length > 1) process.stderr.write(`${table(found)}\n`);
      rows.push(...found);
    }
    return rows;
  });
}
