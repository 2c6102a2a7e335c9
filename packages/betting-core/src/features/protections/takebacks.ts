// A takeback is one waiting decision that can take money from customers: a correction, a void or a debit. This lists them by
// game and by customer, so that a bet looks only at those that concern its owner. It grades nothing, and reads no file.
//
// The book remembers what the decisions take from each customer, in an index that no snapshot has. After any result or
// change of the inbox, a customer's next bet reads their bets on those matches again.

import type { BookState } from "../../all-features/book-state.ts";
import type { UserId } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { marketsDecidedBy, marketsReachedBy } from "../fixtures/deciding-matches.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { tieMarketsElsewhere } from "../fixtures/tie-markets.ts";
import type { Debit, Holds, Item, Protecting, Protector } from "../inbox/protection.ts";
import { HEAD } from "../multiples/multiple-row.ts";
import { type Effect, effectOfCorrection, effectOfRegrade, effectOfSpan, effectOfStart } from "./effects.ts";
import { lossByDebit, lossByVoidedBet, lossByVoidedMultiple } from "./own-losses.ts";

export interface Takeback {
  readonly by: Protector;
  /** Decisions about one subject exclude each other. A request and two feeds may all correct a match, which has one result. */
  readonly subject: string;
}

/** It concerns whoever has bet on these games, of which some may be archived or unknown. */
export interface GamesTakeback extends Takeback {
  readonly games: readonly number[];
  readonly match: FixtureRecord | undefined;
  readonly effect: () => Effect;
}

/** It concerns one customer, and takes constant time. */
export interface OwnTakeback extends Takeback {
  /** As in `Loss`. */
  readonly bet?: number;
  readonly voided?: Item<"voidedBets">;
  readonly loss: () => number | undefined;
}

export class Takebacks {
  readonly byGame = new Map<number, GamesTakeback[]>();
  readonly byCustomer = new Map<UserId, OwnTakeback[]>();
  /** By withdrawal: the requests that would reject it. */
  readonly rejections = new Map<number, Protector[]>();
  /** The archive must leave these in memory. */
  readonly keptGames = new Set<number>();
  /** No multiple before this one has a pick in `byGame`. */
  readonly firstMultiple: number;
  /** The lists are out of date once the book has a bet or a multiple with this id, which a request names. */
  missingBet = Number.POSITIVE_INFINITY;
  missingMultiple = Number.POSITIVE_INFINITY;

  readonly #state: BookState;

  constructor(state: BookState, all: readonly Protecting[]) {
    this.#state = state;
    for (const [place, { by, protection }] of all.entries()) {
      this.#addResults(by, protection);
      this.#addSpans(by, protection, place);
      this.#addVoids(by, protection);
      for (const [number, debit] of (protection.debits ?? []).entries())
        this.#addDebit(by, debit, `debit ${place} ${number}`);
      for (const id of protection.withdrawals ?? []) append(this.rejections, id, by);
    }
    let first = state.multiples.count + 1;
    for (const game of this.byGame.keys())
      first = Math.min(first, state.multiplesIndex.byGame.get(game)?.ids.at(0) ?? first);
    this.firstMultiple = first;
  }

  #addResults(by: Protector, { corrections = [], regrades = [] }: Holds): void {
    const state = this.#state;
    for (const result of corrections) {
      const match = state.fixtures.get(result.fixtureId);
      if (match === undefined) continue;
      const games = [...match.gameIds, ...tieMarketsElsewhere(state, match)];
      const effect = () => effectOfCorrection(state, match, result);
      const kept = state.version < SINCE.holds ? marketsDecidedBy(state, match) : games;
      this.#addToGames({ by, subject: `match ${match.id}`, games, match, effect }, kept);
    }
    for (const regrade of regrades) {
      const { gameId } = regrade;
      const effect = () => effectOfRegrade(state, regrade);
      this.#addToGames({ by, subject: `game ${gameId}`, games: [gameId], match: undefined, effect });
    }
  }

  #addSpans(by: Protector, { voidedSpans = [], realStarts = [] }: Holds, place: number): void {
    const state = this.#state;
    for (const [number, span] of voidedSpans.entries()) {
      const match = state.fixtures.get(span.fixtureId ?? 0);
      const games = match === undefined ? [span.gameId ?? 0] : marketsReachedBy(state, match, span.until);
      const effect = () => effectOfSpan(state, games, span);
      this.#addToGames({ by, subject: `span ${place} ${number}`, games, match, effect });
    }
    for (const start of realStarts) {
      const match = state.fixtures.get(start.fixtureId);
      if (match === undefined) continue;
      const effect = () => effectOfStart(state, match, start);
      this.#addToGames({
        by,
        subject: `start ${match.id}`,
        games: marketsDecidedBy(state, match),
        match,
        effect,
      });
    }
  }

  #addVoids(by: Protector, { voidedBets = [], voidedMultiples = [] }: Holds): void {
    const state = this.#state;
    const { accounts, archive, bets, multiples } = state;
    for (const voided of voidedBets) {
      const { id } = voided;
      if (id > bets.count) this.missingBet = Math.min(this.missingBet, id);
      if (id < 1 || id > bets.count || archive.isArchived(id)) continue;
      this.keptGames.add(bets.game.get(id));
      const loss = () => lossByVoidedBet(state, voided);
      append(this.byCustomer, accounts.nameOf(state.ownerOf(id)), {
        by,
        subject: `bet ${id}`,
        bet: id,
        voided,
        loss,
      });
    }
    for (const voided of voidedMultiples) {
      const { id } = voided;
      if (id > multiples.count) this.missingMultiple = Math.min(this.missingMultiple, id);
      const owner = multiples.inMemory(id)?.numbers[HEAD.account];
      if (owner === undefined) continue;
      const loss = () => lossByVoidedMultiple(state, voided);
      append(this.byCustomer, accounts.nameOf(owner), {
        by,
        subject: `multiple ${id}`,
        bet: 0 - id,
        voided,
        loss,
      });
    }
  }

  #addDebit(by: Protector, debit: Debit, ownName: string): void {
    const { userId, reference, depositId } = debit;
    let subject = reference === undefined ? ownName : `reference ${reference}`;
    if (depositId !== undefined) subject = `deposit ${depositId}`;
    append(this.byCustomer, userId, { by, subject, loss: () => lossByDebit(this.#state, debit) });
  }

  #addToGames(takeback: GamesTakeback, kept = takeback.games): void {
    for (const game of new Set(takeback.games)) append(this.byGame, game, takeback);
    for (const game of kept) this.keptGames.add(game);
  }
}

function append<Key, Value>(lists: Map<Key, Value[]>, key: Key, value: Value): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [value]);
  else list.push(value);
}
