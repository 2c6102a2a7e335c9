// The two ways to a book with plain values: a new one, or one that was saved.

import type { OpenBook } from "../all-features/rules.ts";
import { isRecord, wrong } from "../kernel/base/arguments.ts";
import { CodecError } from "../kernel/base/errors.ts";
import { present } from "../kernel/base/present.ts";
import { BANKROLL_MAX } from "../kernel/base/money.ts";
import { AMOUNT_MAX, type MinorUnits, SYSTEM, trusted } from "../kernel/base/units.ts";
import { BOOK_VERSION } from "../kernel/base/versions.ts";
import { createBook, restoreBook } from "../create-book.ts";
import { Bookmaker } from "./bookmaker.ts";
import type { BookmakerOptions, LoadOptions } from "./plain-values.ts";
import * as read from "./readers.ts";
import { wallClock } from "./times.ts";
import { execute } from "./transaction.ts";
import { forgetWeek, type UpgradeWeek } from "./upgrade-week.ts";

const BANKROLL_CENTS = 100_000_000;

/**
 * Opens a book of the newest version, in memory.
 *
 * @throws TypeError or RangeError that names the option
 * @example
 * const book = openBookmaker();
 * const match = book.offerMatch({ home: "Arsenal", away: "Chelsea", odds: { home: 2.1, draw: 3.4, away: 3.6 } });
 * book.deposit({ customer: "ann", amountCents: 5000 });
 * book.bet({ customer: "ann", match, pick: "home", stakeCents: 1000 });
 * book.settle({ match, score: [2, 1] });
 * console.log(book.account("ann").balanceCents); // 6100
 */
export function openBookmaker(options: BookmakerOptions = {}): Bookmaker {
  if (isRecord(options) && "file" in options)
    throw new TypeError(
      'This openBookmaker keeps its book in memory. For a file, import the one of "betting-core/file".',
    );
  const given = read.argumentOf("openBookmaker", options, optionReaders());
  const bookmaker = new Bookmaker(createBook(undefined, present("secret", given.secret)), given);
  bookmaker.apply(openingCommand(given));
  return bookmaker;
}

export function openingCommand(given: {
  readonly version: number | undefined;
  readonly bankrollCents: MinorUnits;
  readonly welcomeCents: MinorUnits;
  readonly marketRiskCents: MinorUnits | undefined;
  readonly playMoney: boolean;
  readonly allowanceCents: MinorUnits | undefined;
}): OpenBook {
  const { playMoney, allowanceCents } = given;
  if (allowanceCents !== undefined && !playMoney)
    throw new RangeError(
      "allowanceCents needs playMoney: true, or customers could withdraw their allowance.",
    );
  return {
    type: "openBook",
    actor: SYSTEM,
    version: given.version ?? BOOK_VERSION,
    openingBankroll: given.bankrollCents,
    welcomeBalance: given.welcomeCents,
    fund: trusted<MinorUnits>(Math.min(Math.floor(given.bankrollCents / 10), AMOUNT_MAX)),
    refuseUnsafePricing: false,
    rules: {
      pricing: present("marginMax", given.marketRiskCents),
      ...(playMoney && { payments: "none" }),
      ...(allowanceCents !== undefined && { allowance: { amount: allowanceCents, everyDays: 1 } }),
    },
  };
}

/**
 * Opens the book that `save` wrote. It keeps its version until `upgrade`.
 *
 * @throws CodecError if the bytes are damaged, or from a later release
 * @example
 * const book = openBookmaker();
 * book.deposit({ customer: "ann", amountCents: 5000 });
 * const copy = await loadBookmaker(await book.save());
 * console.log(copy.account("ann").balanceCents); // 5000
 */
export async function loadBookmaker(bytes: Uint8Array, options: LoadOptions = {}): Promise<Bookmaker> {
  if (!(bytes instanceof Uint8Array)) {
    const wanted = "the bytes that save gave, such as await readFile(file) without an encoding";
    // A text may be a whole book that was read as text.
    throw typeof bytes === "string"
      ? new TypeError(`The argument of loadBookmaker must be ${wanted}, not a string.`)
      : wrong("The argument of loadBookmaker", wanted, bytes);
  }
  const given = read.argumentOf("loadBookmaker", options, {
    clock,
    clockJumpMsMax: read.optional(read.count),
    secret,
  });
  try {
    return new Bookmaker(await restoreBook([bytes], present("secret", given.secret)), given);
  } catch (error) {
    if (error instanceof CodecError)
      error.message = `loadBookmaker cannot read these ${bytes.length} bytes: ${error.message}. Give it all bytes of await save(), unchanged.`;
    throw error;
  }
}

export function optionReaders() {
  return {
    bankrollCents: (value: unknown = BANKROLL_CENTS, name: string) =>
      read.cents(value, name, 1, BANKROLL_MAX),
    welcomeCents: (value: unknown = 0, name: string) => read.cents(value, name, 0),
    playMoney: read.flag,
    allowanceCents: read.optional(read.cents),
    marketRiskCents: read.optional(read.cents),
    version: read.optional(read.version),
    clock,
    clockJumpMsMax: read.optional(read.count),
    secret,
  };
}

export function readBackup(value: unknown, name: string): Uint8Array | undefined {
  if (value === undefined || value instanceof Uint8Array) return value;
  throw wrong(name, "the bytes that save gave", value);
}

/** The book with which a new file or storage begins. */
export async function firstBook({
  from,
  ...options
}: BookmakerOptions & { readonly from?: Uint8Array }): Promise<Bookmaker> {
  if (from === undefined) return openBookmaker(options);
  const restored = await loadBookmaker(from);
  const ofWeek = forgetWeek(restored.core);
  if (ofWeek !== undefined) execute(restored.core, ofWeek, restored.core.at);
  return restored;
}

/** Makes the upgrade that is due when a book opens. A clock that the book doubts leaves it to a later write. */
export function upgradeIfDue(bookmaker: Bookmaker, week: UpgradeWeek): void {
  const version = week.dueVersion(bookmaker.core);
  try {
    if (version !== undefined) bookmaker.upgrade(version);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
}

function clock(value: unknown, name: string): () => unknown {
  if (value === undefined) return wallClock;
  if (typeof value !== "function")
    throw wrong(name, "a function that gives milliseconds, such as Date.now", value);
  return value as () => unknown;
}

function secret(value: unknown, name: string): Uint32Array | undefined {
  if (value === undefined || (value instanceof Uint32Array && value.length === 4)) return value;
  throw new TypeError(`${name} must be four random words: crypto.getRandomValues(new Uint32Array(4)).`);
}
