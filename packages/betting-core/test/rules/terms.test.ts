// @module-tag feature
// What staff decide about one customer: their terms, and the write-off of their debt.

import { expect, test } from "vitest";
import { AMOUNT_MAX } from "../../src/kernel/base/units.ts";
import { type Desk, deskWith, type Fields, GIFT, match, reason, RESULT } from "../contract/desk.ts";
import { paced } from "../fixtures.ts";
import { alice, bob, refused, told } from "./edges.ts";

type Terms = Partial<Fields<"setTerms">>;

const forAlice = (terms: Terms) => ({ userId: "alice", reason, ...terms });

/** A customer without a share of their own has half of each cap. */
function deskWithTerms(terms: Terms): Desk {
  const desk = deskWith();
  desk.accept("setRules", { shareBp: 5_000, reason });
  desk.accept("openAccount", alice);
  desk.accept("setTerms", forAlice(terms));
  return desk;
}

test.each<[Terms, string]>([
  [{ userId: "nobody" }, "userId"],
  [{ stakeMax: AMOUNT_MAX + 1 }, "stakeMax"],
  [{ shareBp: 10_001 }, "shareBp"],
])("terms with %j are refused", (terms, path) => {
  expect(refused(deskWithTerms({}), "setTerms", forAlice(terms))).toMatchObject({ path });
});

test.each<[Terms, Terms, string]>([
  [{ stakeMax: 100 }, { stakeMax: 99 }, "accepted"],
  [{ stakeMax: 100 }, { stakeMax: 101 }, "invalid_request"],
  [{ stakeMax: 100 }, {}, "invalid_request"],
  [{ stakeMax: 100 }, { verified: false }, "accepted"],
  [{ stakeMax: 100 }, { verified: false, shareBp: 1 }, "invalid_request"],
  [{}, { shareBp: 5_000 }, "accepted"],
  [{}, { shareBp: 5_001 }, "invalid_request"],
  [{ shareBp: 5_000 }, {}, "accepted"],
  [{ shareBp: 4_999 }, {}, "invalid_request"],
])("a change from %j to %j that may only be stricter is answered with %s", (before, after, answer) => {
  const desk = deskWithTerms(before);
  expect(desk.answer("setTerms", forAlice({ ...after, onlyStricter: true }))).toBe(answer);
  expect(desk.accept("setTerms", forAlice(after)).changed).toBe(answer !== "accepted");
});

test.each<[Terms, string]>([
  [{}, "invalid_request"],
  [{ shareBp: 5_000, stakeMax: 1 }, "accepted"],
])("under the rule risk, no share is the whole share, so %j is answered with %s", (after, answer) => {
  const desk = deskWithTerms({ shareBp: 5_000 });
  desk.accept("setRules", { risk: {}, reason });
  expect(desk.answer("setTerms", forAlice({ ...after, onlyStricter: true }))).toBe(answer);
});

test("verifying a customer keeps their other terms, and the audit has both states", () => {
  const desk = deskWithTerms({ stakeMax: 100 });
  expect(desk.accept("setTerms", forAlice({ verified: true })).terms).toEqual({
    stakeMax: 100,
    verified: true,
  });
  const [row] = desk.book.audit().items;
  expect([row?.before, row?.after]).toEqual([{ stakeMax: 100 }, { stakeMax: 100, verified: "true" }]);
});

test("only under the rule risk do the strictest terms of a person hold for all their accounts", () => {
  const desk = deskWithTerms({ stakeMax: 200 });
  desk.accept("putFixture", match([RESULT]));
  desk.accept("setRules", { linkAccounts: true, reason });
  desk.accept("openAccount", bob);
  desk.accept("setTerms", { userId: "bob", stakeMax: 100, reason });
  desk.accept("linkAccounts", { userId: "alice", otherId: "bob", by: "staff", reason });
  const takes = (stake: number) => desk.answer("placeBet", desk.slip(1, 1, stake)) === "accepted";
  desk.accept("setRules", { risk: {}, reason });
  expect([takes(101), takes(100)]).toEqual([false, true]);
  desk.accept("setRules", { risk: null, reason });
  expect([takes(201), takes(200)]).toEqual([false, true]);
});

test("a write-off needs an account, and tells the customer and the house only if there is a debt", () => {
  const desk = deskWithTerms({});
  desk.accept("setRules", { payments: "cashier", reason });
  desk.accept("enterPayment", { userId: "alice", kind: "chargeback", amount: GIFT + 1, reference: "back" });
  expect(refused(desk, "writeOff", { userId: "nobody", reason })).toMatchObject({ path: "userId" });
  const writeOff = () => told(desk, "writeOff", { userId: "alice", reason });
  expect([writeOff(), writeOff()]).toEqual([["balance adjustment", "bookChanged"], []]);
});

test("a write-off counts a win that is still being paid, and its repeat changes nothing", () => {
  const desk = deskWith(match([RESULT]));
  paced(desk.book, 1);
  for (const actor of ["bob", "bob", "alice", "bob", "bob"]) desk.place(1, 1, 100, actor);
  desk.accept("setRules", { payments: "cashier", reason });
  desk.accept("enterPayment", { userId: "alice", kind: "chargeback", amount: GIFT + 500, reference: "back" });
  desk.record({ state: "final", score: [1, 0] });
  const writeOff = () => desk.accept("writeOff", { userId: "alice", reason });
  expect([writeOff(), writeOff()]).toMatchObject([
    { written: 400, balance: 0, changed: true },
    { written: 0, changed: false },
  ]);
});
