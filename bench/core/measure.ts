// Samples the rate and the memory of a run of bets.
import { setFlagsFromString } from "node:v8";
import { setImmediate } from "node:timers/promises";
import { runInNewContext } from "node:vm";
import {
  type Applied,
  type Book,
  decodeLogged,
  encodeCommand,
  type Entry,
  type NumberedBet,
  type PlaceBet,
} from "@quorumbook/betting-core";
import { madeBet } from "./bets.ts";
import { sized } from "../lib/brief.ts";

/** About as many commands as a log commits at once. They are still in the cache when they are applied. */
const BATCH = 1_000;
/** Bets in one sample of the rates. */
export const SAMPLE = sized(100_000, 10_000);

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

export interface Rates {
  readonly perSecond: number[];
  /** By the process's CPU time, garbage collection included. Other load distorts this figure least. */
  readonly perCpuSecond: number[];
}

/** Applies bets that are numbered from `first`. @returns how many were refused */
export type Taker = (commands: readonly (PlaceBet | NumberedBet)[], first: number) => number;

/** Applies bets to a book as one list, or one at a time. */
export function takerOf(book: Book, entry: (count?: number) => Entry, isListed = true): Taker {
  const refusals = (applied: readonly Applied[]): number =>
    applied.filter(({ outcome }) => outcome.status === "rejected").length;
  return (commands) => {
    if (!isListed)
      return refusals(commands.map((command) => book.applyAll([command], entry())[0] as Applied));
    return refusals(book.applyAll(commands, entry(commands.length)));
  };
}

/**
 * Measures only applying the commands, not decoding them.
 *
 * @param book converts the bets to numbers first, as a node does before it submits them
 */
export function applyBets(
  { first, count, games }: { readonly first: number; readonly count: number; readonly games: number },
  take: Taker,
  book?: Book,
): Rates {
  const rates: Rates = { perSecond: [], perCpuSecond: [] };
  for (let done = first; done < first + count; done += SAMPLE) {
    let milliseconds = 0;
    let cpuMicroseconds = 0;
    for (let at = done; at < done + SAMPLE; at += BATCH) {
      const commands = batchFrom(at, games, book);
      const started = performance.now();
      const cpuStarted = process.cpuUsage();
      const refused = take(commands, at);
      const { user, system } = process.cpuUsage(cpuStarted);
      cpuMicroseconds += user + system;
      milliseconds += performance.now() - started;
      if (refused > 0)
        throw new Error(`${refused} bets were refused: the bench would measure something else`);
    }
    rates.perSecond.push((SAMPLE / milliseconds) * 1e3);
    rates.perCpuSecond.push((SAMPLE / cpuMicroseconds) * 1e6);
  }
  return rates;
}

/** Decodes last, as a replica does right before it applies. */
function batchFrom(first: number, games: number, book?: Book): (PlaceBet | NumberedBet)[] {
  const logged = Array.from({ length: BATCH }, (_, place) => {
    const bet = madeBet(first + place, games);
    return encodeCommand(book?.numbered(bet) ?? bet);
  });
  return logged.map((bytes) => decodeLogged(bytes) as PlaceBet | NumberedBet);
}

/** Heap and typed arrays, in bytes. */
export async function memory(): Promise<number> {
  // Unreachable typed arrays are freed one turn of the event loop after the collection that finds them.
  collectGarbage();
  await setImmediate();
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
