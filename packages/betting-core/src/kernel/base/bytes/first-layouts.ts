// The layouts of the commands of version 1. Their readers test ranges, which later commands leave to the book.

import { AMOUNT_MAX, type BetId, type GameId, type MinorUnits } from "../units.ts";
import type { ByteReader } from "./byte-reader.ts";
import { type Layout, needsOf, optional, whole } from "./layout.ts";

/** This byte stands before the fields that version 2 added. No optional part of version 1 begins with it. */
const SECOND_PART = 0xff;

export const someAmount: Layout<MinorUnits> = whole(1, AMOUNT_MAX);
export const someGame: Layout<GameId> = whole(1);
export const someBet: Layout<BetId> = whole(1);

/** `false` and no value are the same byte, which is read as no value. */
export const force: Layout<boolean | undefined> = {
  write: (to, value) => void to.byte(value === true ? 1 : 0),
  read: (from) => (from.choice(2) === 1 ? true : undefined),
};

/** Whether the bytes of version 1 end here. */
export function endsFirstPart(from: ByteReader): boolean {
  return from.done || from.peek() === SECOND_PART;
}

/**
 * The body of a command of version 1 that later versions have given more fields. Only a command that uses them has
 * the second part. Fields that are `added` belong there too.
 *
 * @param usesSecond whether the command uses a field of version 2
 */
export function twoParts<Value extends First & Second, First, Second>(
  first: Layout<First>,
  second: Layout<Second>,
  usesSecond: (value: Value) => boolean,
): Layout<Value> {
  const needs = (value: Value): number =>
    Math.max(usesSecond(value) ? 2 : 1, needsOf(first, value), needsOf(second, value));
  return {
    shape: { is: "parts", parts: [first, second] },
    needs,
    write(to, value) {
      first.write(to, value);
      if (needs(value) > 1) second.write(to.byte(SECOND_PART), value);
    },
    read(from) {
      // The first part has every field that the value requires, which the compiler cannot know.
      const value = first.read(from) as First & Value;
      if (from.peek() !== SECOND_PART) return value;
      from.byte();
      return { ...value, ...second.read(from) };
    },
  };
}

/** The only field of a second part. The format of version 2 always has it, and later formats say whether it is there. */
export function secondField<Value>(layout: Layout<Value>): Layout<Value | undefined> {
  const later = optional(layout);
  return {
    shape: { is: "optional", of: layout },
    write: (to, value) => (to.format < 3 ? layout.write(to, value as Value) : later.write(to, value)),
    read: (from) => (from.format < 3 ? layout : later).read(from),
    needs: (value) => needsOf(later, value),
  };
}
