// Reads the arguments of `Bookmaker`. Each reader returns its value in the book's units, or names the mistake.

import { didYouMean, isRecord, mustBe, shown, wrong } from "../kernel/base/arguments.ts";
import { KEY_MAX } from "../kernel/base/bytes/layout.ts";
import type { Score } from "../kernel/base/refusal-details.ts";
import {
  AMOUNT_MAX,
  type MinorUnits,
  type Odds,
  ODDS_MAX,
  ODDS_SCALE,
  SYSTEM,
  trusted,
  type UserId,
} from "../kernel/base/units.ts";
import { BOOK_VERSION, SINCE } from "../kernel/base/versions.ts";
import { QUARTERS } from "../markets/market-kind.ts";

export type Reader<Value> = (value: unknown, name: string) => Value;

/** Odds have two decimals. */
const TICK = 100;
/** Whoever names no odds takes all from these on. */
export const LOWEST_ODDS: Odds = /* @__PURE__ */ trusted<Odds>(ODDS_SCALE + TICK);

const NAME_MAX = 100;
const CUSTOMER_MAX = 128;

type Readers<Fields> = { readonly [Name in keyof Fields]: Reader<Fields[Name]> };

/** Reads the one argument of a method. */
export function argumentOf<Fields>(method: string, value: unknown, readers: Readers<Fields>): Fields {
  if (!isRecord(value))
    throw wrong(`The argument of ${method}`, `one object, { ${Object.keys(readers).join(", ")} }`, value);
  return read(value, readers, method, `${method}: `);
}

export function object<Fields>(readers: Readers<Fields>): Reader<Fields> {
  return (value, name) => {
    if (!isRecord(value)) throw wrong(name, `an object, { ${Object.keys(readers).join(", ")} }`, value);
    return read(value, readers, name, `${name}.`);
  };
}

/** An unknown field is a mistake, because a misspelt limit would otherwise count for nothing. */
function read<Fields>(
  given: Readonly<Record<string, unknown>>,
  readers: Readers<Fields>,
  name: string,
  prefix: string,
): Fields {
  const names = Object.keys(readers);
  const unknown = Object.keys(given).find((field) => !names.includes(field));
  if (unknown !== undefined)
    throw new TypeError(
      `${name} has no field ${shown(unknown)}.${didYouMean(unknown, names)} It takes ${names.join(", ")}.`,
    );
  const fields: Record<string, unknown> = {};
  for (const field of names) fields[field] = readers[field as keyof Fields](given[field], prefix + field);
  return fields as Fields;
}

export function optional<Value>(reader: Reader<Value>): Reader<Value | undefined> {
  return (value, name) => (value === undefined ? undefined : reader(value, name));
}

export function list<Item>(reader: Reader<Item>, wanted: string): Reader<Item[]> {
  return (value, name) => {
    if (!Array.isArray(value)) throw wrong(name, wanted, value);
    return Array.from(value, (item, at) => reader(item, `${name}[${at}]`));
  };
}

export function oneOf<Word extends string>(words: readonly Word[]): Reader<Word> {
  return (value, name) => {
    if (words.includes(value as Word)) return value as Word;
    throw wrong(name, `one of ${words.map((word) => `"${word}"`).join(", ")}`, value);
  };
}

export function flag(value: unknown = false, name: string): boolean {
  if (typeof value !== "boolean") throw wrong(name, "true or false", value);
  return value;
}

export function text(value: unknown, name: string, lengthMax = NAME_MAX): string {
  if (typeof value === "string" && value.trim() !== "" && value.length <= lengthMax) return value;
  throw mistake(name, `a string of 1 to ${lengthMax} characters`, value, "string");
}

export function key(value: unknown, name: string): string | undefined {
  return value === undefined ? undefined : text(value, name, KEY_MAX);
}

export function customer(value: unknown, name: string): UserId {
  if (value === SYSTEM) throw new RangeError(`${name} cannot be "${SYSTEM}", which is the book's own name.`);
  return trusted<UserId>(text(value, name, CUSTOMER_MAX));
}

/** Takes an id, or the thing that has it. */
export function id(value: unknown, name: string): string {
  const own = isRecord(value) ? value["id"] : value;
  if (typeof own === "string") return own;
  throw wrong(name, "an id, which is a string, or the object that has this id", value);
}

export function cents(value: unknown, name: string, least = 1, most = AMOUNT_MAX): MinorUnits {
  if (isWhole(value, least, most)) return trusted<MinorUnits>(value);
  const range = Number.isInteger(value) ? ` from ${least} to ${most}` : "";
  throw mistake(name, `a whole number of cents${range} (1250 is 12.50)`, value, "number");
}

export function decimalOdds(value: unknown, name: string): Odds {
  const units = typeof value === "number" ? value * ODDS_SCALE : Number.NaN;
  const ticks = Math.round(units / TICK) * TICK;
  // Sums such as 1.1 + 0.1 are a little off.
  if (Math.abs(units - ticks) < 1e-6 && isWhole(ticks, LOWEST_ODDS, ODDS_MAX)) return trusted<Odds>(ticks);
  throw mistake(
    name,
    "decimal odds from 1.01 to 1000 with at most two decimals, such as 2.5",
    value,
    "number",
  );
}

/** Reads a line in goals, and returns it in quarters. */
export function line(value: unknown, name: string): number {
  if (typeof value === "number" && Number.isSafeInteger(value * QUARTERS)) return value * QUARTERS;
  throw mistake(name, "a number of goals in steps of 0.25, such as 2.5", value, "number");
}

export function count(value: unknown, name: string): number {
  if (isWhole(value, 1, Number.MAX_SAFE_INTEGER)) return value;
  throw mistake(name, "a whole number from 1 on", value, "number");
}

export function version(value: unknown, name: string): number {
  if (isWhole(value, SINCE.versionInFormat, BOOK_VERSION)) return value;
  throw mistake(
    name,
    `a version of the book from ${SINCE.versionInFormat} to ${BOOK_VERSION}`,
    value,
    "number",
  );
}

export function score(value: unknown, name: string): Score {
  if (Array.isArray(value) && value.length === 2) {
    const [home, away]: unknown[] = value;
    if (isWhole(home, 0, 999) && isWhole(away, 0, 999)) return [home, away];
  }
  throw wrong(name, "the goals of the home side and of the away side, such as [2, 1]", value);
}

function isWhole(value: unknown, least: number, most: number): value is number {
  return typeof value === "number" && Number.isInteger(value) && value >= least && value <= most;
}

export function mistake(name: string, wanted: string, value: unknown, type: string): Error {
  return new (typeof value === type ? RangeError : TypeError)(mustBe(name, wanted, value));
}
