// A book with every kind of row that grows: customers, payments, singles and multiples, under the rule `risk`.

import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { reason } from "../contract/desk.ts";
import { fundedDesk, place } from "../multiples/multiples-desk.ts";

const HIGH = 1_000_000_000;

export function busyDay(customers: number): ArchivingDesk {
  const desk = fundedDesk(3, new ArchivingDesk());
  desk.accept("setRules", {
    payments: "cashier",
    risk: { matchMax: HIGH, personMax: HIGH, dayMax: HIGH },
    reason,
  });
  addCustomers(desk, 0, customers);
  return desk;
}

/** Each has a single on match 1, and a double on the matches 1 and 2. One double in nine has both home wins. */
export function addCustomers(desk: ArchivingDesk, first: number, end: number): void {
  for (let number = first; number < end; number++) {
    const actor = `customer-${number}`;
    desk.accept("openAccount", { actor });
    desk.accept("setTerms", { userId: actor, verified: true, reason });
    desk.accept("requestPayment", { actor, key: "deposit", kind: "deposit", amount: 1_000 });
    if (number % 50 > 0) desk.accept("confirmPayment", { paymentId: number + 1, reference: `psp-${number}` });
    desk.accept("placeBet", {
      actor,
      key: "single",
      gameId: 1,
      outcome: `opt${1 + (number % 3)}`,
      stake: 10,
      odds: 10_100,
      accept: "any",
    });
    place(
      desk,
      10,
      [
        [1, 1 + (number % 3)],
        [4, 1 + (Math.floor(number / 3) % 3)],
      ],
      { actor },
    );
  }
}
