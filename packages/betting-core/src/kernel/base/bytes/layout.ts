// Layouts of bytes, each described once for both writing and reading.
//
// Released bytes never change. A later version of the book may still give a released layout more: a field by `added`, a
// word by its version in `oneOf`. Only a command that uses them is written in that version's format, and only a
// book of that version takes it.

import type { GameId, MinorUnits, UnixMillis, UserId } from "../units.ts";
import type { ByteReader } from "./byte-reader.ts";
import type { ByteWriter } from "./byte-writer.ts";

export interface Layout<Value> {
  write(to: ByteWriter, value: Value): void;
  read(from: ByteReader): Value;
  /** The first version of the book that knows all parts of this value. Without it, every version does. */
  needs?(value: Value): number;
  /** What a value looks like, so that a caller's mistake can be named. A layout without it takes any value. */
  readonly shape?: Shape;
}

export type Shape =
  | { readonly is: "whole" | "signed" | "text" | "flag" }
  | { readonly is: "word"; readonly words: readonly string[] }
  | { readonly is: "optional" | "list"; readonly of: Shaped }
  | { readonly is: "fields"; readonly fields: readonly (readonly [string, Shaped])[] }
  | { readonly is: "parts"; readonly parts: readonly Shaped[] };

export type Shaped = Pick<Layout<unknown>, "shape">;

/** Longest texts in UTF-16 units: 200 characters may be 400 units. */
export const LABEL_MAX = 400;
export const REASON_MAX = 2000;
export const WORD_MAX = 200;
export const KEY_MAX = 64;
/** This is longer than any list that the book takes, so that the book and not the reader gives the refusal. */
const LIST_MAX = 0xffff;

/** A whole number. The reader refuses one outside the range. */
export function whole<Value extends number>(min = 0, max: number = Number.MAX_SAFE_INTEGER): Layout<Value> {
  return {
    shape: { is: "whole" },
    write: (to, value) => void to.integer(value),
    read: (from) => from.integer(max, min) as Value,
  };
}

/** A whole number or none, in the form of version 1: it is written one higher, and 0 stands for none. */
export function wholeOrNone<Value extends number>(max?: number): Layout<Value | undefined> {
  return {
    shape: { is: "optional", of: { shape: { is: "whole" } } },
    write: (to, value) => void to.optional(value),
    read: (from) => from.optional(max) as Value | undefined,
  };
}

export const signed: Layout<number> = {
  shape: { is: "signed" },
  write: (to, value) => void to.byte(value < 0 ? 1 : 0).integer(Math.abs(value)),
  read: (from) => (from.choice(2) === 1 ? 0 - from.integer(Number.MAX_SAFE_INTEGER, 1) : from.integer()),
};

export function text<Value extends string>(lengthMax: number, lengthMin = 0): Layout<Value> {
  return {
    shape: { is: "text" },
    write: (to, value) => void to.text(value),
    read: (from) => from.text(lengthMax, lengthMin) as Value,
  };
}

/**
 * One byte: the place of the word in a list that only ever grows.
 *
 * @param since for each word, the first version of the book that knows it. An older node could not read its byte.
 */
export function oneOf<const Word extends string>(
  words: readonly Word[],
  since: Readonly<Record<NoInfer<Word>, number>>,
): Layout<Word> {
  return {
    shape: { is: "word", words },
    write: (to, value) => void to.byte(words.indexOf(value)),
    read: (from) => words[from.choice(words.length)] as Word,
    needs: (value) => since[value] ?? 1,
  };
}

export function optional<Value>(layout: Layout<Value>): Layout<Value | undefined> {
  return {
    shape: { is: "optional", of: layout },
    write: (to, value) => (value === undefined ? void to.byte(0) : layout.write(to.byte(1), value)),
    read: (from) => (from.choice(2) === 0 ? undefined : layout.read(from)),
    ...(layout.needs && { needs: (value) => (value === undefined ? 1 : needsOf(layout, value)) }),
  };
}

/** An optional field that a later version has added to a released layout. Older formats have no byte for it. */
export function added<Value>(since: number, layout: Layout<Value>): Layout<Value | undefined> {
  const field = optional(layout);
  return {
    shape: { is: "optional", of: layout },
    write: (to, value) => (to.format < since ? undefined : field.write(to, value)),
    read: (from) => (from.format < since ? undefined : field.read(from)),
    needs: (value) => (value === undefined ? 1 : Math.max(since, needsOf(layout, value))),
  };
}

export function listOf<Item>(layout: Layout<Item>, lengthMax: number = LIST_MAX): Layout<readonly Item[]> {
  return {
    shape: { is: "list", of: layout },
    write(to, items) {
      to.integer(items.length);
      for (const item of items) layout.write(to, item);
    },
    read: (from) => Array.from({ length: from.integer(lengthMax) }, () => layout.read(from)),
    ...(layout.needs && {
      needs: (items) => items.reduce((most, item) => Math.max(most, needsOf(layout, item)), 1),
    }),
  };
}

type Fields<Value> = { readonly [Name in keyof Required<Value>]: Layout<Value[Name]> };

/** Fields in the order given. The compiler asks for each field of the type. */
export function fieldsOf<Value>(layouts: NoInfer<Fields<Value>>): Layout<Value> {
  const names = Object.keys(layouts) as (keyof Value)[];
  const parts = names.map((name) => layouts[name]);
  const growing = names.filter((name) => layouts[name].needs !== undefined);
  return {
    shape: { is: "fields", fields: Object.entries<Shaped>(layouts) },
    write(to, value) {
      for (let at = 0; at < names.length; at++) parts[at]!.write(to, value[names[at]!]);
    },
    read(from) {
      const value: Partial<Value> = {};
      for (const name of names) {
        const field = layouts[name].read(from);
        if (field !== undefined) value[name] = field;
      }
      return value as Value;
    },
    ...(growing.length > 0 && {
      needs: (value) =>
        growing.reduce((most, name) => Math.max(most, needsOf(layouts[name], value[name])), 1),
    }),
  };
}

/** The first version of the book that knows all parts of the value. */
export function needsOf<Value>(layout: Layout<Value>, value: Value): number {
  return layout.needs?.(value) ?? 1;
}

export const flag: Layout<boolean> = {
  shape: { is: "flag" },
  write: (to, value) => void to.byte([false, true].indexOf(value)),
  read: (from) => from.choice(2) === 1,
};
export const reason: Layout<string> = text(REASON_MAX);
export const number: Layout<number> = whole();
export const money: Layout<MinorUnits> = whole();
export const time: Layout<UnixMillis> = whole();
export const gameId: Layout<GameId> = whole();
export const userId: Layout<UserId> = text(WORD_MAX);

export const label: Layout<string> = text(LABEL_MAX);
export const word: Layout<string> = text(WORD_MAX);
/** Every corrected bet shows this text, so it is shorter than a reason for the audit log. */
export const publicReason: Layout<string | undefined> = added(3, label);
