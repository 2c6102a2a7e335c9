// Adds amounts to the wallet, and finds those that fail, so that they stop no other.

import type { Amount } from "../../bookmaker/wallet/wallet.ts";
import type { StatementRunner } from "./statements.ts";

/** What is left of an amount. Without a `fault`, the time was up before its turn. */
export interface Unpaid<Item> {
  readonly amount: Item;
  readonly fault: string | undefined;
}

/**
 * Each group keeps one savepoint. With those of the stakes and of the owed amounts, a transaction stays below 64, above which
 * every session of PostgreSQL slows down. A savepoint that was rolled back does not count, so the search keeps none.
 */
const GROUPS_MAX = 10;
export const GROUP_SIZE = 500;
/** A group can meet new failures after its search, when the app locks other rows. */
const TRIES_MAX = 5;
const NO_ROW = "the row is missing, or its coins are null or too few";

/** @param budgetMs after this time a run or the search for failures ends, and after twice this time no further group is tried */
export async function addAmounts<Item extends Amount>(
  runner: StatementRunner,
  amounts: readonly Item[],
  budgetMs: number,
): Promise<Unpaid<Item>[]> {
  const began = performance.now();
  const isPast = (ms: number): boolean => performance.now() - began > ms;
  const unpaid: Unpaid<Item>[] = [];
  const keep = (items: readonly Item[], fault?: string): [] => {
    for (const amount of items) unpaid.push({ amount, fault });
    return [];
  };

  /** Continues after a run that is undone. @returns the amounts that can be added */
  const sift = async (items: readonly Item[], result: number[] | Error): Promise<readonly Item[]> => {
    if (Array.isArray(result)) {
      keep(items.slice(result.length));
      return items.slice(0, result.length);
    }
    if (items.length === 1) return keep(items, result.message);
    const sound: (readonly Item[])[] = [];
    for (const half of [items.slice(0, items.length >> 1), items.slice(items.length >> 1)]) {
      if (isPast(budgetMs)) {
        keep(half);
        continue;
      }
      // After a sound first half, the error must be the second one's.
      if (half.length > 1 && sound[0]?.length === items.length >> 1) {
        sound.push(await sift(half, result));
        continue;
      }
      const probe = await runner.run("add", half, budgetMs);
      if (Array.isArray(probe)) runner.undo(0);
      sound.push(await sift(half, probe));
    }
    return sound.flat();
  };

  const size = Math.max(GROUP_SIZE, Math.ceil(amounts.length / GROUPS_MAX));
  for (let from = 0; from < amounts.length; from += size) {
    let group: readonly Item[] = amounts.slice(from, from + size);
    for (let tries = 0; group.length > 0; tries++) {
      if (tries === TRIES_MAX || (tries !== 1 && isPast(2 * budgetMs))) {
        keep(group);
        break;
      }
      const result = await runner.run("add", group, budgetMs);
      if (Array.isArray(result)) {
        for (const [index, added] of result.entries()) {
          const item = group[index]!;
          if (added !== item.cents) keep([{ ...item, cents: item.cents - added }], NO_ROW);
        }
        keep(group.slice(result.length));
        break;
      }
      group = await sift(group, result);
    }
  }
  return unpaid;
}
