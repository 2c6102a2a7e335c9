// `npm run bench -- NAME [--save]`: one bench, its table on standard error, one JSON object as the last line.
import { parseArgs } from "node:util";
import { CommandError, runCommand } from "@quorumbook/system/command";
import type { BigDayOptions } from "./big-day.ts";
import { IS_BRIEF } from "./lib/brief.ts";
import { whyNoCoreShares } from "./lib/core-share.ts";
import { jsonLine, type Row, table } from "./lib/report.ts";
import { saveResult } from "./lib/save.ts";
import type { YearsOptions } from "./years.ts";

interface Options extends YearsOptions, BigDayOptions {
  /** The size of the book, for benches that fill one first. */
  readonly bets?: number;
  /** The cases and parts of `http` to run. */
  readonly only?: readonly string[];
  readonly rounds?: number;
  /** The folder of the checkout that `crowd`, `failover` and `multiples` compare with. */
  readonly against?: string;
  /** The size of the crowd. */
  readonly pages?: number;
  /** How many pairs of turns `compare` takes, and how long a turn lasts. */
  readonly pairs?: number;
  readonly seconds?: number;
}

/** Loaded lazily. */
const benches: Readonly<Record<string, (options: Options) => Promise<Row[]>>> = {
  auth: async () => (await import("./auth.ts")).benchAuth(),
  "big-day": async (options) => (await import("./big-day.ts")).benchBigDay(options),
  burst: async (options) => (await import("./burst.ts")).benchBurst(options),
  calls: async (options) => (await import("./calls.ts")).benchCalls(options),
  changes: async ({ bets, rounds }) => (await import("./changes.ts")).benchChanges(bets, rounds),
  compare: async (options) => (await import("./compare.ts")).benchCompare(options),
  core: async () => (await import("./core.ts")).benchCore(),
  crowd: async ({ pages, against }) => (await import("./crowd.ts")).benchCrowd(pages, against),
  door: async ({ rounds }) => (await import("./door.ts")).benchDoor(rounds),
  embedded: async ({ rounds }) => (await import("./embedded.ts")).benchEmbedded(rounds),
  "embedded-year": async ({ bets, rounds }) =>
    (await import("./embedded-year.ts")).benchEmbeddedYear(bets, rounds),
  failover: async (options) => (await import("./failover.ts")).benchFailover(options),
  feed: async () => (await import("./feed.ts")).benchFeed(),
  footprint: async (options) => (await import("./footprint.ts")).benchFootprint(options),
  http: async (options) => (await import("./http.ts")).benchHttp(options),
  machines: async ({ rounds, seconds }) => (await import("./machines.ts")).benchMachines(rounds, seconds),
  multiples: async (options) => (await import("./multiples.ts")).benchMultiples(options),
  payments: async () => (await import("./payments.ts")).benchPayments(),
  raft: async ({ rounds, only }) => (await import("./raft.ts")).benchRaft(rounds, only),
  shared: async ({ bets, rounds }) => (await import("./shared.ts")).benchShared(bets, rounds),
  tail: async ({ bets, only, rate }) => (await import("./tail.ts")).benchTail(bets, only, rate),
  visit: async ({ rounds, only }) => (await import("./visit.ts")).benchVisit(rounds, only),
  years: async (options) => (await import("./years.ts")).benchYears(options),
};

/** `all` leaves these out, unless it is brief: two take hours, and one needs another release. */
const APART = ["big-day", "compare", "years"];
const ALL = Object.keys(benches)
  .filter((name) => IS_BRIEF || !APART.includes(name))
  .filter((name) => name !== "machines" || whyNoCoreShares() === undefined);

