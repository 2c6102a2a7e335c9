// The time of a `Bookmaker`. It follows the program's clock, but never goes back.

import type { Book } from "../book.ts";
import { wrong } from "../kernel/base/arguments.ts";
import type { Rejection } from "../kernel/base/rejections.ts";
import { trusted, type UnixMillis } from "../kernel/base/units.ts";
import { dateOf, NO_START } from "./times.ts";

/** Clocks that are set by the network step back by less than this, which is not worth a word. */
const AHEAD_MS_MIN = 60_000;
/** Up to this lead, waiting costs less than the bets that a backup lacks. A wrong time zone stays below it. */
const WAIT_MS_MAX = 86_400_000;

/** A clock that differs from the database's by more than this is doubted. */
const SKEW_MS_MAX = 60_000;

export interface ClockOptions {
  readonly clock: () => unknown;
  readonly clockJumpMsMax: number | undefined;
  /** The database's time, during a write. It is left out if the app's own clock is trusted. */
  readonly storageTime?: (() => number | undefined) | undefined;
}

export class BookClock {
  readonly #book: Book;
  readonly #options: ClockOptions;

  constructor(book: Book, options: ClockOptions) {
    this.#book = book;
    this.#options = options;
  }

  now(): UnixMillis {
    return trusted<UnixMillis>(Math.max(this.#read(), this.#book.at));
  }

  /** @throws RangeError with the code `clock_jump` if an entry at that time would take the book too far ahead; those of `checkClock` */
  checkJump(at: UnixMillis): void {
    checkClock(this.#options);
    const { clockJumpMsMax = Number.POSITIVE_INFINITY } = this.#options;
    const { index, at: last } = this.#book;
    if (index === 0 || at - last <= clockJumpMsMax) return;
    const error = new RangeError(
      `The clock says ${dateOf(at).toJSON()}, and the book's last act was at ${dateOf(last).toJSON()}. That jump is longer than clockJumpMsMax, so nothing was done. Correct the clock. If it is right, open the book with a clockJumpMsMax above the longest pause between two writes.`,
    );
    throw Object.assign(error, { code: "clock_jump" });
  }

  /** If the book is ahead of the clock, it adds advice to an error about a time, and the code `clock_ahead` unless it has a code. */
  explain<Fault extends Error>(error: Fault): Fault {
    const [clock, book] = [this.#read(), this.#book.at];
    if (book - clock < AHEAD_MS_MIN) return error;
    error.message += `${error.message.endsWith(".") ? "" : "."} The book's time is ${dateOf(book).toJSON()}, but the clock says ${dateOf(clock).toJSON()}. A clock was ahead during an earlier write, or this one is behind, and a book's time never goes back. Correct the wrong clock, and wait until the book's time has come. All bets are kept.`;
    if (book - clock > WAIT_MS_MAX)
      error.message +=
        " If that takes too long, only a backup from before that write has an earlier time, but it lacks every bet since. clockJumpMsMax prevents such a jump.";
    return "code" in error ? error : Object.assign(error, { code: "clock_ahead" });
  }

  #read(): number {
    return readClock(this.#options.clock);
  }
}

/** @throws RangeError with the code `clock_doubted` */
export function checkClock({ clock, storageTime }: ClockOptions): void {
  const other = storageTime?.();
  if (other === undefined) return;
  const own = readClock(clock);
  if (Math.abs(own - other) <= SKEW_MS_MAX) return;
  const error = new RangeError(
    `This machine's clock says ${dateOf(own).toJSON()}, but the database's says ${dateOf(other).toJSON()}, so nothing was done. Correct the wrong clock. To trust this one, open the book with the option clock: Date.now.`,
  );
  throw Object.assign(error, { code: "clock_doubted" });
}

export function readClock(clock: () => unknown): number {
  const now = clock();
  if (typeof now !== "number" || !(now >= 0 && now < NO_START))
    throw wrong("The result of clock", "a number of milliseconds since 1970, such as date.getTime()", now);
  return Math.floor(now);
}

/** Whether a later time can be the cause of this refusal. */
export function mayComeFromTime(rejection: Rejection): boolean {
  if (rejection.code === "invalid_request") return rejection.path.endsWith("At");
  return (
    rejection.code === "betting_closed" ||
    rejection.code === "no_cash_out" ||
    rejection.code === "wrong_status"
  );
}
