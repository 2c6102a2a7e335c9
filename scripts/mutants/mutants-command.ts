import { hash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  CommandError,
  exitCodes,
  type Options,
  projectRoot,
  readOptions,
  wholeNumber,
} from "@quorumbook/system/command";
import { Hunt, type Trial } from "./hunt.ts";
import { instrument, type Mutant } from "./instrument.ts";
import { keyOf, readReasons, type Reason, REASONS_FILE } from "./reasons.ts";
import { changesIn, roundsOf, RULES, sourcesAt } from "./targets.ts";

const SECONDS_DEFAULT = 3;
const PROGRESS_MS = 15_000;
const SAVE_MS = 5_000;
const KILLERS_FILE = "node_modules/.cache/mutants/killers.json";
const DAY_MS = 86_400_000;

const HELP = `Shows that the tests notice a wrong rule. It makes each condition true, then false, moves each boundary
(< against <=), drops each call that stands alone, and swaps similar values (stake against cost). Each such mutant must
fail a unit test of its package. The files on disk never change.

  npm run mutants                       all code that decides about money or access
  npm run mutants -- bets payments      these features of the book, or any folders and files of a package's src
  npm run mutants -- main..             only the lines that differ from main, committed or not

  --amounts      also drop each term, factor, bound and assignment, and turn each rounding
  --quick        leave out the random searches, so that only examples kill
  --tests A,B    look for new killers only in test files with one of these words in their path: much quicker
  --living       trust the kills of earlier runs, and try only the other mutants
  --recheck      also try the mutants that have a reason, and report those that a test kills
  --slices N     try one of N slices; N days in a row try all
  --seed N       choose the slice by this number, not by the day
  --seconds N    processor time for a mutant in each of three rounds (${SECONDS_DEFAULT} unless given)
  --jobs N       processes that run tests (1 unless given)
  --list         print the mutants, and run nothing

A survivor needs a test. If no caller could tell it from the code, give it a reason in ${REASONS_FILE}.
Exit code 1: a mutant survived without a reason, or a reason is stale.
`;

const WITH_VALUES = ["tests", "slices", "seed", "seconds", "jobs"];

export interface Surroundings {
  readonly root: string;
  readonly out: (line: string) => void;
}

const PROJECT: Surroundings = { root: projectRoot, out: (line) => process.stdout.write(`${line}\n`) };

/** `npm run mutants`. */
export async function mutantsCommand(argv: readonly string[], { root, out } = PROJECT): Promise<number> {
  const isTarget = (word: string, at: number): boolean =>
    !word.startsWith("-") && !WITH_VALUES.some((name) => argv[at - 1] === `--${name}`);
  const flags = argv.filter((word, at) => !isTarget(word, at));
  const options = readOptions(flags, WITH_VALUES, ["amounts", "quick", "living", "recheck", "list"]);
  if (options.has("help")) {
    out(HELP.trimEnd());
    return exitCodes.ok;
  }
  const slices = wholeNumber(options, "slices", 1);
  const seed = wholeNumber(options, "seed", Math.floor(Date.now() / DAY_MS), 0);
  const jobs = wholeNumber(options, "jobs", 1, 1, 64);
  const secondsEach = wholeNumber(options, "seconds", SECONDS_DEFAULT);

  const { files, changes } = chosenBy(root, argv.filter(isTarget));
  const { sources, all } = instrumentAll(root, files);
  const reasons = readReasons(readFileSync(join(root, REASONS_FILE), "utf8"));
  const excused = new Set(reasons.map(keyOf));
  const chosen = all.filter(
    (mutant) =>
      (mutant.kind !== "amount" || options.has("amounts")) &&
      (changes?.get(mutant.file)!(mutant.firstLine, mutant.lastLine) ?? true) &&
      hash("sha256", keyOf(mutant), "buffer").readUInt32BE() % slices === seed % slices,
  );
  if (options.has("list")) {
    for (const { file, firstLine, name } of chosen) out(`${file}:${firstLine} ${name}`);
    return exitCodes.ok;
  }
  const tried = chosen.filter((mutant) => options.has("recheck") || !excused.has(keyOf(mutant)));
  const slice = slices > 1 ? `, chosen by --slices ${slices} --seed ${seed}` : "";
  out(`${chosen.length} mutants in ${files.length} files${slice}`);

  const hunt = new Hunt(
    { sources, mutants: all.length },
    { jobs, secondsEach, tell: out, progress: teller(out) },
  );
  try {
    await huntDown(hunt, tried, { root, options, changed: [...(changes?.keys() ?? [])] });
  } finally {
    hunt.stop();
  }

  const survivors = tried.filter((mutant) => !hunt.killers.has(mutant) && !excused.has(keyOf(mutant)));
  for (const [file, mutants] of Map.groupBy(survivors, (mutant) => mutant.file)) {
    out(`\n${file}`);
    for (const mutant of mutants)
      out(`  ${mutant.name}    # line ${mutant.firstLine}, ${hunt.survivalOf(mutant)}`);
  }
  const living = new Set(all.filter((mutant) => !hunt.killers.has(mutant)).map(keyOf));
  const isStale = (reason: Reason): boolean =>
    files.includes(reason.file) ? !living.has(keyOf(reason)) : !existsSync(join(root, reason.file));
  const stale = reasons.filter(isStale);
  if (stale.length > 0) out(`\nThese mutants are gone or killed. Take them out of ${REASONS_FILE}:`);
  for (const reason of stale) out(`  ${keyOf(reason)}`);
  const withReason = chosen.length - hunt.killers.size - survivors.length;
  out(
    `\n${hunt.killers.size} killed, ${withReason} with a reason, ${survivors.length} survived; ` +
      `the tests took ${hunt.seconds.toFixed(0)} s of processor time`,
  );
  return survivors.length + stale.length === 0 ? exitCodes.ok : exitCodes.failed;
}

