// The book's recent events by log index, so that a client can resume at any node. There is one public stream and one
// per user. Clients that return too late get a snapshot.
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
  MultipleEvent,
  OddsChanged,
  OutcomeWithdrawn,
  PaymentChanged,
  UserId,
} from "@quorumbook/betting-core";
import { RecentPersonal } from "./recent-personal.ts";
import { RecentPublic } from "./recent-public.ts";

export type PublicEvent =
  OddsChanged | GameStatusChanged | GameSettled | GameCreated | OutcomeWithdrawn | FixtureChanged;
export type PersonalEvent =
  BetPlaced | BetWaiting | BetRefused | BetSettled | MultipleEvent | PaymentChanged | BalanceChanged;

export interface PublicItem {
  readonly index: number;
  readonly event: PublicEvent;
  /** With `gameCreated`: the game as it was created. */
  readonly game?: GameView;
  /** With `fixtureChanged`: the fixture right after the entry. */
  readonly fixture?: FixtureView;
  /** This is true for a game without a fixture. Changes of odds never have the field. */
  readonly isStandalone?: boolean;
}

export type OddsAfterBet = Pick<OddsChanged, "version" | "odds" | "caps" | "staked">;

export interface PersonalItem {
  readonly index: number;
  readonly event: PersonalEvent;
  /** With `betPlaced`: the request's key, if it had one. */
  readonly requestId?: string | undefined;
  /** With `betPlaced`: the game's odds right after the bet. */
  readonly odds?: OddsAfterBet | undefined;
}

/** All bets of a game were settled. The book computes each user's part on demand. */
export interface SettlementItem {
  readonly index: number;
  readonly event: BetsSettled;
}

/**
 * The feed holds this many public items, of about 300 bytes each. Only a game's newest odds count, so they usually
 * cover hours.
 */
const PUBLIC_MAX = 100_000;
/**
 * The feed holds this many personal items for all users together, which is 15 to 30 s at 5 000 bets a second. They take
 * 30 MB with three outcomes a game, and 140 MB with 32.
 */
const PERSONAL_MAX = 150_000;
/** The feed holds this many settlements, of some 300 bytes each. The book computes a returning user's part in them. */
const SETTLEMENTS_MAX = 10_000;

/**
 * A user with more settled bets gets a snapshot, because the messages would overflow the connection's buffer. This many
 * take about 10 ms.
 */
export const SETTLED_BETS_MAX = 2_000;

const DEFAULT_LIMITS: FeedLimits = {
  publicMax: PUBLIC_MAX,
  personalMax: PERSONAL_MAX,
  settlementsMax: SETTLEMENTS_MAX,
};

/** When a limit is reached, at least half of the items stay. */
export interface FeedLimits {
  readonly publicMax: number;
  readonly personalMax: number;
  readonly settlementsMax: number;
}

/** One user's part of a settlement, as items of the personal stream. */
export function personalItemsOf(
  { index }: { readonly index: number },
  events: readonly PersonalEvent[],
): readonly PersonalItem[] {
  return events.map((event) => ({ index, event }));
}

export class EventFeed {
  readonly #public: RecentPublic;
  readonly #personal: RecentPersonal;
  readonly #settlementsMax: number;
  #settlements: SettlementItem[] = [];
  /** Settlements at or below this index may be missing. */
  #settlementsFloor = 0;
  #lastPublicIndex = 0;

  constructor({ publicMax, personalMax, settlementsMax }: FeedLimits = DEFAULT_LIMITS) {
    this.#public = new RecentPublic(publicMax);
    this.#personal = new RecentPersonal(personalMax);
    this.#settlementsMax = settlementsMax;
  }

  /** The index of the newest public event, which is also that of a snapshot of all games. */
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

  /** Adds a settlement. Call it before the personal items of the same entry are added. */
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
   * Returns the public events after that index, oldest first, with only the newest change of each game's odds. It
   * returns undefined if the feed has dropped some of them.
   */
  publicSince(index: number): readonly PublicItem[] | undefined {
    return this.#public.above(index);
  }

  /**
   * Returns the user's events after that index, oldest first. It returns undefined if the feed may have dropped some,
   * or if settlements make too many.
   *
   * @param book supplies the user's bets, and the user's part in settlements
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
