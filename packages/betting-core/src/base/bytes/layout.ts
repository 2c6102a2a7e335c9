// Layouts of bytes, each described once for both writing and reading.

import type { GameId, MinorUnits, UnixMillis, UserId } from "../units.ts";
import type { ByteReader } from "./byte-reader.ts";
import type { ByteWriter } from "./byte-writer.ts";

export interface Layout<Value> {
  write(to: ByteWriter, value: Value): void;
  read(from: ByteReader): Value;
}

/** Longest texts in UTF-16 units: 200 characters may be 400 units. */
export const LABEL_MAX = 400;
export const REASON_MAX = 2000;
export const WORD_MAX = 200;
export const KEY_MAX = 64;
/** Longer than any list that the book takes: the book gives the refusal. */
const LIST_MAX = 0xffff;

/** 0 … 2^53 − 1. */
export function whole<Value extends number>(): Layout<Value> {
  return { write: (to, value) => void to.integer(value), read: (from) => from.integer() as Value };
}

export const signed: Layout<number> = {
  write: (to, value) => void to.byte(value < 0 ? 1 : 0).integer(Math.abs(value)),
  read: (from) => (from.choice(2) === 1 ? 0 - from.integer() : from.integer()),
};

export function text<Value extends string>(lengthMax: number): Layout<Value> {
  return { write: (to, value) => void to.text(value), read: (from) => from.text(lengthMax) as Value };
}

/** One byte: the place of the value in a list that only ever grows. */
export function oneOf<const Value>(values: readonly Value[]): Layout<Value> {
  return {
    write: (to, value) => void to.byte(values.indexOf(value)),
    read: (from) => values[from.choice(values.length)] as Value,
  };
}

export function optional<Value>(layout: Layout<Value>): Layout<Value | undefined> {
  return {
    write: (to, value) => (value === undefined ? void to.byte(0) : layout.write(to.byte(1), value)),
    read: (from) => (from.choice(2) === 0 ? undefined : layout.read(from)),
  };
}

export function listOf<Item>(layout: Layout<Item>): Layout<readonly Item[]> {
  return {
    write(to, items) {
      to.integer(items.length);
      for (const item of items) layout.write(to, item);
    },
    read: (from) => Array.from({ length: from.integer(LIST_MAX) }, () => layout.read(from)),
  };
}

type Fields<Value> = { readonly [Name in keyof Required<Value>]: Layout<Value[Name]> };

/** Fields in the order given. The compiler asks for each field of the type. */
export function fieldsOf<Value>(layouts: NoInfer<Fields<Value>>): Layout<Value> {
  const names = Object.keys(layouts) as (keyof Value)[];
  return {
    write(to, value) {
      for (const name of names) layouts[name].write(to, value[name]);
    },
    read(from) {
      const value: Partial<Value> = {};
      for (const name of names) {
        const field = layouts[name].read(from);
        if (field !== undefined) value[name] = field;
      }
      return value as Value;
    },
  };
}

export const flag: Layout<boolean> = oneOf([false, true]);
export const reason: Layout<string> = text(REASON_MAX);
export const number: Layout<number> = whole();
export const money: Layout<MinorUnits> = whole();
export const time: Layout<UnixMillis> = whole();
export const gameId: Layout<GameId> = whole();
export const userId: Layout<UserId> = text(WORD_MAX);
