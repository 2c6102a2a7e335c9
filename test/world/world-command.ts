import { openSync, readdirSync, writeSync } from "node:fs";
import { CommandError, exitCodes, readOptions } from "@quorumbook/system/command";
import { blindSpots, COUNTERS } from "./counters.ts";
import { LAWS } from "./laws.ts";
import { live, NAMES } from "./lives/life.ts";
import { INVENTED, PAST, PLANTS } from "./planted.ts";
import { type Outcome, play } from "./play.ts";
import { progress, shedMemory } from "./progress.ts";
import { releaseWith } from "./release.ts";
import { blame } from "./score.ts";
import { stories } from "./story.ts";

/** A search of so many minutes must reach every rare state. */
const LONG_MINUTES = 30;

const HELP = `Simulates a whole installation in one process: machines, database, backup, feed, cashier, staff and customers.
A random run ("life") draws its configuration, faults and operator actions from a seed. A scenario ("story") is scripted.

Usage: npm run trial -- world [OPTIONS]

  --seed N         the first seed (a fresh one for random runs, 1 for scenarios)
  --lives N        the number of random runs (1)
  --minutes N      start new runs for this many minutes of CPU time; from ${LONG_MINUTES}, fail if a rare state is never reached
  --rounds N       the rounds of faults and actions in a run (3)
  --machines N     give each run this many machines, instead of drawing 1, 3 or 5
  --stories WHICH  run "all" scenarios, the "main" ones, the "rest", or those with these words in their title (A|B)
  --twice          run each twice, and fail unless all messages and their times are equal
  --plant NAMES    put these known bugs into the product first: "past", "invented", or names with commas
  --score NAMES    plant them together, switch each off once a run has found it, and say how soon that was (${LONG_MINUTES} minutes)
  --verbose        print the timeline as it happens, and not only after a failure
  --keep           keep the disks, which have the servers' logs
  --trace FILE     write every message into this file
  --list           list the invariants, faults, actions, rare states, bugs to plant and scenarios

It exits with 0 if all have passed, or with --score if all bugs were found. See test/world/README.md.`;

type Options = ReadonlyMap<string, string>;

interface Script {
  readonly title: string;
  readonly seed: number;
  readonly run: () => Promise<void>;
}

type Player = (script: Script, plants: readonly string[], untilSeconds?: number) => Promise<Outcome>;

const say = (line: string): void => void process.stdout.write(`${line}\n`);
/** It goes on when the process sheds its memory. */
const cpuSeconds = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1e6;
/** Only the search counts against a budget. */
const searchSeconds = (): number => cpuSeconds() - progress.blameSeconds;

export async function worldCommand(argv: readonly string[]): Promise<number> {
  const options = readOptions(
    argv,
    ["seed", "lives", "minutes", "rounds", "machines", "stories", "plant", "score", "trace"],
    ["twice", "verbose", "keep", "list"],
  );
  for (const file of readdirSync(new URL("stories", import.meta.url)).toSorted())
    await import(`./stories/${file}`);
  if (options.has("help") || options.has("list")) {
    say(options.has("help") ? HELP : lists());
    return exitCodes.ok;
  }
  const plants = plantsNamed(options.get("score") ?? options.get("plant"));
  const playOnce = playerFor(options, plants);
  const scripts = options.has("stories") ? chosenStories(options) : drawnLives(options);
  let playedEarlier = progress.passed + progress.failed;
  for (const script of scripts) {
    if (playedEarlier-- > 0) continue;
    const left = plants.filter((name) => progress.found[name] === undefined);
    if (options.has("score") && left.length === 0) break;
    // A new process would begin the trace's file again.
    if (!options.has("trace")) shedMemory();
    const hasPassed = await (options.has("score") ? hunt : test)(script, left, playOnce, options);
    progress[hasPassed ? "passed" : "failed"]++;
  }
  say(
    `${options.has("stories") ? "Stories" : "Lives"}: ${progress.passed} passed, ${progress.failed} failed. ` +
      `${(progress.seconds / 3_600).toFixed(2)} simulated hours, at ${(progress.seconds / cpuSeconds()).toFixed(1)} s per CPU second.`,
  );
  const isBlind =
    !options.has("stories") && sumUpCounters() && numberOf(options, "minutes", 0) >= LONG_MINUTES;
  const hasPassed = options.has("score") ? sumUpScore(plants) : progress.failed === 0 && !isBlind;
  return hasPassed ? exitCodes.ok : exitCodes.failed;
}

