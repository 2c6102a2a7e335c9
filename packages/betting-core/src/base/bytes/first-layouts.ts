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
export function twoParts<Value, First = Value, Second = Value>(
  first: Layout<First>,
  second: Layout<Second>,
  usesSecond: (value: Value) => boolean,
): Layout<Value> {
  const needs = (value: Value): number =>
    Math.max(
      usesSecond(value) ? 2 : 1,
      needsOf(first, value as unknown as First),
      needsOf(second, value as unknown as Second),
    );
  return {
    needs,
    write(to, value) {
      first.write(to, value as unknown as First);
      if (needs(value) > 1) second.write(to.byte(SECOND_PART), value as unknown as Second);
    },
    read(from) {
      const value = first.read(from);
      if (from.peek() !== SECOND_PART) return value as unknown as Value;
      from.byte();
      return { ...value, ...second.read(from) } as Value;
    },
  };
}

/** The only field of a second part. The format of version 2 always has it, and later formats say whether it is there. */
export function secondField<Value>(layout: Layout<Value>): Layout<Value | undefined> {
  const later = optional(layout);
  return {
    write: (to, value) => (to.format < 3 ? layout.write(to, value as Value) : later.write(to, value)),
    read: (from) => (from.format < 3 ? layout : later).read(from),
    needs: (value) => needsOf(later, value),
  };
}
