// `big-day`: the biggest day in betting. The book alone takes its bets, and three nodes then play its evening.
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CommandError } from "@quorumbook/system/command";
import { type Day, playDay } from "./big-day/day.ts";
import { memory } from "./core/measure.ts";
import { sized } from "./lib/brief.ts";
import type { Row } from "./lib/report.ts";

export interface BigDayOptions {
  readonly bets?: number;
  readonly accounts?: number;
  /** The peak has so many bets a second, and lasts so long. */
  readonly rate?: number;
  readonly minutes?: number;
  /** The day's book is kept there. If there is one already, the nodes start from it. */
  readonly data?: string;
  readonly only?: readonly string[];
}

const BETS = 17_000_000;
const ACCOUNTS = 2_000_000;

export async function benchBigDay(options: BigDayOptions): Promise<Row[]> {
  const {
    bets = sized(BETS, 2_000),
    accounts = Math.ceil((bets * ACCOUNTS) / BETS),
    rate = sized(850, 50),
    minutes = sized(10, 0.02),
    only,
  } = options;
  if (only !== undefined && only.join() !== "book")
    throw new CommandError(`--only is ${only.join()}, but can only be book`);
  const data = options.data ?? (await mkdtemp(join(tmpdir(), "quorumbook-bench-big-day-")));
  try {
    const { end, rows } = await dayIn(data, bets, accounts);
    if (only !== undefined) return [...rows];
    // Loading this builds the programs.
    const { playEvening } = await import("./big-day/evening.ts");
    return [...rows, ...(await playEvening(data, end, { perSecond: rate, minutes }))];
  } finally {
    if (options.data === undefined) await rm(data, { recursive: true, force: true });
  }
}

async function dayIn(data: string, bets: number, accounts: number): Promise<Day> {
  const path = join(data, "day.json");
  if (existsSync(path)) process.stderr.write(`${data} has a book already, which is used as it is\n`);
  else {
    await mkdir(data, { recursive: true });
    await writeFile(path, JSON.stringify(await playDay(data, bets, accounts)));
    // This frees the book, whose memory the nodes need.
    await memory();
  }
  return JSON.parse(await readFile(path, "utf8")) as Day;
}