async function test(
  script: Script,
  plants: readonly string[],
  playOnce: Player,
  options: Options,
): Promise<boolean> {
  const first = await playOnce(script, plants);
  const second = options.has("twice") && first.failure === undefined ? await playOnce(script, plants) : first;
  const differs = second.trace !== first.trace;
  if (differs)
    say("FAILED  The two runs differ, so something real has leaked in. Compare them with --trace FILE.");
  if (!differs && second.failure === undefined) return true;
  say(`Repeat it with: ${commandFor(script, options, plants)}\n`);
  return false;
}

async function hunt(
  script: Script,
  plants: readonly string[],
  playOnce: Player,
  options: Options,
): Promise<boolean> {
  const outcome = await playOnce(script, plants);
  if (outcome.failure === undefined) return true;
  const [minutes, began] = [(searchSeconds() / 60).toFixed(1), cpuSeconds()];
  const blamed = await blame(outcome, plants, (names, until) => playOnce(script, names, until));
  progress.blameSeconds += cpuSeconds() - began;
  if (blamed === undefined) {
    say(`No single planted bug explains that. Reproduce it with: ${commandFor(script, options, plants)}\n`);
    return false;
  }
  const {
    name,
    outcome: { law = "none, but a command has failed" },
  } = blamed;
  const lives = progress.passed + progress.failed + 1;
  progress.found[name] = `in life ${lives}, after ${minutes} CPU minutes; law: ${law}`;
  say(`found   ${name}. Repeat it with: ${commandFor(script, options, [name])}\n`);
  // That fault has cut the life short, and may hide others that need the same episode.
  const left = plants.filter((other) => other !== name);
  if (left.length > 0 && searchSeconds() < minutesOf(options) * 60)
    await hunt(script, left, playOnce, options);
  return false;
}

/** @returns whether the lives have missed something */
function sumUpCounters(): boolean {
  const commands = Object.values(progress.commands);
  say(
    `They applied ${commands.length} kinds of command, and the book accepted ${commands.filter(Boolean).length} of those.`,
  );
  const missed = blindSpots();
  if (progress.passed + progress.failed > 1)
    say(missed.length === 0 ? "They reached every rare state." : ["Not reached:", ...missed].join("\n  "));
  return missed.length > 0;
}

/** @returns whether all were found */
function sumUpScore(plants: readonly string[]): boolean {
  const found = Object.keys(progress.found).length;
  const rows = plants.map((name) => `${name.padEnd(24)}${progress.found[name] ?? "NOT FOUND"}`);
  say(
    [
      `Score: ${found} of ${plants.length}, in ${(searchSeconds() / 60).toFixed(1)} CPU minutes of search.`,
      ...rows,
    ].join("\n  "),
  );
  return found === plants.length;
}

function plantsNamed(typed: string | undefined): string[] {
  const groups = new Map([
    ["past", Object.keys(PAST)],
    ["invented", Object.keys(INVENTED)],
  ]);
  const names = (typed?.split(",") ?? []).flatMap((name) => groups.get(name) ?? name);
  const unknown = names.find((name) => !Object.hasOwn(PLANTS, name));
  if (unknown !== undefined) throw new CommandError(`no fault is called "${unknown}". See --list`);
  return [...new Set(names)];
}

