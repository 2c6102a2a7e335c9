// @module-tag long
// Starts that void more than one entry can take.

import { expect, test } from "vitest";
import { type Desk, deskWith } from "../contract/desk.ts";
import { START } from "../fixtures.ts";
import { fundedDesk, payAll } from "../multiples/multiples-desk.ts";
import { double, gradesOf } from "../positions/positions-desk.ts";

const ASKED = { fixtureId: 1, startsAt: START };
/** A sale counts as four bets, and an entry takes 1000. */
const SOLD = 251;

function withSoldDoubles(version: number): Desk {
  const desk = fundedDesk(2, deskWith(undefined, { version }));
  for (let count = 0; count < SOLD; count++)
    desk.accept("cashOutMultiple", {
      actor: "alice",
      multipleId: double(desk, 100),
      price: 1,
      accept: "any",
    });
  return desk;
}

test("ticks void the sold multiples that are too many for the entry", () => {
  const desk = withSoldDoubles(5);
  expect(desk.accept("recordStart", ASKED)).toMatchObject({ voided: SOLD, isDone: true });
  payAll(desk);
  expect(gradesOf(desk, SOLD)[0]).toBe("void");
});

test("version 4 voids only the singles, and then refuses the rest", () => {
  const desk = withSoldDoubles(4);
  desk.place(1, 1, 100);
  expect(desk.accept("recordStart", ASKED)).toMatchObject({ voided: 1, isDone: false });
  expect(desk.refusal("recordStart", ASKED)).toEqual({
    code: "invalid_request",
    path: "startsAt",
    message: expect.stringContaining("void shorter spans"),
  });
});
