// The guards that protect a book from its own staff.

import { expect, test } from "vitest";
import { GUARDED_ACTIONS } from "../../src/features/guards/guards.ts";
import { needsTwo, weakerGuards } from "../../src/internal/index.ts";
import { command, deskWith, type Fields, reason } from "../contract/desk.ts";
import { entryAfter } from "../freezes/played-log.ts";

const STRICT = { secondPerson: ["void"], staffPasskeys: true, saleGainMax: 100 };
const LAX = { secondPerson: [], staffPasskeys: false, saleGainMax: null };

function guardsAfter(...changes: Partial<Fields<"setGuards">>[]) {
  const desk = deskWith();
  for (const change of changes) desk.accept("setGuards", { mayWeaken: false, reason, ...change });
  return desk.book.guards();
}

test.each([
  [["void"], ["void"]],
  [["payments"], ["payments"]],
  [["bankroll"], ["bankroll", "payments"]],
])("with a second person for %j, two admins are needed for %j", (secondPerson, actions) => {
  const guards = guardsAfter({ secondPerson });
  expect(GUARDED_ACTIONS.filter((action) => needsTwo(guards, action))).toEqual(actions);
});

test("adding payments to bankroll changes nothing", () => {
  const bankroll = { secondPerson: ["bankroll"] };
  expect(guardsAfter(bankroll, { secondPerson: ["payments"] })).toEqual({ ...LAX, ...bankroll, revision: 1 });
});

test("only a command that says so weakens a guard", () => {
  expect(guardsAfter(STRICT, LAX)).toEqual({ ...STRICT, revision: 1 });
  expect(guardsAfter(STRICT, { ...LAX, mayWeaken: true })).toEqual({ ...LAX, revision: 2 });
});

test("only the guards that are weaker than wanted are named", () => {
  expect(weakerGuards(guardsAfter(STRICT), { staffPasskeys: false, saleGainMax: 99 })).toEqual([
    "saleGainMax",
  ]);
});

test("a bound on gains below 0 is refused", () => {
  const { book, now } = deskWith();
  const sent = command("setGuards", { saleGainMax: -1, mayWeaken: true, reason });
  expect(book.apply(sent, entryAfter(book, now)).outcome).toMatchObject({
    rejection: { path: "saleGainMax" },
  });
});
