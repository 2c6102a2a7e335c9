// One book lives the years of a bookmaker. It leaves its archive, and a backup of each milestone, in a folder.
import { createWriteStream } from "node:fs";
import { stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { amount, type Book, odds, outcomeKey, type PlaceBet } from "@quorumbook/betting-core";
import { ARCHIVE_FOLDER, ArchiveFolder } from "@quorumbook/node-server/archive";
import { backupOfState } from "../../packages/raft-store/test/support/backup-of-state.ts";
import { Customers } from "./customers.ts";
import { DAY_MS, Desk } from "./desk.ts";
import { Dice } from "./dice.ts";
import { Programme } from "./programme.ts";

export interface Plan {
  readonly days: number;
  readonly betsADay: number;
}

/** The book at the end of a day. */
export interface Milestone {
  readonly day: number;
  readonly at: number;
  readonly bets: number;
  readonly accounts: number;
  readonly segments: number;
  readonly archiveBytes: number;
  readonly snapshotBytes: number;
  /** Heap and buffers of the process that has run since the first day. */
  readonly bookBytes: number;
}

/** It is written at each milestone, so a run that was stopped can still be measured. */
export interface Life {
  readonly betsADay: number;
  readonly milestones: readonly Milestone[];
  /** CPU time of each entry that stored a segment. */
  readonly storeMs: readonly number[];
  /** The newest outright in the archive. */
  readonly largeGame: number | undefined;
}

/** The time of the first bets. */
export const BEGINNING = Date.UTC(2020, 0, 1);
export const LIFE_FILE = "life.json";
export const MILESTONES = 10;
const STEPS_A_DAY = 144;
const BETS_PER_MATCH = 1_000;
const BETS_PER_PAYMENT = 10;
const BETS_PER_PRICE = 50;
const CORRECTION_EVERY_DAYS = 10;
const ANY_ODDS = odds(10_100);

setFlagsFromString("--expose-gc");
export const collectGarbage = runInNewContext("gc") as () => void;

export function backupPath(data: string, day: number): string {
  return join(data, `day-${day}.backup`);
}

export async function live(data: string, { days, betsADay }: Plan): Promise<void> {
  const folder = new ArchiveFolder(join(data, ARCHIVE_FOLDER));
  const dice = new Dice();
  const desk = new Desk(folder, BEGINNING, { rules: { archiveEarly: true } });
  const customers = new Customers(desk, dice, Math.round(betsADay / 2));
  const programme = new Programme(desk, dice, Math.max(1, betsADay / BETS_PER_MATCH));
  const milestones: Milestone[] = [];
  let [sent, accepted] = [0, 0];

  const nextBet = (day: number): PlaceBet => {
    const { gameId, outcomes } = programme.pick();
    return {
      type: "placeBet",
      actor: customers.bettorOf(sent, day),
      key: `b${sent++}`,
      gameId,
      outcome: outcomeKey(dice.below(outcomes)),
      stake: amount(100 + dice.skewed(4_000)),
      odds: ANY_ODDS,
      accept: "any",
    };
  };
  const placeBets = (count: number, day: number): void => {
    const bets = Array.from({ length: count }, () => nextBet(day));
    desk.applyAll(bets).forEach(({ outcome }, place) => {
      const { actor } = bets[place] as PlaceBet;
      if (outcome.status === "accepted" && outcome.type === "placeBet") {
        if (++accepted % BETS_PER_PRICE === 0) programme.movePrices();
        if (dice.below(BETS_PER_PAYMENT) === 0) customers.pay(actor, outcome.balance);
      } else if (outcome.status === "rejected" && outcome.rejection.code === "insufficient_balance") {
        customers.pay(actor, 0);
      } else throw new Error(`a bet was answered with ${JSON.stringify(outcome)}`);
    });
  };

  const began = performance.now();
  for (let day = 1; day <= days; day++) {
    for (let step = (day - 1) * STEPS_A_DAY; step < day * STEPS_A_DAY; step++) {
      desk.now = Math.max(desk.now, BEGINNING + step * (DAY_MS / STEPS_A_DAY));
      programme.advance();
      customers.pass(1 / STEPS_A_DAY);
      const due = Math.ceil(((step + 1) * betsADay) / STEPS_A_DAY);
      for (let left = due - accepted; left > 0; left = due - accepted) placeBets(left, day);
    }
    if (day % CORRECTION_EVERY_DAYS === 0) programme.correctOldMatch();
    desk.tick();
    await desk.archive();
    if (day >= (days * (milestones.length + 1)) / MILESTONES) {
      const sizes = await keep(desk.book, folder, backupPath(data, day));
      milestones.push({ day, at: desk.now, bets: accepted, accounts: customers.count, ...sizes });
      const largeGame = programme.pastOutrights.findLast(
        (gameId) => desk.book.archive.gamesAtRest({ gameId }).length > 0,
      );
      const life: Life = { betsADay, milestones, storeMs: desk.storeMs, largeGame };
      await writeFile(join(data, LIFE_FILE), JSON.stringify(life));
    }
    if (day % Math.ceil(days / 100) === 0) {
      const seconds = Math.round((performance.now() - began) / 1e3);
      process.stderr.write(`day ${day} of ${days}: ${accepted} bets in ${seconds} s\n`);
    }
  }
}

/** Writes a backup, and measures the book. */
export async function keep(book: Book, folder: ArchiveFolder, path: string) {
  await pipeline(backupOfState(book, book.snapshot().encode()), createWriteStream(path));
  const { segments } = book.archive;
  let archiveBytes = 0;
  for (const segment of segments) archiveBytes += (await stat(folder.pathOf(segment))).size;
  collectGarbage();
  await setImmediate();
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  const snapshotBytes = (await stat(path)).size;
  return { segments: segments.length, archiveBytes, snapshotBytes, bookBytes: heapUsed + arrayBuffers };
}