const HELP = `Measures one subject, and compares it with the machine's limit or another program in the same run.

  npm run bench -- NAME            one of ${Object.keys(benches).join(", ")}
  npm run bench -- all             each of them except ${APART.join(", ")}: about an hour
  npm run bench -- NAME --brief    a run of seconds, which only shows that the bench works; all then leaves out none
  npm run bench -- NAME --bets N   another number of bets in the book (changes, embedded-year, multiples, shared, tail)
  npm run bench -- big-day --bets N --accounts N   default: 17000000 bets, and 2 accounts for 17 bets; that takes hours
  npm run bench -- big-day --rate N --minutes N    the peak; default: 850 bets a second for 10 minutes
  npm run bench -- big-day --data DIR   keeps the day's book there, or uses the one that is there; --only book starts no nodes
  npm run bench -- burst --bets N --pages N --only WAY   default: 2000 bets over http and socket, 7000 pages that return; takes --against as compare does
  npm run bench -- calls --only PART,…   some of sportsbook,club,backlog,site,room,library; any other word picks the reads that have it
  npm run bench -- calls --data DIR      keeps the books there, or uses those that are there
  npm run bench -- calls --against DIR   only reads and commands, with that built package as the peer
  npm run bench -- compare --against REVISION|DIR   this checkout ÷ that revision or checkout
  npm run bench -- compare --only FIGURE,…   some of core,singles,refusals,visits,crowd,raft,memory,restart
  npm run bench -- compare --pairs N --seconds N   default: 8 pairs (40 for core, 3 for memory) of 3 seconds a side
  npm run bench -- crowd --pages N      default: 5000
  npm run bench -- failover --only PART,…   some of log,system,silent,calm; the last two need root, and run only if named
  npm run bench -- failover --rounds N --minutes N   the number of faults of each kind, and the length of calm
  npm run bench -- crowd --against DIR    also that built checkout, as the peer; the same for failover
  npm run bench -- footprint --against DIR   also that built package, as the peer; --only takes club,three
  npm run bench -- multiples --against DIR   only the CPU time to place and to pay one, ÷ that checkout; takes --bets
  npm run bench -- raft --only level    the log in files and in level, without other programs
  npm run bench -- visit --only PART    one (one process) or three (three nodes)
  npm run bench -- tail --only PART,…   some of snapshot,settlement,catchup; --rate N is the bets a second
  npm run bench -- http --only CASE,…   only these cases, such as games100.c128,hot*,postgres,nats
  npm run bench -- http --rounds N      the number of rounds (also for changes, compare, door, machines, raft, visit and years)
  npm run bench -- years --years N --bets-a-day N   default: 10 years of 100000, which takes hours and 110 GB
  npm run bench -- years --data DIR     keeps the book there, or measures the one that is there
  npm run bench -- years --only PART,…  some of restart,curves,cluster,rate,archiving
  npm run bench -- NAME --save     saves the result as bench/results/NAME.json, which git ignores
  npm run -s bench -- NAME --json  has no effect: standard output is always one JSON line

The table goes to standard error, one JSON object to standard output as the last line. bench/README.md says what each
row is and how to repeat it.
`;

await runCommand("bench", async () => {
  const { values, positionals } = parse(process.argv.slice(2));
  if (values.help === true) {
    process.stdout.write(HELP);
    return 0;
  }
  const [name = "", ...more] = positionals;
  const names = name === "all" ? ALL : Object.hasOwn(benches, name) ? [name] : [];
  if (names.length === 0 || more.length > 0) {
    throw new CommandError(`name one bench: all, ${Object.keys(benches).join(", ")}. See --help`);
  }
  const options: Options = {
    ...count("bets", values.bets),
    ...count("accounts", values.accounts),
    ...count("rate", values.rate),
    ...count("minutes", values.minutes),
    ...count("pages", values.pages),
    ...count("pairs", values.pairs),
    ...count("seconds", values.seconds),
    ...count("rounds", values.rounds),
    ...count("betsADay", values["bets-a-day"], "bets-a-day"),
    ...(values.years !== undefined && { years: yearsIn(values.years) }),
    ...(values.against !== undefined && { against: values.against }),
    ...(values.data !== undefined && { data: values.data }),
    ...(values.only !== undefined && { only: values.only.split(",") }),
  };
  const began = new Date();
  const rows: Row[] = [];
  for (const each of names) {
    if (names.length > 1) process.stderr.write(`\n== ${each}\n`);
    const found = (await benches[each]?.(options)) ?? [];
    process.stderr.write(table(found));
    rows.push(...found);
  }
  const line = jsonLine(name, rows);
  if (values.save === true) process.stderr.write(`saved as ${await saveResult(name, line, began)}\n`);
  process.stdout.write(`${line}\n`);
  return 0;
});

function parse(argv: readonly string[]) {
  try {
    return parseArgs({
      args: [...argv],
      options: {
        help: { type: "boolean", short: "h" },
        // Has no effect: standard output is always only the JSON line.
        json: { type: "boolean" },
        // lib/brief.ts reads it.
        brief: { type: "boolean" },
        save: { type: "boolean" },
        bets: { type: "string" },
        "bets-a-day": { type: "string" },
        accounts: { type: "string" },
        rate: { type: "string" },
        against: { type: "string" },
        data: { type: "string" },
        years: { type: "string" },
        minutes: { type: "string" },
        only: { type: "string" },
        rounds: { type: "string" },
        pairs: { type: "string" },
        seconds: { type: "string" },
        pages: { type: "string" },
      },
      allowPositionals: true,
    });
  } catch (error) {
    throw new CommandError(`${error instanceof Error ? error.message : String(error)}; see --help`);
  }
}

function count<Name extends keyof Options>(
  name: Name,
  text: string | undefined,
  option: string = name,
): Partial<Record<Name, number>> {
  if (text === undefined) return {};
  const number = Number(text);
  if (!Number.isSafeInteger(number) || number < 1) {
    throw new CommandError(`--${option} is ${text}, but must be a whole number above 0`);
  }
  return { [name]: number } as Record<Name, number>;
}

function yearsIn(text: string): number {
  const years = Number(text);
  if (!(years > 0 && years <= 100))
    throw new CommandError(`--years is ${text}, but must be above 0 and at most 100`);
  return years;
}