function playerFor(options: Options, built: readonly string[]): Player {
  const release = releaseWith(built);
  const trace = options.get("trace");
  const traceFile = trace === undefined ? undefined : openSync(trace, "w");
  return async ({ title, seed, run }, plants, untilSeconds) => {
    const timeline: string[] = [];
    const began = cpuSeconds();
    const outcome = await play(run, {
      seed: String(seed),
      plants: new Set(plants),
      release,
      untilSeconds,
      keepsFiles: options.has("keep"),
      onNote: options.has("verbose") ? say : (line) => timeline.push(line),
      onMessage: traceFile === undefined ? undefined : (line) => writeSync(traceFile, `${line}\n`),
    });
    const { failure, seconds, trace } = outcome;
    progress.seconds += seconds;
    if ((failure !== undefined && untilSeconds === undefined) || options.has("keep")) timeline.forEach(say);
    const name =
      untilSeconds === undefined ? title : `${title} with ${plants.join(", ") || "no planted fault"}`;
    const figures = `${Math.round(seconds)} s in ${(cpuSeconds() - began).toFixed(1)} CPU s, ${trace}`;
    say(failure === undefined ? `passed  ${name} (${figures})` : `FAILED  ${name} (${figures})\n${failure}`);
    return outcome;
  };
}

function chosenStories(options: Options): Script[] {
  const which = options.get("stories") ?? "";
  const chosen = stories.filter(
    ({ title, isMain }) =>
      ({ all: true, main: isMain, rest: !isMain })[which] ??
      which.split("|").some((words) => title.includes(words)),
  );
  if (chosen.length === 0) throw new CommandError(`no story has "${which}" in its title. See --list`);
  return chosen.map(({ title, tell }) => ({ title, seed: numberOf(options, "seed", 1), run: tell }));
}

function* drawnLives(options: Options): Generator<Script> {
  const rounds = numberOf(options, "rounds", 3);
  const machines = options.has("machines") ? numberOf(options, "machines", 3) : undefined;
  const minutes = minutesOf(options);
  const first = numberOf(options, "seed", progress.freshSeed);
  const last = first + numberOf(options, "lives", minutes === Infinity ? 1 : Infinity) - 1;
  for (let seed = first; seed <= last && searchSeconds() < minutes * 60; seed++)
    yield { title: `life ${seed}`, seed, run: () => live({ rounds, machines }) };
}

function minutesOf(options: Options): number {
  return numberOf(options, "minutes", options.has("score") ? LONG_MINUTES : Infinity);
}

function numberOf(options: Options, name: string, fallback: number): number {
  const typed = options.get(name);
  if (typed === undefined) return fallback;
  if (!/^[1-9]\d{0,11}$/.test(typed))
    throw new CommandError(`--${name} must be a whole number above 0, not "${typed}"`);
  return Number(typed);
}

function commandFor({ title, seed }: Script, options: Options, plants: readonly string[]): string {
  const quoted = (text = ""): string => (/^[\w-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);
  const flags = ["stories", "rounds", "machines"]
    .filter((name) => options.has(name))
    .map((name) => ` --${name} ${quoted(name === "stories" ? title : options.get(name))}`);
  if (plants.length > 0) flags.push(` --plant ${plants.join()}`);
  return `npm run trial -- world --seed ${seed}${flags.join("")}${options.has("twice") ? " --twice" : ""}`;
}

function lists(): string {
  const explained = (table: object): string[] => Object.entries(table).map((row) => row.join(": "));
  return Object.entries({
    Laws: explained(LAWS),
    ...NAMES,
    "Rare states": COUNTERS,
    "Past bugs to plant": Object.keys(PAST),
    "Invented bugs to plant": Object.keys(INVENTED),
    Stories: stories.map(({ title, isMain }) => (isMain ? `${title} (main)` : title)),
  })
    .map(([heading, lines]) => [heading, ...lines].join("\n  "))
    .join("\n\n");
}
