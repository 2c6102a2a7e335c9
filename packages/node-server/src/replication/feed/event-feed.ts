// The last events of the book, numbered by log index, so that a connection that was cut can go on at any node:
// one stream for the public, one for each user. Bounded; who comes back too late gets a snapshot instead.
import type {
  BalanceChanged,
  BetPlaced,
  BetRefused,
  BetSettled,
  BetsSettled,
  BetWaiting,
  Book,
  FixtureChanged,
  FixtureView,
  GameCreated,
  GameSettled,
  GameStatusChanged,
  GameView,
  OddsChanged,
  OutcomeWithdrawn,
  UserId,
} from "@quorumbook/betting-core";
import { KeptPersonal } from "./kept-personal.ts";
import { KeptPublic } from "./kept-public.ts";

export type PublicEvent =
  | OddsChanged
  | GameStatusChanged
  | GameSettled
  | GameCreated
  | OutcomeWithdrawn
  | FixtureChanged;
export type PersonalEvent = BetPlaced | BetWaiting | BetRefused | BetSettled | BalanceChanged;

export interface PublicItem {
  readonly index: number;
  readonly event: PublicEvent;
  /** With `gameCreated`: the game as it was created. */
  readonly game?: GameView;
  /** With `fixtureChanged`: the fixture right after the entry. */
  readonly fixture?: FixtureView;
}

export type OddsAfterBet = Pick<OddsChanged, "version" | "odds" | "caps" | "staked">;

export interface PersonalItem {
  readonly index: number;
  readonly event: PersonalEvent;
  /** With `betPlaced`: the key it was asked with, where there was one. */
  readonly requestId?: string | undefined;
  /** With `betPlaced`: the game's odds right after the bet. */
  readonly odds?: OddsAfterBet | undefined;
}

/** All bets of a game were settled. What that is to a user is asked of the book when it is needed. */
export interface SettlementItem {
  readonly index: number;
  readonly event: BetsSettled;
}

/**
 * Public events kept at most, of odds the newest of each game: hours of them, unless games by the ten thousand are bet on.
 * Some 300 bytes each with three outcomes, so 30 MB.
 */
const PUBLIC_MAX = 100_000;
/**
 * Bets and other personal events kept at most, over all users: at 5 000 bets a second those of the last quarter of a
 * minute, and up to half of one. Some 200 bytes each with the key where games have three outcomes, so 30 MB; 140 where all
 * have 32.
 */
const PERSONAL_MAX = 150_000;
/** Settlements kept, some 300 bytes each. A user who comes back asks the book for its part in all that were missed. */
const SETTLEMENTS_MAX = 10_000;

/**
 * Bets of one user in settlements that are told one by one, some ten milliseconds of work at most. Who has more is given
 * a new state: so many messages would pass what a connection may have in its buffer.
 */
export const SETTLED_BETS_MAX = 2_000;

const DEFAULT_LIMITS: FeedLimits = {
  publicMax: PUBLIC_MAX,
  personalMax: PERSONAL_MAX,
  settlementsMax: SETTLEMENTS_MAX,
};

/** Where there were so many, at least half of them are kept. */
export interface FeedLimits {
  readonly publicMax: number;
  readonly personalMax: number;
  readonly settlementsMax: number;
}

/** What a settlement was to one user, as items of the personal stream. */
export function personalItemsOf(
  { index }: { readonly index: number },
  events: readonly PersonalEvent[],
): readonly PersonalItem[] {
  return events.map((event) => ({ index, event }));
}

export class EventFeed {
  readonly #public: KeptPublic;
  readonly #personal: KeptPersonal;
  readonly #settlementsMax: number;
  #settlements: SettlementItem[] = [];
  /** Settlements at or below this index may be missing. */
  #settlementsFloor = 0;
  #lastPublicIndex = 0;

  constructor({ publicMax, personalMax, settlementsMax }: FeedLimits = DEFAULT_LIMITS) {
    this.#public = new KeptPublic(publicMax);
    this.#personal = new KeptPersonal(personalMax);
    this.#settlementsMax = settlementsMax;
  }

  /** Index of the newest public event: what a snapshot of all games taken now is of. */
  get lastPublicIndex(): number {
    return this.#lastPublicIndex;
  }

  addPublic(item: PublicItem): void {
    this.#public.push(item);
    this.#lastPublicIndex = item.index;
  }

  addPersonal(item: PersonalItem): void {
    this.#personal.push(item);
  }

  /** Before the personal items of the same entry. */
  addSettlement(item: SettlementItem): void {
    this.#settlements.push(item);
    if (this.#settlements.length <= this.#settlementsMax) return;
    this.#settlementsFloor = this.#settlements.shift()?.index ?? 0;
  }

  /** Forgets everything: the book was replaced by a snapshot at that index. */
  reset(index: number): void {
    this.#public.reset(index);
    this.#personal.reset(index);
    this.#settlements = [];
    this.#settlementsFloor = index;
    this.#lastPublicIndex = index;
  }

  /**
   * Public events of a higher index, oldest first, a game's changes of odds merged into the newest; undefined where some
   * of them are no longer held.
   */
  publicSince(index: number): readonly PublicItem[] | undefined {
    return this.#public.above(index);
  }

  /**
   * The user's events of a higher index, oldest first; undefined where some of them may no longer be held, or where
   * settlements make too many of them.
   *
   * @param book asked for the user's bets, and its part in settlements
   */
  personalSince(
    userId: UserId,
    index: number,
    book: Pick<Book, "betAsPlaced" | "settledFor">,
  ): readonly PersonalItem[] | undefined {
    if (index < this.#settlementsFloor) return undefined;
    const own = this.#personal.above(userId, index, book);
    if (own === undefined) return undefined;
    const known = this.#settlements.findLastIndex((item) => item.index <= index) + 1;
    const settlements = this.#settlements.slice(known);
    if (settlements.length === 0) return own;
    const settled = book.settledFor(
      userId,
      settlements.map(({ event }) => event),
      SETTLED_BETS_MAX,
    );
    if (settled === undefined) return undefined;
    const parts = settlements.flatMap((item, at) => personalItemsOf(item, settled[at] ?? []));
    // The sort is stable: of one entry, the settlement comes first.
    return [...parts, ...own].sort((one, other) => one.index - other.index);
  }
}
