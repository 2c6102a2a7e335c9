// Applies a batch of commands. The result is that of `apply` for each, but the bets wait less for memory.

import { type LogIndex, trusted } from "../base/units.ts";
import { isBet, NumberedBet, numberedOf } from "../bets/numbered-bet.ts";
import type { KernelState } from "../state.ts";
import type { AnyApplied } from "./applied.ts";
import { apply, type Entry } from "./apply.ts";
import type { AnyCommand } from "./declaration.ts";

/** How many bets are prefetched at once: enough to overlap cache misses, few enough to stay in the cache. */
const WINDOW = 64;

/** @param told called after each command, while its events are current */
export function applyAll(
  state: KernelState,
  commands: readonly (AnyCommand | NumberedBet)[],
  { index, at, version }: Entry,
  told?: (applied: AnyApplied, place: number) => void,
): AnyApplied[] {
  const numbered = commands.slice();
  const all: AnyApplied[] = [];
  for (let place = 0; place < numbered.length; place++) {
    if (place % WINDOW === 0) prefetch(state, numbered, place);
    const command = numbered[place] as AnyCommand | NumberedBet;
    const applied = apply(state, command, trusted<LogIndex>(index + place), at, version);
    all.push(applied);
    told?.(applied, place);
  }
  state.latestCommand = numbered.at(-1);
  state.latestApplied = all.at(-1);
  return all;
}

const hashes = new Int32Array(WINDOW);
const rows = new Uint32Array(WINDOW);

/** Numbers the bets of a window in place, and prefetches their index slots and accounts. */
function prefetch(state: KernelState, commands: (AnyCommand | NumberedBet)[], from: number): void {
  const { accounts, requests } = state;
  const end = Math.min(commands.length, from + WINDOW);
  let count = 0;
  for (let place = from; place < end; place++) {
    const command = commands[place] as AnyCommand | NumberedBet;
    if (!isBet(command)) continue;
    const bet = command instanceof NumberedBet ? command : numberedOf(state, command);
    commands[place] = bet;
    hashes[count] = requests.scattered(bet.low, bet.high);
    rows[count++] = bet.account;
  }
  // Short, separate loops let the cache misses overlap. The result is stored so that the engine keeps the reads.
  requests.touch(hashes, count);
  state.ahead = accounts.touch(rows, count);
}
