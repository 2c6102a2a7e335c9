// @module-tag feature
import { expect, test } from "vitest";
import { checkBook } from "../../src/index.ts";
import { type Desk, deskWith, market, race } from "../contract/desk.ts";
import { START } from "../fixtures.ts";
import { finish, fundedDesk, legOf, payAll, place } from "../multiples/multiples-desk.ts";
import { builder, double, HOMES, raise, restored, standing } from "../positions/positions-desk.ts";

const PLACED = START + 100;
const RACE = 4;

/** Multiples 1 to 5: a system, a builder, an each-way bet, a double, and a double that is sold a moment later. */
function withMultiples(version: number): Desk {
  const desk = fundedDesk(3, deskWith(undefined, { version }));
  desk.accept(
    "putFixture",
    race(4, [market("outright", [2, 4, 6, 8]), market("outright", [1.2, 2, 2.5, 3], 2)]),
  );
  desk.now = PLACED;
  place(desk, 100, [...HOMES, [7, 1]], { folds: [2, 3] });
  builder(desk);
  const legs = [{ ...legOf(desk, [10, 2]), place: { gameId: 11, odds: legOf(desk, [11, 2]).odds } }];
  place(desk, 100, [], { legs });
  double(desk);
  double(desk);
  desk.now++;
  desk.accept("cashOutMultiple", { actor: "alice", multipleId: 5, price: 1, accept: "any" });
  if (version < 4) raise(desk);
  desk.now += 100;
  return desk;
}

function results(desk: Desk): void {
  finish(desk, 1, 0, 3);
  for (const fixture of [2, 3]) finish(desk, fixture, 1, 0);
  desk.record({ state: "final", order: [[1], [2], [3], [4]] }, { fixtureId: RACE });
  payAll(desk);
}

const startAt = (startsAt: number) => (desk: Desk) => {
  for (const fixtureId of [1, RACE]) desk.accept("recordStart", { fixtureId, startsAt });
  payAll(desk);
};
const standings = (desk: Desk) => [1, 2, 3, 4].map((id) => standing(desk, id));

test.each([3, 4].flatMap((version) => [0, 1, 2].map((step) => [version, step] as const)))(
  "a corrected start leaves no trace in multiples of version %i, with the results as step %i",
  async (version, step) => {
    const [desk, direct] = [withMultiples(version), withMultiples(version)];
    for (const each of [startAt(PLACED), startAt(PLACED + 2)].toSpliced(step, 0, results)) {
      each(desk);
      await restored(desk);
    }
    results(direct);
    expect(standings(desk)).toEqual(standings(direct));
    expect(standings(desk)).toEqual(["won 400", "lost 0", "won 200", "lost 0"]);
    // Version 4 undoes a sale for good, so the double has lost. The book of version 3 was raised to the newest one.
    expect(standing(desk, 5)).toBe(version === 4 ? "lost 0" : standing(direct, 5));
    checkBook(desk.book);
  },
);
