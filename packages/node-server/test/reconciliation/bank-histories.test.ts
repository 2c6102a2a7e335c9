// @module-tag long
// An account's history, cut anywhere into overlapping statements of six formats, and mixed with entries by hand.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { budget } from "@quorumbook/test-support/budget";
import { camt, entry } from "../../../sources/test/statement-files.ts";
import { BankDesk } from "./bank-desk.ts";

/** The owners of the deposits 4, 5 and 6, each of 20.00. */
const OWNERS: Record<number, string> = { 4: "bob", 5: "bob", 6: "ann" };
const CODES = { transfer: "FPI", refund: "ZWR", pending: "OCZ", return: "FPO" };
const WORDS = { transfer: "", refund: "Hyvitys ", pending: "Varaus ", return: "返金 " };

const movements = fc.array(
  fc.record({
    kind: fc.constantFrom("transfer", "transfer", "transfer", "transfer", "refund", "pending", "return"),
    deposit: fc.constantFrom(4, 4, 5, 6),
    euros: fc.constantFrom(20, 20, 20, 35),
    hasReference: fc.constantFrom(true, true, true, true, false),
    isNextDay: fc.boolean(),
  }),
  { minLength: 3, maxLength: 12 },
);
const steps = fc.array(
  fc.record({
    how: fc.constantFrom(
      "camt",
      "coded",
      "strict",
      "withIds",
      "worded",
      "dated",
      "enter",
      "confirm",
      "confirm",
    ),
    from: fc.nat(11),
    length: fc.integer({ min: 1, max: 8 }),
    isNewestFirst: fc.boolean(),
    decides: fc.boolean(),
    slips: fc.boolean(),
  }),
  { maxLength: 8 },
);
/** The backup has so many of the steps. At -1 it also lacks the requests of the deposits 5 and 6. */
const backups = fc.constantFrom(-1, -1, -1, 0, 1, 2, 4);

interface Row {
  readonly kind: keyof typeof CODES;
  readonly day: number;
  readonly euros: number;
  readonly text: string;
  readonly id: string;
  readonly balance: number;
}

const csv = (header: string, cells: (row: Row) => unknown[]) => (rows: readonly Row[]) =>
  [header, ...rows.map((row) => cells(row).join()), ""].join("\n");
const typed = ({ kind }: Row) => [
  kind === "refund" ? "refund" : "transfer",
  kind === "pending" ? "pending" : "booked",
];
const FORMATS = {
  camt: (rows: readonly Row[]) =>
    camt(
      ...rows.map(({ day, euros, text, id, kind }) =>
        entry(day, euros, text, {
          id,
          status: kind === "pending" ? "PDNG" : "BOOK",
          more: `<RvslInd>${kind === "refund"}</RvslInd>`,
        }),
      ),
    ),
  coded: csv("Day,Code,Narrative,Amount", (row) => [
    `D${row.day}`,
    CODES[row.kind],
    row.text,
    `${row.euros}.00`,
  ]),
  // No sign gives the direction, and the words are in no list.
  worded: csv("Day,Narrative,Sum", ({ day, kind, text, euros }) => [
    `D${day}`,
    WORDS[kind] + text,
    `${Math.abs(euros)}.00`,
  ]),
  // Only its empty date marks a pending row.
  dated: csv("Date,Reference,Amount,Type", (row) => [
    row.kind === "pending" ? "" : `D${row.day}`,
    row.text,
    `${row.euros}.00`,
    typed(row)[0],
  ]),
  strict: csv("Date,Reference,Amount,Balance,Type,Status", (row) => [
    `D${row.day}`,
    row.text,
    `${row.euros}.00`,
    `${row.balance}.00`,
    ...typed(row),
  ]),
  withIds: csv("Date,ID,Description,Amount,Type,Status", (row) => [
    `D${row.day}`,
    `csv-${row.id}`,
    row.text,
    `${row.euros}.00`,
    ...typed(row),
  ]),
};

