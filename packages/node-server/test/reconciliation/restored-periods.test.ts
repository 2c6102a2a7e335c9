// @module-tag feature
// A book is restored to a random point, and reconciled with a statement of a random period, exported at any time of day.
import { budget } from "@quorumbook/test-support/budget";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { reasonToEndHold } from "../../src/features/reconciliation/lost-time.ts";
import { BankDesk, DAY } from "./bank-desk.ts";
import { type Booking, endOf, FORMATS, type Format, HOUR, startOf, statementOf } from "./bank-ledger.ts";

const USERS = ["cy", "di"];
const upTo = (max: number) => fc.integer({ min: 0, max });
const scenario = fc.record({
  // Each customer pays in, and withdraws all of it, in turn.
  moves: fc.array(fc.record({ userId: fc.constantFrom(...USERS), hours: upTo(20), delay: upTo(30) }), {
    minLength: 4,
    maxLength: 10,
  }),
  lostMoves: upTo(3),
  downHours: upTo(30),
  format: fc.constantFrom(...(Object.keys(FORMATS) as Format[])),
  zone: fc.constantFrom(-8, 0, 1, 10),
  daysBefore: fc.integer({ min: -1, max: 6 }),
  daysAfter: fc.integer({ min: -3, max: 2 }),
  /** Counted from the start of the last day. */
  exportHour: upTo(48),
  pageRows: fc.option(fc.integer({ min: 1, max: 8 }), { freq: 2, nil: undefined }),
});
type Scenario = typeof scenario extends fc.Arbitrary<infer Value> ? Value : never;

function play(desk: BankDesk, moves: Scenario["moves"]): Booking[] {
  const balances = new Map<string, number>();
  return moves.map(({ userId, hours, delay }, at) => {
    desk.now += (1 + hours) * HOUR;
    const amount = -(balances.get(userId) ?? 0) || 10_000 + 100 * at;
    balances.set(userId, Math.max(0, amount));
    const id = `TX${1_000 + at}`;
    desk.request(amount > 0 ? "deposit" : "withdrawal", userId, Math.abs(amount), id);
    const { payReference, lastingId } = desk.book.findPayment({ reference: id })!;
    const booked = desk.now + (amount < 0 ? delay * HOUR : 0);
    return { id, at: booked, amount, userId, payReference: payReference!, lastingId: lastingId! };
  });
}

async function restoreAndReconcile({
  moves,
  lostMoves,
  downHours,
  format,
  zone,
  daysBefore,
  daysAfter,
  exportHour,
  pageRows,
}: Scenario) {
  const [old, desk] = [new BankDesk(), new BankDesk()];
  for (const each of [old, desk]) for (const actor of USERS) each.accept("openAccount", { actor });
  const ledger = play(old, moves);
  const kept = play(desk, moves.slice(0, moves.length - lostMoves));
  const [lacksFrom, lacksUntil] = [desk.now, old.now + downHours * HOUR + 60_000];
  desk.now = lacksUntil;
  desk.accept("nameBook", {
    actor: "system",
    bookId: "f".repeat(16),
    completeUntil: lacksFrom,
    dropped: [],
    droppedCount: 0,
  });

  const dayOf = (at: number) => Math.floor((at + zone * HOUR) / DAY);
  const last = dayOf(lacksUntil) + daysAfter;
  const lastDay = startOf({ first: last, last, hours: zone });
  const exportedAt = lastDay + exportHour * HOUR;
  const days = {
    first: Math.min(last, dayOf(lacksFrom) - daysBefore),
    last,
    hours: zone,
    at: exportedAt,
    ...(pageRows && { pageRows }),
  };
  const end = Math.min(endOf(days), exportedAt);
  desk.now = Math.max(desk.now, endOf(days), exportedAt) + HOUR;
  const isIn = ({ at }: Booking) => startOf(days) <= at && at < end;
  // A bank's own layout is only recognised by its rows.
  fc.pre(format !== "bank" || ledger.some(isIn));
  const text = statementOf(format, ledger, days);
  const compared = await desk.run(text, format === "bank" ? await desk.yesTo(text) : {});
  const reason = reasonToEndHold(compared.file, compared, {});
  if (reason !== undefined)
    desk.accept("closeRestore", { restore: desk.book.restores().at(-1)!.index, reason });
  const covers = startOf(days) <= lacksFrom && end >= lacksUntil && pageRows === undefined;
  const showsIt =
    covers &&
    format !== "withoutPeriod" &&
    (format.startsWith("camt") ? end > lacksUntil : lastDay >= lacksUntil);
  return {
    desk,
    ledger,
    lost: ledger.slice(kept.length),
    hasLast: isIn(kept.at(-1)!),
    isIn,
    covers,
    showsIt,
    lacksUntil,
  };
}

test("no withdrawal is paid twice, unless the bank books it later", async () => {
  const seen = { held: 0, resumed: 0, recovered: 0 };
  const property = fc.property(scenario, async (given) => {
    const { desk, ledger, lost, hasLast, isIn, covers, showsIt, lacksUntil } =
      await restoreAndReconcile(given);
    const lostPayouts = lost.filter(({ amount }) => amount < 0);
    // A person enters a lost payout that a bank's own layout shows.
    const needsPerson = given.format !== "provider" && lostPayouts.some(isIn);
    if (showsIt && hasLast && !needsPerson) expect(desk.book.holdsPayouts).toBe(false);
    if (!covers && given.format !== "withoutPeriod") expect(desk.book.holdsPayouts).toBe(true);
    seen.held += Number(!covers && hasLast && lostPayouts.length > 0);
    seen.resumed += Number(!desk.book.holdsPayouts);
    seen.recovered += Number(!desk.book.holdsPayouts && lostPayouts.some(isIn));

    for (const userId of USERS) {
      const amount = desk.balance(userId);
      const again = { userId, kind: "withdrawal", amount, reference: `again-${userId}` } as const;
      const paid = amount > 0 && desk.answer("enterPayment", again) === "accepted" ? amount : 0;
      const own = ledger.filter((each) => each.userId === userId);
      const isBookedLater = own.some((each) => each.amount < 0 && each.at >= lacksUntil);
      if (!isBookedLater) expect(paid).toBeLessThanOrEqual(own.reduce((sum, each) => sum + each.amount, 0));
    }
  });
  await fc.assert(property, { seed: 1, numRuns: budget(1_000, 20_000) });
  expect(Math.min(...Object.values(seen)), JSON.stringify(seen)).toBeGreaterThan(0);
});
