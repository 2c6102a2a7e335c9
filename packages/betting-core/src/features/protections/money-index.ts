// Remembers what the waiting decisions hold, so that they cost nothing while nothing happens. No snapshot has it.
//
// A node that has just restarted has none of this, and must still decide every bet like the others. So each of the three
// levels is dropped whenever anything changes that it was made from:
//
//   the takebacks          a request or a feed's report, a match that one of them names, the archive, or the rules
//   each one's effect      those, one of its games, or a voided span
//   each account's losses  those, any result, a freeze, or one of the account's multiples on these games

import type { BookState } from "../../all-features/book-state.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import type { Protecting } from "../inbox/protection.ts";
import { hasPick, type MultipleRow } from "../multiples/multiple-row.ts";
import type { Effect } from "./effects.ts";
import { type Held, heldBy } from "./joint-losses.ts";
import { type Backed, backedGamesOf, type Loss, lossesOnGames, ownLosses } from "./losses.ts";
import { type GamesTakeback, Takebacks } from "./takebacks.ts";

const ACCOUNTS_MAX = 100_000;

/** What waits, and what decides whether it does. */
export interface Waiting {
  readonly all: readonly Protecting[];
  /** The matches that a request or a proposal names, also one that does not count at present. */
  readonly fixtureIds: ReadonlySet<number>;
  /** The starts that they name. */
  readonly times: readonly number[];
}

interface Built {
  readonly takebacks: Takebacks;
  readonly fixtureIds: ReadonlySet<number>;
  readonly hasTies: boolean;
  readonly validUntil: number;
  readonly fixtureCount: number;
  readonly segments: number;
  readonly archivedGames: number;
  readonly effects: Map<GamesTakeback, { effect: Effect; gameChanges: number; spanChanges: number }>;
}

interface Known extends Held {
  readonly all: readonly Loss[];
  readonly validUntil: number;
}

const NOTHING: Known = { all: [], losses: [], total: 0, validUntil: Number.POSITIVE_INFINITY };

export class MoneyIndex {
  readonly #state: BookState;
  readonly #waiting: () => Waiting;
  #built: Built | undefined;
  readonly #accounts = new Map<number, Known>();
  /** The sum of the tables' counts of changes, for which `#accounts` and `#backed` were made. */
  #changes = 0;
  #backed: Backed | undefined;

  constructor(state: BookState, waiting: () => Waiting) {
    this.#state = state;
    this.#waiting = waiting;
  }

  forget(): void {
    this.#built = undefined;
  }

  followFixture(before: FixtureRecord, after: FixtureRecord): void {
    const built = this.#built;
    if (built === undefined) return;
    const isInTie = (before.tie ?? after.tie) !== undefined;
    if (built.fixtureIds.has(after.id) || (built.hasTies && isInTie)) this.forget();
  }

  followMultiple(account: number, row: MultipleRow): void {
    if (!this.#accounts.has(account)) return;
    const games = this.#built?.takebacks.byGame;
    if (games === undefined || hasPick(row, (game) => games.has(game))) this.#accounts.delete(account);
  }

  get takebacks(): Takebacks {
    if (this.#built === undefined || !this.#isCurrent(this.#built)) this.#built = this.#build();
    return this.#built.takebacks;
  }

  /** Each decision by itself, also one that would take nothing. */
  lossesOf(account: number): Loss[] {
    const { takebacks } = this;
    return [...this.#onGames(takebacks, account).all, ...ownLosses(this.#state, takebacks, account)];
  }

  /** What `lossesOf` comes to. Every bet asks this. */
  heldOf(account: number): Held {
    const { takebacks } = this;
    const { byCustomer } = takebacks;
    return byCustomer.size > 0 && byCustomer.has(this.#state.accounts.nameOf(account))
      ? heldBy(this.#state, this.lossesOf(account))
      : this.#onGames(takebacks, account);
  }

  /** @param takeback one of the present `takebacks` */
  effectOf(takeback: GamesTakeback): Effect {
    const { games, voidedSpans } = this.#state;
    const { effects } = this.#built!;
    const known = effects.get(takeback);
    if (
      known?.spanChanges === voidedSpans.changes &&
      takeback.games.every((id) => games.watched.get(id)! <= known.gameChanges)
    )
      return known.effect;
    const effect = takeback.effect();
    if (effect.isSteady)
      effects.set(takeback, { effect, gameChanges: games.changes, spanChanges: voidedSpans.changes });
    return effect;
  }

  #onGames(takebacks: Takebacks, account: number): Known {
    if (takebacks.byGame.size === 0) return NOTHING;
    const state = this.#state;
    const changes = state.games.changes + state.voidedSpans.changes + state.freezes.changes;
    if (changes !== this.#changes || this.#accounts.size >= ACCOUNTS_MAX) this.#forgetAccounts();
    this.#changes = changes;
    const known = this.#accounts.get(account);
    if (known !== undefined && state.at < known.validUntil) return known;
    this.#backed ??= backedGamesOf(state, takebacks.byGame.keys());
    const { all, validUntil } = lossesOnGames(state, takebacks, account, this.#backed, (each) =>
      this.effectOf(each),
    );
    const isNothing = all.length === 0 && validUntil === NOTHING.validUntil;
    const found = isNothing ? NOTHING : { all, ...heldBy(state, all), validUntil };
    this.#accounts.set(account, found);
    return found;
  }

  #forgetAccounts(): void {
    this.#accounts.clear();
    this.#backed = undefined;
  }

  #isCurrent({ takebacks, validUntil, fixtureCount, segments, archivedGames }: Built): boolean {
    const { archive, at, bets, fixtures, games, multiples } = this.#state;
    return (
      at < validUntil &&
      fixtures.count === fixtureCount &&
      archive.segments.length === segments &&
      games.count - games.held.length === archivedGames &&
      bets.count < takebacks.missingBet &&
      multiples.count < takebacks.missingMultiple
    );
  }

  #build(): Built {
    const { archive, at, fixtures, games } = this.#state;
    const { all, fixtureIds, times } = this.#waiting();
    const takebacks = new Takebacks(this.#state, all);
    const matches = [...fixtureIds].flatMap((id) => fixtures.get(id) ?? []);
    const coming = [...times, ...matches.map(({ startsAt }) => startsAt)].filter((time) => time > at);
    games.watched.clear();
    for (const id of takebacks.byGame.keys()) games.watched.set(id, games.changes);
    this.#forgetAccounts();
    return {
      takebacks,
      fixtureIds,
      hasTies: matches.some(({ tie }) => tie !== undefined),
      validUntil: coming.reduce((first, time) => Math.min(first, time), Number.POSITIVE_INFINITY),
      fixtureCount: fixtures.count,
      segments: archive.segments.length,
      archivedGames: games.count - games.held.length,
      effects: new Map(),
    };
  }
}
