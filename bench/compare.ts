// `compare`: this checkout against another release, in alternating pairs.
import { CommandError } from "@quorumbook/system/command";
import { FIGURES } from "./compare/figures.ts";
import { type Pair, ratioRows, takePairs } from "./compare/pairs.ts";
import { ownRelease, withRelease } from "./compare/release.ts";
import { sized } from "./lib/brief.ts";
import { type Row, table } from "./lib/report.ts";

interface CompareOptions {
  /** A revision, or the folder of a checkout. */
  readonly against?: string;
  readonly only?: readonly string[];
  /** Both sides start afresh this often, and take turns at starting first. */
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
      for (let round = 0; round < rounds; round++) {
        const isOwnFirst = round % 2 === 0;
        const taken = await figure.prepare(isOwnFirst ? own : other, size, (first) =>
          figure.prepare(isOwnFirst ? other : own, size, (second) =>
            takePairs(first, second, figure.warming, pairs ?? figure.pairs, figure.swaps),
          ),
        );
        const ordered = isOwnFirst
          ? taken
          : taken.map(({ ours, theirs }) => ({ ours: theirs, theirs: ours }));
        if (rounds > 1) process.stderr.write(table(ratioRows(`${name}.round_${round + 1}`, ordered)));
        measured.push(...ordered);
      }
      const found = ratioRows(`compare.${name}`, measured);
      // A later figure may fail, or take long.
      if (only.length > 1) process.stderr.write(`${table(found)}\n`);
      rows.push(...found);
    }
    return rows;
  });
}
