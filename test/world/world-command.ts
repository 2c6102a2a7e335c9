import { openSync, readdirSync, writeSync } from "node:fs";
import { CommandError, exitCodes, readOptions } from "@quorumbook/system/command";
import { LAWS } from "./laws.ts";
import { live, NAMES } from "./lives/life.ts";
import { PLANTED } from "./planted.ts";
import { type Outcome, play } from "./play.ts";
import { progress, shedMemory } from "./progress.ts";
import { releaseWith } from "./release.ts";
import { stories } from "./story.ts";

const HELP = `Plays a whole installation in one process: machines, database, backup, feed, cashier and customers.
A life draws its faults and the operator's acts from a seed. A story is a short test in the same world.

Usage: npm run world -- [OPTIONS]

  --seed N         the first seed (a fresh one for lives, 1 for stories)
  --lives N        play so many lives (1)
  --minutes N      begin new lives for so long, and sum them up
  --rounds N       the rounds of faults and acts in a life (3)
  --stories WHICH  play "all" stories, the "main" ones, the "rest", or those with these words in their title (A|B)
  --twice          play each twice, and fail unless all messages and their times are equal
  --plant NAMES    put these known faults into the product first, to see who finds them
  --verbose        print the timeline as it happens, and not only after a failure
  --keep           keep the disks, which have the servers' logs
  --trace FILE     write every message into this file
  --list           list the laws, faults, acts and stories

It ends with 0 if all have passed, and otherwise with 1. See docs/internals/testing.md.`;

type Options = ReadonlyMap<string, string>;

interface Script {
  readonly title: string;
  readonly seed: number;
  readonly run: () => Promise<void>;
}

const say = (line: string): void => void process.stdout.write(`${line}\n`);
const cpuSeconds = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1e6;

export async function worldCommand(argv: readonly string[]): Promise<number> {
  const options = readOptions(
    argv,
    ["seed", "lives", "minutes", "rounds", "stories", "plant", "trace"],
    ["twice", "verbose", "keep", "list"],
  );
  for (const file of readdirSync(new URL("stories", import.meta.url)).toSorted())
    await import(`./stories/${file}`);
  if (options.has("help") || options.has("list")) {
    say(options.has("help") ? HELP : lists());
    return exitCodes.ok;
  }
  const playOnce = playerFor(options);
  const scripts = options.has("stories") ? chosenStories(options) : drawnLives(options);
  let playedEarlier = progress.passed + progress.failed;
  for (const script of scripts) {
    if (playedEarlier-- > 0) continue;
    // A new process would begin the trace's file again.
    if (!options.has("trace")) shedMemory();
    const first = await playOnce(script);
    const second = options.has("twice") && first.failure === undefined ? await playOnce(script) : undefined;
    const differs = second !== undefined && second.trace !== first.trace;
    if (differs)
      say("FAILED  The two runs differ, so something real has leaked in. Compare them with --trace FILE.");
    const hasFailed = differs || (second ?? first).failure !== undefined;
    if (hasFailed) say(`Repeat it with: ${commandFor(script, options)}\n`);
    progress[hasFailed ? "failed" : "passed"]++;
    progress.seconds += first.seconds + (second?.seconds ?? 0);
  }
  say(
    `${options.has("stories") ? "Stories" : "Lives"}: ${progress.passed} passed, ${progress.failed} failed. ` +
      `${(progress.seconds / 3_600).toFixed(2)} simulated hours, at ${(progress.seconds / cpuSeconds()).toFixed(1)} s per CPU second.`,
  );
  return progress.failed === 0 ? exitCodes.ok : exitCodes.failed;
}

function playerFor(options: Options): (script: Script) => Promise<Outcome> {
  const trace = options.get("trace");
  const changes = (options.get("plant")?.split(",") ?? []).flatMap((name) => {
    if (!Object.hasOwn(PLANTED, name)) throw new CommandError(`no fault is called "${name}". See --list`);
    return PLANTED[name]!;
  });
  const release = releaseWith(changes);
  const traceFile = trace === undefined ? undefined : openSync(trace, "w");
  return async ({ title, seed, run }) => {
    const timeline: string[] = [];
    const began = cpuSeconds();
    const outcome = await play(run, {
      seed: String(seed),
      release,
      keepsFiles: options.has("keep"),
      onNote: options.has("verbose") ? say : (line) => timeline.push(line),
      onMessage: traceFile === undefined ? undefined : (line) => writeSync(traceFile, `${line}\n`),
    });
    const { failure, seconds, trace } = outcome;
    if (failure !== undefined || options.has("keep")) timeline.forEach(say);
    const figures = `${Math.round(seconds)} s in ${(cpuSeconds() - began).toFixed(1)} CPU s, ${trace}`;
    say(
      failure === undefined ? `passed  ${title} (${figures})` : `FAILED  ${title} (${figures})\n${failure}`,
    );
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
  const first = numberOf(options, "seed", progress.freshSeed);
  const last = first + numberOf(options, "lives", options.has("minutes") ? Infinity : 1) - 1;
  const end = progress.beganAt + numberOf(options, "minutes", Infinity) * 60_000;
  for (let seed = first; seed <= last && Date.now() < end; seed++)
    yield { title: `life ${seed}`, seed, run: () => live({ rounds }) };
}

function numberOf(options: Options, name: string, fallback: number): number {
  const typed = options.get(name);
  if (typed === undefined) return fallback;
  if (!/^[1-9]\d{0,11}$/.test(typed))
    throw new CommandError(`--${name} must be a whole number above 0, not "${typed}"`);
  return Number(typed);
}

function commandFor({ title, seed }: Script, options: Options): string {
  const quoted = (text = ""): string => (/^[\w-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);
  const flags = ["stories", "rounds", "plant"]
    .filter((name) => options.has(name))
    .map((name) => ` --${name} ${quoted(name === "stories" ? title : options.get(name))}`);
  return `npm run world -- --seed ${seed}${flags.join("")}${options.has("twice") ? " --twice" : ""}`;
}

function lists(): string {
  const explained = (table: object): string[] => Object.entries(table).map((row) => row.join(": "));
  return Object.entries({
    Laws: explained(LAWS),
    ...NAMES,
    "Faults to plant": Object.keys(PLANTED),
    Stories: stories.map(({ title, isMain }) => (isMain ? `${title} (main)` : title)),
  })
    .map(([heading, lines]) => [heading, ...lines].join("\n  "))
    .join("\n\n");
}
