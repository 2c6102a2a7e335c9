// Applying a list equals applying its commands one by one, for both encodings of bets and both versions of the book.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  type Applied,
  checkBook,
  type Command,
  decodeLogged,
  encodeCommand,
  type Entry,
} from "../../src/index.ts";
import { NEWEST_VERSION, version1Book, whole } from "../fixtures.ts";
import { newBook, restored, run, script } from "../scripts.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";

interface Step {
  readonly command: Command;
  readonly entry: Entry;
}

test("lists of any length have the outcomes, events and digests of their commands one by one", {
  timeout: PATIENCE_MS,
}, async () => {
  await fc.assert(
    fc.property(
      script,
      fc.nat({ max: 60 }),
      fc.array(fc.integer({ min: 1, max: 70 }), { minLength: 1, maxLength: 9 }),
      async (life, raisedAt, lengths) => {
        const [alone, listed] = [newBook(version1Book), newBook(version1Book)];
        for (const [number, steps] of cut(run(life, {}, newBook(version1Book)), lengths).entries()) {
          const [first] = steps as [Step];
          const version = first.entry.index < raisedAt ? 1 : NEWEST_VERSION;
          const expected = steps.map(({ command, entry }) => alone.apply(command, { ...entry, version }));
          const told: Applied[] = [];
          const commands = steps.map(({ command }) =>
            decodeLogged(
              encodeCommand(
                command.type === "placeBet" && number % 3 > 0 ? listed.numbered(command) : command,
              ),
            ),
          );
          const list = listed.applyAll(commands, { ...first.entry, version }, (applied, place) => {
            expect(place).toBe(told.length);
            told.push(whole(applied));
          });
          expect(told).toEqual(expected);
          // Read the results only after the book has applied later commands.
          expect(list.map((applied) => whole(applied).outcome)).toEqual(
            expected.map(({ outcome }) => outcome),
          );
          expect(listed.digestParts()).toEqual(alone.digestParts());
        }
        checkBook(listed);
        expect((await restored(listed.snapshot().encode())).digest()).toBe(alone.digest());
      },
    ),
    { numRuns: budget(60, 10_000) },
  );
});

/** Splits consecutive steps with the same time into lists. */
function cut(steps: readonly Step[], lengths: readonly number[]): Step[][] {
  const lists: Step[][] = [];
  for (const step of steps) {
    const list = lists.at(-1);
    const length = lengths[(lists.length - 1) % lengths.length] ?? 1;
    if (list !== undefined && list.length < length && list[0]?.entry.at === step.entry.at) list.push(step);
    else lists.push([step]);
  }
  return lists;
}
