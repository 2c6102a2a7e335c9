import { expect, it } from "vitest";
import { takeViolations } from "@quorumbook/test-support";
import { type Evidence, faultsIn, RETURNED } from "../burn/payments/judge.ts";
import type { Line } from "../burn/payments/provider.ts";

const deposit: Line = {
  kind: "deposit",
  reference: "in",
  lastingId: "a-1",
  userId: "7",
  amount: 900,
  orderedBy: "present",
  state: "sent",
};
const payout: Line = { ...deposit, kind: "payout", reference: "out", lastingId: "a-2", amount: 200 };
const again: Line = { ...payout, reference: "again", lastingId: "b-2" };
const booked = (...lines: Line[]) => lines.map((line) => ({ ...line, state: "confirmed" }));
const sound: Evidence = {
  ledger: [deposit, payout],
  payments: booked(deposit, payout),
  balances: new Map([["7", 700]]),
  asked: new Set([200]),
};

it.each<[Partial<Evidence>, string[]]>([
  [{}, []],
  [
    {
      ledger: [deposit, payout, again],
      payments: booked(deposit, payout, again),
      balances: new Map([["7", 500]]),
    },
    ["the withdrawal of 200 was sent 2 times"],
  ],
  [{ ledger: [deposit, { ...payout, orderedBy: RETURNED }] }, ["the old site has paid 200"]],
  [{ asked: new Set() }, ["nobody asked for the payout of 200"]],
  [
    { payments: booked(deposit, deposit) },
    ["the book lacks out of 200 for customer 7", "the provider lacks in of 900 for customer 7"],
  ],
  [{ balances: new Map([["7", 701]]) }, ["customer 7 has 701, and the provider's ledger gives 700"]],
])("the judge of the fires finds fault %#", (change, faults) => {
  expect(faultsIn({ ...sound, ...change })).toEqual(faults);
  expect(takeViolations().map(({ kind }) => kind)).toEqual(faults.map(() => "lost or doubled write"));
});
