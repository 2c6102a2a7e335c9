// What the waiting decisions would take from one account, each by itself, and the sum of that. It reads no file.

import type { BookState } from "../../all-features/book-state.ts";
import { BET } from "../../kernel/base/codes.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { eachOwnBet } from "../../kernel/settlement/own-bets.ts";
import { dueOf } from "../due/due.ts";
import { factsOf } from "../due/facts.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import type { Item } from "../inbox/protection.ts";
import { FINAL_AFTER_MS, picksOf } from "../multiples/multiple-record.ts";
import { hasPick, HEAD, type MultipleRow, recordOf } from "../multiples/multiple-row.ts";
import { followsResults } from "../multiples/visit-multiples.ts";
import { type Effect, inMemory } from "./effects.ts";
import type { GamesTakeback, Takeback, Takebacks } from "./takebacks.ts";

/** What one decision would take, after what it would pay to the same account. It is negative if the account would gain. */
export interface Loss extends Takeback {
  readonly amount: number;
  readonly parts: readonly Part[];
  readonly match?: FixtureRecord | undefined;
  /** What it changes: games, or one bet. A debit has neither. */
  readonly effect?: Effect;
  readonly voided?: Item<"voidedBets"> | undefined;
}

/** The loss on one bet, or by one payment. */
interface Part {
  /** The id of a single, the negative id of a multiple, or the subject of a debit. */
  readonly of: number | string;
  readonly amount: number;
  /** Several decisions can each take a part of a multiple's payout. Of a single, one takes all that any can. */
  readonly payout: number;
}

export interface Losses {
  readonly all: readonly Loss[];
  /** They may differ from this time on, although nothing has changed. */
  readonly validUntil: number;
}

/** The games of the takebacks that are in memory and have singles, and the oldest of those bets. */
export interface Backed {
  readonly games: ReadonlySet<number>;
  readonly firstBet: number;
}

export function backedGamesOf(state: BookState, ids: Iterable<number>): Backed {
  const games = inMemory(state, ids).flatMap(({ text, lastBet }) => (lastBet === 0 ? [] : text.id));
  const firstBet = games.reduce<number>((first, id) => Math.min(first, state.order.firstOf(id)), Infinity);
  return { games: new Set(games), firstBet };
}

/** It walks the account's bets once for all decisions, and asks for the effect only of those that it meets. */
export function lossesOnGames(
  state: BookState,
  takebacks: Takebacks,
  account: number,
  backed: Backed,
  effectOf: (takeback: GamesTakeback) => Effect,
): Losses {
  const met = new Map<GamesTakeback, { readonly effect: Effect; readonly parts: Part[] }>();
  let validUntil = Number.POSITIVE_INFINITY;
  const meet = (takeback: GamesTakeback) => {
    const found = met.get(takeback) ?? { effect: effectOf(takeback), parts: [] };
    met.set(takeback, found);
    if (!found.effect.isSteady) validUntil = 0;
    return found;
  };

  if (backed.games.size > 0)
    eachOwnBet(state, account, backed.games, backed.firstBet, (bet, game) => {
      for (const { effect, parts } of takebacks.byGame.get(game)!.map(meet))
        if (effect.games.has(game)) parts.push({ of: bet, amount: 0 - effect.gainOf(bet, game), payout: 0 });
    });

  for (const [id, row] of ownMultiplesIn(state, takebacks, account)) {
    if (!followsResults(row, state.at) || state.freezes.hasId("multiple", id)) continue;
    if (row.numbers[HEAD.status] !== BET.open)
      validUntil = Math.min(validUntil, row.numbers[HEAD.changedAt]! + FINAL_AFTER_MS);
    const multiple = recordOf(row);
    const games = picksOf(multiple).map(({ game }) => game);
    const { payout } = dueOf(multiple, factsOf(state));
    for (const takeback of new Set(games.flatMap((game) => takebacks.byGame.get(game) ?? []))) {
      const { effect, parts } = meet(takeback);
      if (games.some((game) => effect.games.has(game)))
        parts.push({ of: 0 - id, amount: payout - dueOf(multiple, effect.facts).payout, payout });
    }
  }

  const all = [...met].flatMap(([{ by, subject, match }, { effect, parts }]): Loss[] => {
    const amount = sumOf(parts.map((part) => part.amount));
    return parts.length > 0 ? [{ by, subject, match, amount, parts, effect }] : [];
  });
  return { all, validUntil };
}

/** The losses by decisions that name the account's bets or payments. */
export function ownLosses(state: BookState, { byCustomer }: Takebacks, account: number): Loss[] {
  const own = byCustomer.size === 0 ? undefined : byCustomer.get(state.accounts.nameOf(account));
  return (own ?? []).flatMap(({ by, subject, bet, voided, loss }): Loss[] => {
    const amount = loss();
    if (amount === undefined) return [];
    return [{ by, subject, amount, voided, parts: [{ of: bet ?? subject, amount, payout: 0 }] }];
  });
}

/**
 * Any of the decisions may be approved, so their losses add up, and none offsets another. But a bet can lose its payout
 * only once: corrections of three legs of one treble would otherwise hold three times what it has won.
 */
export function totalOf({ version }: BookState, all: readonly Loss[]): number {
  const losses = all.filter(({ amount }) => amount > 0);
  if (losses.length < 2) return losses[0]?.amount ?? 0;
  const bySubject = new Map<string, number>();
  for (const { subject, amount } of losses)
    bySubject.set(subject, Math.max(bySubject.get(subject) ?? 0, amount));
  const total = sumOf([...bySubject.values()]);
  if (version < SINCE.holds) return total;
  const byBet = new Map<Part["of"], { sum: number; most: number }>();
  for (const { of, amount, payout } of losses.flatMap(({ parts }) => parts)) {
    if (amount <= 0) continue;
    const { sum = 0, most = 0 } = byBet.get(of) ?? {};
    byBet.set(of, { sum: sum + amount, most: Math.max(most, amount, payout) });
  }
  return Math.min(total, sumOf([...byBet.values()].map(({ sum, most }) => Math.min(sum, most))));
}

/** It follows the account's own chain. That ends at a multiple which has left memory, and only the games know those before it. */
function ownMultiplesIn(
  { multiples, multiplesIndex, newestMultiples }: BookState,
  { byGame, firstMultiple }: Takebacks,
  account: number,
): Map<number, MultipleRow> {
  const own = new Map<number, MultipleRow>();
  let id = newestMultiples.get(account)?.id ?? 0;
  while (id >= firstMultiple) {
    const row = multiples.inMemory(id);
    if (row === undefined) break;
    if (hasPick(row, (game) => byGame.has(game))) own.set(id, row);
    id = row.numbers[HEAD.previous]!;
  }
  if (id < firstMultiple) return own;
  for (const game of byGame.keys()) {
    const ids = multiplesIndex.byGame.get(game)?.ids;
    for (const older of ids?.all.subarray(0, ids.countUpTo(id)) ?? []) {
      const row = multiples.inMemory(older);
      if (row?.numbers[HEAD.account] === account) own.set(older, row);
    }
  }
  return own;
}

export function sumOf(amounts: readonly number[]): number {
  return amounts.reduce((sum, amount) => sum + amount, 0);
}
