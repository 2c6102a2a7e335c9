import { type Mutant, MUTANTS, type PlanChange, type SimReport } from "@quorumbook/raft-store/testing";
import { exitCodes, readOptions, wholeNumber } from "@quorumbook/system/command";
import { SEARCHES } from "./mutant-searches.ts";
import { SeedPool, type SeedTask, threadsByDefault } from "./seed-pool.ts";

const BUDGET_DEFAULT = 1000;

const HELP = `Shows that the simulator finds bugs: puts known ones in, one at a time, and runs seeds until one fails.

  npm run trial -- sim mutants                every mutant, at most ${BUDGET_DEFAULT} dense seeds each
  npm run trial -- sim mutants --budget N     at most N seeds each
  npm run trial -- sim mutants --only A,B     these mutants
  npm run trial -- sim mutants --threads K    on K threads (${threadsByDefault} unless given)

Exit code 1: a mutant survived, so a bug like it would too.
`;

/** Runs without quiet periods, because most mutants show under heavy activity. No mutant needs pulses. */
const DENSE: PlanChange = { busy: true, troubledMs: 15_000, without: ["pulses"] };

/** `npm run trial -- sim mutants`. The table goes to `out`. */
export async function mutantsCommand(argv: readonly string[], out: (text: string) => void): Promise<number> {
  const options = readOptions(argv, ["budget", "only", "threads"]);
  if (options.has("help")) {
    out(HELP);
    return exitCodes.ok;
  }
  const only = options.get("only");
  const chosen = MUTANTS.filter((mutant) => only === undefined || only.split(",").includes(mutant));
  if (chosen.length === 0) {
    out(`there is no mutant "${only}"; there are ${MUTANTS.join(", ")}\n`);
    return exitCodes.failed;
  }
  const budget = wholeNumber(options, "budget", BUDGET_DEFAULT);
  const survivors: Mutant[] = [];
  const waiting = chosen.values();
  // Each thread takes whole mutants, so the seed that finds one does not depend on timing.
  const work = async (pool: SeedPool): Promise<void> => {
    for (const mutant of waiting) {
      const began = performance.now();
      const { found, runs } = await search(pool, mutant, budget);
      if (found === undefined) survivors.push(mutant);
      const took = `${((performance.now() - began) / 1000).toFixed(1)} s`;
      out(`${mutant.padEnd(32)} ${verdict(found, runs)} (${took})\n`);
    }
  };
  const pools = Array.from(
    { length: wholeNumber(options, "threads", threadsByDefault) },
    () => new SeedPool(1),
  );
  try {
    await Promise.all(pools.map(work));
  } finally {
    await Promise.all(pools.map((pool) => pool.close()));
  }
  if (survivors.length > 0) {
    out(`\n${survivors.length} of ${chosen.length} mutants survived: ${survivors.join(", ")}\n`);
    return exitCodes.failed;
  }
  out(`\nall ${chosen.length} mutants were found\n`);
  return exitCodes.ok;
}

async function search(
  pool: SeedPool,
  mutant: Mutant,
  budget: number,
): Promise<{ found: SimReport | undefined; runs: number }> {
  let runs = 0;
  let found: SimReport | undefined;
  await pool.run(seedsFor(mutant, budget), (report) => {
    runs++;
    if (report.failure === undefined) return undefined;
    found = report;
    return "stop";
  });
  return { found, runs };
}

function verdict(found: SimReport | undefined, runs: number): string {
  if (found?.failure === undefined) return `SURVIVED ${runs} seeds`;
  const message = found.failure.message.split("\n")[0] ?? "";
  return `found after ${String(runs).padStart(3)} seeds, seed ${found.seed}: ${message.slice(0, 110)}`;
}

function* seedsFor(mutant: Mutant, budget: number): Generator<SeedTask> {
  const { seed: known, ...focus } = SEARCHES[mutant] ?? {};
  const change = { ...DENSE, ...focus };
  if (known !== undefined) yield { seed: known, mutants: [mutant], change };
  for (let seed = 1; seed <= budget; seed++) yield { seed, mutants: [mutant], change };
}
