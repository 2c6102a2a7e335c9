// Paces the logins of one address, which many people may share. An address may fail `limit` times at once, and gets
// those attempts back evenly within a minute. While it has none, its logins wait. A right password uses no attempt.
import { BUSY_WAIT_MS_MAX } from "../passwords/work-queue.ts";
import type { Clock } from "../units.ts";

const WINDOW_MS = 60_000;
/** This covers the six seconds between two attempts, and ends before the seven that a gateway waits. */
const WAIT_MS_MAX = 6_300;
/** A whole office may sign in at once. Beyond these bounds, the last in the address's line is refused. */
const WAITING_OF_ADDRESS_MAX = 500;
const WAITING_MAX = 5_000;
/** The address that was used longest ago is forgotten first. About 10 MB when full. */
const ADDRESSES_MAX = 50_000;

/** It counts as a failure until it ends, so parallel logins cannot pass the limit together. */
export interface Turn {
  end(outcome: "right" | "wrong"): void;
}

interface Login {
  /** The account has been used at this address before. */
  readonly isFamiliar: boolean;
  /** The seconds for which something else blocks it. It then gives up its place. */
  readonly blockedFor: () => number;
}

interface Waiter extends Login {
  readonly leave: (outcome: Turn | number) => void;
}

interface Line {
  /** When the address will have all its attempts back. */
  restoredAt: number;
  pending: number;
  /** The last one is served first. */
  readonly waiters: Waiter[];
  timer?: NodeJS.Timeout | undefined;
}

export class AddressQueue {
  readonly #limit: number;
  readonly #clock: Clock;
  readonly #lines = new Map<string, Line>();
  #waiting = 0;

  /** @param limit wrong attempts per address and minute; 0 switches the queue off */
  constructor(limit: number, clock: Clock) {
    this.#limit = limit;
    this.#clock = clock;
  }

  get waiting(): number {
    return this.#waiting;
  }

  /**
   * Familiar logins go first, and then the newest. A guesser sends the next guess as soon as the last one has failed, so
   * in the order of arrival, nobody else would get a turn in time.
   *
   * @returns the turn, or the seconds after which to try again
   */
  enter(address: string, login: Login): Promise<Turn | number> {
    if (this.#limit === 0) return Promise.resolve({ end: () => undefined });
    const line = this.#lineOf(address);
    const { promise, resolve } = Promise.withResolvers<Turn | number>();
    const giveUp = (): void => waiter.leave(this.#retryAfter(line));
    const giveUpUnlessServed = (): void => {
      this.#serve(line);
      if (line.waiters.includes(waiter)) giveUp();
    };
    let deadline = setTimeout(() => {
      // With several passwords in progress, the address has attempts left, and the line waits for busy cores.
      if (line.pending > 1) giveUp();
      else deadline = setTimeout(giveUpUnlessServed, WAIT_MS_MAX - BUSY_WAIT_MS_MAX);
    }, BUSY_WAIT_MS_MAX);
    const waiter: Waiter = {
      ...login,
      leave: (outcome) => {
        clearTimeout(deadline);
        line.waiters.splice(line.waiters.indexOf(waiter), 1);
        this.#waiting -= 1;
        resolve(outcome);
      },
    };
    const place = line.waiters.findLastIndex(({ isFamiliar }) => login.isFamiliar || !isFamiliar) + 1;
    line.waiters.splice(place, 0, waiter);
    this.#waiting += 1;
    this.#serve(line);
    if (line.waiters.length > WAITING_OF_ADDRESS_MAX || this.#waiting > WAITING_MAX)
      line.waiters[0]?.leave(this.#retryAfter(line));
    return promise;
  }

  /** Counts the failure of a login that needed no turn. */
  countFailure(address: string): void {
    if (this.#limit > 0) this.#charge(this.#lineOf(address));
  }

  #serve(line: Line): void {
    clearTimeout(line.timer);
    while (line.waiters.length > 0 && this.#pauseMs(line, line.pending) <= 0) {
      line.pending += 1;
      line.waiters.at(-1)!.leave({ end: (outcome) => this.#end(line, outcome) });
    }
    // Otherwise the end of a pending login comes first.
    if (line.waiters.length > 0 && line.pending < this.#limit)
      line.timer = setTimeout(() => this.#serve(line), this.#pauseMs(line, line.pending)).unref();
  }

  #end(line: Line, outcome: "right" | "wrong"): void {
    line.pending -= 1;
    if (outcome === "wrong") {
      this.#charge(line);
      for (const waiter of line.waiters.filter(({ blockedFor }) => blockedFor() > 0))
        waiter.leave(Math.max(1, waiter.blockedFor()));
    }
    this.#serve(line);
  }

  #charge(line: Line): void {
    line.restoredAt = this.#clock() + Math.min(WINDOW_MS, this.#owedMs(line) + WINDOW_MS / this.#limit);
  }

  /** A clock that is set back must not make an address wait for longer than the window. */
  #owedMs(line: Line): number {
    const now = this.#clock();
    line.restoredAt = Math.min(line.restoredAt, now + WINDOW_MS);
    return Math.max(0, line.restoredAt - now);
  }

  /** The time until the address has an attempt left, if so many others fail first. */
  #pauseMs(line: Line, others: number): number {
    return this.#owedMs(line) + ((others + 1) * WINDOW_MS) / this.#limit - WINDOW_MS;
  }

  #retryAfter(line: Line): number {
    return Math.max(1, Math.ceil(this.#pauseMs(line, 0) / 1000));
  }

  #lineOf(address: string): Line {
    const line = this.#lines.get(address) ?? { restoredAt: 0, pending: 0, waiters: [] };
    this.#lines.delete(address);
    this.#lines.set(address, line);
    for (const oldest of this.#lines.keys()) {
      if (this.#lines.size <= ADDRESSES_MAX) break;
      this.#lines.delete(oldest);
    }
    return line;
  }
}
