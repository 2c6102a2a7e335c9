// Sends each connected user their part of a settlement. The work is done in slices, because a game can have a million
// bets. A user always gets it before any later event.
import type { BalanceChanged, BetSettled, BetsSettled } from "@quorumbook/betting-core";
import { personalItemsOf, type PersonalItem } from "../replication/feed/event-feed.ts";
import type { ConflationClock } from "./conflation.ts";

/** A slice ends after this many milliseconds. Only a user with thousands of bets makes it longer. */
const SLICE_MS = 4;
/** The pause between slices. */
const PAUSE_MS = 4;

/** All that one entry settled. Facts settle many games, and each user gets the balance once. */
export interface SettledEntry {
  readonly index: number;
  readonly events: readonly BetsSettled[];
}

export interface NewsSource {
  /** Whether the user is connected here. */
  isHere(userId: string): boolean;
  /** Returns the user's events, or undefined if the user has too many bets for single messages. */
  settledFor(userId: string, settlement: SettledEntry): readonly (BetSettled | BalanceChanged)[] | undefined;
  tell(item: PersonalItem): void;
  /** Sends a snapshot instead of single events. */
  startOver(userId: string): void;
  onError(error: unknown): void;
}

interface Waiting {
  readonly settlement: SettledEntry;
  /** The users who were connected at the time. */
  readonly users: readonly string[];
  /** The position of the next user. */
  next: number;
  /** The users who have already got their part. */
  readonly served: Set<string>;
}

export class SettlementNews {
  readonly #source: NewsSource;
  readonly #clock: ConflationClock;
  /** Oldest first. */
  #waiting: Waiting[] = [];
  #cancel: (() => void) | undefined;

  constructor(source: NewsSource, clock: ConflationClock) {
    this.#source = source;
    this.#clock = clock;
  }

  /** Starts to notify the users. A few are notified before it returns. */
  add(settlement: SettledEntry, users: Iterable<string>): void {
    this.#waiting.push({ settlement, users: [...users], next: 0, served: new Set() });
    if (this.#cancel === undefined) this.#work();
  }

  /**
   * Sends the user's pending settlements. Call it before any other message to the user, and before one of their
   * connections signs in or out.
   */
  catchUp(userId: string): void {
    for (const waiting of this.#waiting) this.#serve(waiting, userId);
  }

  /** Forgets what waits: all clients start over. */
  reset(): void {
    this.#cancel?.();
    this.#cancel = undefined;
    this.#waiting = [];
  }

  #work(): void {
    this.#cancel = undefined;
    const until = this.#clock.now() + SLICE_MS;
    for (let first = this.#waiting[0]; first !== undefined; first = this.#waiting[0]) {
      for (let userId = first.users[first.next]; userId !== undefined; userId = first.users[first.next]) {
        if (this.#clock.now() >= until) {
          this.#cancel = this.#clock.after(PAUSE_MS, () => this.#workSafely());
          return;
        }
        first.next += 1;
        this.#serve(first, userId);
      }
      this.#waiting.shift();
    }
  }

  #workSafely(): void {
    try {
      this.#work();
    } catch (error) {
      this.#source.onError(error);
    }
  }

  #serve({ settlement, served }: Waiting, userId: string): void {
    if (served.has(userId)) return;
    served.add(userId);
    if (!this.#source.isHere(userId)) return;
    const settled = this.#source.settledFor(userId, settlement);
    if (settled === undefined) {
      this.#source.startOver(userId);
      // The snapshot includes all settlements that still wait.
      for (const waiting of this.#waiting) waiting.served.add(userId);
    } else for (const item of personalItemsOf(settlement, settled)) this.#source.tell(item);
  }
}