function chosenBy(root: string, targets: readonly string[]) {
  const ranges = targets.filter((word) => word.includes("..") && !existsSync(join(root, word)));
  if (ranges.length > 1) throw new CommandError(`give one range, not ${ranges.join(" and ")}`);
  const paths = targets.filter((word) => !ranges.includes(word));
  const changes = ranges[0] === undefined ? undefined : changesIn(root, ranges[0]);
  const files = new Set((paths.length > 0 ? paths : RULES).flatMap((path) => sourcesAt(root, path)));
  return { files: [...files].filter((file) => changes?.has(file) ?? true), changes };
}

function instrumentAll(root: string, files: readonly string[]) {
  const sources: Record<string, string> = {};
  const all: Mutant[] = [];
  for (const file of files) {
    const { source, mutants } = instrument(file, readFileSync(join(root, file), "utf8"), all.length);
    sources[join(root, file)] = source;
    all.push(...mutants);
  }
  return { sources, all };
}

/** Each mutant's killer is kept for the next run, which tries it first. */
async function huntDown(
  hunt: Hunt,
  mutants: readonly Mutant[],
  { root, options, changed }: { root: string; options: Options; changed: readonly string[] },
): Promise<void> {
  const path = join(root, KILLERS_FILE);
  const known = (existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : {}) as Record<string, Trial>;
  // Mutants of one name are told apart by their order.
  const namesakes = Map.groupBy(mutants, keyOf);
  const placeOf = (mutant: Mutant): string =>
    keyOf(mutant) +
    (namesakes.get(keyOf(mutant))!.length > 1 ? ` #${namesakes.get(keyOf(mutant))!.indexOf(mutant)}` : "");
  const words = (options.get("tests") ?? "").split(",");
  const isWanted = (file: string): boolean => words.some((word) => file.slice(root.length).includes(word));
  const remember = (): void => {
    for (const [mutant, trial] of hunt.killers) known[placeOf(mutant)] = trial;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(`${path}.${process.pid}`, JSON.stringify(known));
    renameSync(`${path}.${process.pid}`, path);
  };
  // A run that is ended early keeps what it has found.
  const saving = setInterval(remember, SAVE_MS).unref();
  for (const group of Map.groupBy(mutants, ({ file }) => file.split("/")[1]).values()) {
    const rounds = Object.entries(roundsOf(root, [...new Set(group.map(({ file }) => file))], changed))
      .slice(0, options.has("quick") ? -1 : undefined)
      .map(([name, tests]) => ({ name, tests: tests.map((file) => join(root, file)) }));
    const allowed = new Set(rounds.flatMap(({ tests }) => tests));
    const repeated = group.filter((mutant) => allowed.has(known[placeOf(mutant)]?.file ?? ""));
    const killers = new Map(repeated.map((mutant) => [mutant, known[placeOf(mutant)]!]));
    if (options.has("living")) for (const [mutant, trial] of killers) hunt.killers.set(mutant, trial);
    else await hunt.repeat(killers);
    for (const { name, tests } of rounds) {
      await hunt.round(name, tests.filter(isWanted), group);
    }
  }
  clearInterval(saving);
  remember();
}

function teller(out: Surroundings["out"]): (step: string, done: number, all: number) => void {
  let toldAt = performance.now();
  return (step, done, all) => {
    if (done < all && performance.now() - toldAt < PROGRESS_MS) return;
    toldAt = performance.now();
    out(`${step}: ${done} of ${all}`);
  };
}
