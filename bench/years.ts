// `years`: a book lives the years of a bookmaker on a simulated clock, and real nodes start from its milestones.
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readdir, readFile, rm, statfs, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CommandError } from "@quorumbook/system/command";
import { sized } from "./lib/brief.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { RESULTS } from "./lib/save.ts";
import {
  collectGarbage,
  type Life,
  LIFE_FILE,
  live,
  type Milestone,
  MILESTONES,
  type Plan,
} from "./years/life.ts";
import {
  archivingRows,
  clusterRows,
  MIB,
  rateRows,
  restart,
  type Restarted,
  restartRows,
} from "./years/measures.ts";
import { Nodes } from "./years/nodes.ts";
import { plotOf, tableOf } from "./years/plot.ts";

export interface YearsOptions {
  readonly years?: number;
  readonly betsADay?: number;
  /** The book is kept there. If there is one already, it is only measured. */
  readonly data?: string;
  /** Some of {@link PARTS}. */
  readonly only?: readonly string[];
  readonly rounds?: number;
}

const PARTS = ["restart", "curves", "cluster", "rate", "archiving"];
const YEAR_DAYS = 365;
const BETS_A_DAY_MIN = 1_000;
/** These sizes are a little above what runs have needed. */
const ARCHIVE_BYTES_PER_BET = 200;
/** A snapshot has so many bytes for each bet of so many days: the bets in memory, the sums by day, and what stays for good. */
const SNAPSHOT_PARTS = [
  { days: 6, bytes: 150 },
  { days: 31, bytes: 12 },
  { days: 98, bytes: 8 },
  { days: Number.POSITIVE_INFINITY, bytes: 4 },
];
/** Nodes write no segment with less than 1 GiB free. */
const SPARE_BYTES = 2e9;

export async function benchYears(options: YearsOptions): Promise<Row[]> {
  const {
    years = sized(10, 0.03),
    betsADay = sized(100_000, BETS_A_DAY_MIN),
    only = sized(PARTS, ["restart"]),
    rounds = 10,
  } = options;
  const unknown = only.find((part) => !PARTS.includes(part));
  if (unknown !== undefined)
    throw new CommandError(`--only has ${unknown}, but the parts are ${PARTS.join(", ")}`);
  if (betsADay < BETS_A_DAY_MIN) throw new CommandError(`--bets-a-day must be at least ${BETS_A_DAY_MIN}`);
  const data = options.data ?? (await mkdtemp(join(tmpdir(), "quorumbook-bench-years-")));
  try {
    const plan = { days: Math.max(1, Math.round(years * YEAR_DAYS)), betsADay };
    const life = await lifeIn(data, plan, only.includes("cluster") ? 4 : 1);
    const last = life.milestones.at(-1) as Milestone;
    if (only.includes("curves")) await showCurves(data, life.milestones);
    return [
      ...sizeRows(life, last),
      ...(only.includes("restart") ? await restartRows(data, last) : []),
      ...(only.includes("cluster") ? await clusterRows(data, last, life) : []),
      ...(only.includes("rate") ? await rateRows(data, last, rounds) : []),
      ...(only.includes("archiving") ? await archivingRows(data, last) : []),
    ];
  } finally {
    if (options.data === undefined) await rm(data, { recursive: true, force: true });
  }
}

async function lifeIn(data: string, plan: Plan, nodes: number): Promise<Life> {
  const path = join(data, LIFE_FILE);
  if (existsSync(path)) process.stderr.write(`${data} has a book already, which is measured as it is\n`);
  else {
    await mkdir(data, { recursive: true });
    if ((await readdir(data)).length > 0) throw new CommandError(`${data} has no book, and is not empty`);
    await requireRoom(data, plan, nodes);
    await live(data, plan);
    collectGarbage();
  }
  return JSON.parse(await readFile(path, "utf8")) as Life;
}

async function requireRoom(data: string, { days, betsADay }: Plan, nodes: number): Promise<void> {
  const snapshot = SNAPSHOT_PARTS.reduce((sum, part) => sum + Math.min(days, part.days) * part.bytes, 0);
  // Each milestone has one snapshot, and each node two.
  const needed =
    betsADay * (days * ARCHIVE_BYTES_PER_BET + (MILESTONES + 2 * nodes) * snapshot) + SPARE_BYTES;
  const { bavail, bsize } = await statfs(data);
  if (bavail * bsize >= needed) return;
  throw new CommandError(
    `this run needs ${Math.ceil(needed / 1e9)} GB, but ${data} has ${Math.floor((bavail * bsize) / 1e9)} GB free; choose another --data, or fewer --years or --bets-a-day`,
  );
}

function sizeRows({ storeMs }: Life, { bets, archiveBytes, snapshotBytes, bookBytes }: Milestone): Row[] {
  return [
    rowOf("years.bets", "1", [bets]),
    rowOf("years.archive_gb", "GB", [archiveBytes / 1e9]),
    rowOf("years.snapshot_mib", "MiB", [snapshotBytes / MIB]),
    rowOf("years.book_mib", "MiB", [bookBytes / MIB]),
    ...(storeMs.length === 0 ? [] : [rowOf("years.store_cpu_ms", "ms", storeMs)]),
  ];
}

/** Restarts one node at each milestone. */
async function showCurves(data: string, milestones: readonly Milestone[]): Promise<void> {
  const points: (Milestone & Restarted)[] = [];
  for (const from of milestones) {
    process.stderr.write(`a node restarts on day ${from.day}\n`);
    points.push({ ...from, ...(await Nodes.with({ data, from, count: 1 }, ({ first }) => restart(first))) });
  }
  const curve = (title: string, what: keyof (Milestone & Restarted), unit = 1) => {
    return { title, values: points.map((point) => point[what] / unit) };
  };
  const years = curve("years", "day", YEAR_DAYS);
  const curves = [
    curve("bets, million", "bets", 1e6),
    curve("accounts", "accounts"),
    curve("archive, GB", "archiveBytes", 1e9),
    curve("book, MiB", "bookBytes", MIB),
    curve("node, MiB", "mib"),
    curve("snapshot, MiB", "snapshotBytes", MIB),
    curve("restart, s", "seconds"),
    curve("restart, CPU s", "cpuSeconds"),
    curve("oldest bet: busy, ms", "busyMs"),
    curve("oldest bet: dormant, ms", "dormantMs"),
  ];
  const path = join(RESULTS, "years.svg");
  await mkdir(RESULTS, { recursive: true });
  await writeFile(path, plotOf(years, curves));
  process.stderr.write(`\n${tableOf([years, ...curves])}plotted in ${path}\n\n`);
}
