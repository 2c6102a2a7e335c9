// The time of a `Bookmaker`. It follows the program's clock, but never goes back.

import type { Book } from "../book.ts";
import { wrong } from "../kernel/base/arguments.ts";
import type { Rejection } from "../kernel/base/rejections.ts";
import { trusted, type UnixMillis } from "../kernel/base/units.ts";
import { dateOf, NO_START } from "./times.ts";

/** Clocks that are set by the network step back by less than this, which is not worth a word. */
const AHEAD_MS_MIN = 60_000;

export interface ClockOptions {
  readonly clock: () => unknown;
  readonly clockJumpMsMax: number | undefined;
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

  /** @throws RangeError if an entry at that time would take the book too far ahead */
  checkJump(at: UnixMillis): void {
    const { clockJumpMsMax = Number.POSITIVE_INFINITY } = this.#options;
    const { index, at: last } = this.#book;
    if (index > 0 && at - last > clockJumpMsMax)
      throw new RangeError(
        `The clock says ${dateOf(at).toJSON()}, and the book's last act was at ${dateOf(last).toJSON()}. That jump is longer than clockJumpMsMax, so nothing was done. Correct the clock. If it is right, open the book once with a larger clockJumpMsMax.`,
      );
  }

  /** Adds a sentence to the message of an error about a time, if the book is ahead of the clock. */
  explain<Fault extends Error>(error: Fault): Fault {
    const [clock, book] = [this.#read(), this.#book.at];
    if (book - clock >= AHEAD_MS_MIN)
      error.message += `${error.message.endsWith(".") ? "" : "."} The book's time is ${dateOf(book).toJSON()}, but the clock says ${dateOf(clock).toJSON()}. The clock was ahead during an earlier act, and a book's time never goes back. Load a backup from before that act, and set clockJumpMsMax.`;
    return error;
  }

  #read(): number {
    return readClock(this.#options.clock);
  }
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