test.each([
  ["on ordinary days", fc.constant(undefined)],
  ["across a restore", backups],
])("%s, a transfer is credited once or shown, and nothing else is credited", async (_, kept) => {
  const seen = { automatic: 0, byPerson: 0, agreeing: 0 };
  const property = fc.property(movements, steps, kept, async (made, taken, backup) => {
    const desk = new BankDesk();
    const issuer = backup === -1 ? new BankDesk() : desk;
    for (const id of [5, 6]) issuer.request("deposit", OWNERS[id]!, 2_000);
    const answers: Record<string, object> = {
      coded: await desk.yesTo("Day,Code,Narrative,Amount\nD0,FPI,@4,20.00\n"),
      worded: await desk.yesTo("Day,Narrative,Sum\nD0,@4,20.00\n"),
    };
    let [day, balance] = [0, 500];
    const history = made.map(({ kind, deposit, hasReference, isNextDay, ...each }, at) => {
      const euros = kind === "return" ? -each.euros : each.euros;
      day += Number(isNextDay);
      balance += kind === "pending" ? 0 : euros;
      const userId = OWNERS[deposit]!;
      return {
        kind,
        deposit,
        userId,
        euros,
        day,
        balance,
        id: `n${at}`,
        text: hasReference ? `@${deposit}` : `from ${userId}`,
      };
    });
    /** The payment of each credited transfer. */
    const credited = new Map<(typeof history)[number], number>();
    /** Equal transfers of one day are interchangeable. */
    const equalsOf = (row: Row) =>
      history.filter((each) =>
        (["kind", "day", "euros", "text"] as const).every((name) => each[name] === row[name]),
      );

    for (const [at, { how, from, length, isNewestFirst, decides, slips }] of [
      ...taken,
      { how: "camt", from: 0, length: 99, isNewestFirst: false, decides: true, slips: false } as const,
    ].entries()) {
      if (backup !== undefined && at === Math.max(0, backup)) desk.restoreInPlaceOf(issuer);
      const rows = history.slice(from % history.length).slice(0, length);
      if (how === "enter" || how === "confirm") {
        const row = rows[0]!;
        if (row.kind !== "transfer" || credited.has(row)) continue;
        const fields = {
          amount: 100 * row.euros,
          reference: decides ? `by hand ${row.id}` : `csv-${row.id}0`,
        };
        // A cashier may pick Bob's other deposit.
        const paymentId = slips && row.userId === "bob" ? 9 - row.deposit : row.deposit;
        const confirms = how === "confirm" && desk.book.payment(paymentId)?.state === "requested";
        if (confirms) desk.accept("confirmPayment", { paymentId, ...fields });
        credited.set(row, confirms ? paymentId : desk.credit({ userId: row.userId, ...fields }));
        continue;
      }
      if (isNewestFirst) rows.reverse();
      const { differences, assumed = [] } = await desk.run(FORMATS[how](rows), answers[how]);
      // Whoever exports whole days passes --overlaps, and does not look at the assumed rows.
      const hasWholeDays = history.every(
        (each) => rows.includes(each) || rows.every((row) => row.day !== each.day),
      );
      // After a restore, the strict reading books a transfer under its text, which does not say its day.
      const isRestored = desk.book.restores().length > 0;
      const shown = new Set(
        [...differences, ...(hasWholeDays && !isRestored ? [] : assumed)].map(({ row }) => rows[row - 2]!),
      );
      if (isRestored)
        for (const row of rows.filter(({ kind }) => kind === "return"))
          expect(
            shown.has(row) || equalsOf(row).some((each) => credited.has(each)),
            "no outgoing row is dropped",
          ).toBe(true);
      for (const difference of differences) {
        const row = rows[difference.row - 2]!;
        if (difference.earlier !== undefined) expect(row.kind, "only a transfer is offered").toBe("transfer");
        // This person credits a row only if the book knows of no credit that could be the same.
        const byPerson = decides && difference.earlier?.length === 0;
        if (!difference.change && !byPerson) continue;
        const owed = [row, ...equalsOf(row)].find((each) => !credited.has(each));
        // The strict reading takes money that went out under a lost reference for a lost payout, and debits it.
        const isDebit = backup === -1 && (difference.change ?? 0) < 0;
        expect(owed?.kind, `row ${difference.row} was not booked yet`).toBe(isDebit ? "return" : "transfer");
        credited.set(owed!, byPerson ? desk.credit(difference) : difference.paymentId!);
        seen[byPerson ? "byPerson" : "automatic"]++;
      }
      for (const row of rows.filter((each) => each.kind === "transfer" && !shown.has(each))) {
        const silent = equalsOf(row).filter((each) => rows.includes(each) && !shown.has(each));
        expect(
          equalsOf(row).filter((each) => credited.has(each)).length,
          "a row that is not shown is credited",
        ).toBeGreaterThanOrEqual(silent.length);
        seen.agreeing++;
      }
    }
    const sumOf = (user: string) =>
      [...credited.keys()].reduce((sum, { userId, euros }) => sum + (userId === user ? 100 * euros : 0), 0);
    expect([desk.balance("ann"), desk.balance("bob")]).toEqual([7_000 + sumOf("ann"), 5_000 + sumOf("bob")]);
  });
  await fc.assert(property, { seed: 53, numRuns: budget(200, 3_000, 200) });
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(20);
});
