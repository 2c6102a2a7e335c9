// Checks the invariants of multiples for `checkBook`. It makes all their sums again from the rows in memory.

import { multipleCauseOf } from "../../kernel/base/codes.ts";
import { invariant } from "../../kernel/base/errors.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { atOnce } from "../../kernel/base/steps.ts";
import { factsOf } from "../due/facts.ts";
import { type StakedLegs, standingOf } from "../due/lines.ts";
import { priceOf } from "../due/read-multiple.ts";
import { unsoldOf } from "../due/unsold.ts";
import { loadsOf } from "./loads.ts";
import { asDue } from "./change-multiple.ts";
import { type MultipleRecord, picksOf } from "./multiple-record.ts";
import { MultiplesIndex } from "./multiples-index.ts";
import { followsResults } from "./visit-multiples.ts";

export function checkMultiples(state: BookState): void {
  checkIndex(state);
  checkMoney(state);
  const queued = new Set(state.multiplesIndex.queue);
  for (const [id, multiple] of state.multiples.allHeld()) {
    if (!followsResults(state.multiples.inMemory(id)!, state.at) || state.freezes.hasId("multiple", id))
      continue;
    if (!picksOf(multiple).some(({ game }) => queued.has(game))) {
      const due = asDue(multiple, factsOf(state));
      equal(standing(multiple), standing(due), `status and payout of multiple ${id}`);
      equal(multiple.parts, due.parts, `grades of multiple ${id}`);
    }
    checkStored(id, multiple);
  }
}

/** A multiple that waits for a visit has still got what its stored grades say. */
function checkStored(id: number, multiple: MultipleRecord): void {
  const unsold = unsoldOf(multiple);
  const { status, payout } = unsold.stake === 0 ? { status: "cashedOut", payout: 0 } : standingOf(unsold);
  const prices = multiple.cashOuts.map((each) => (each.price === null ? null : priceOf(multiple, each)));
  const paid = prices.reduce((sum: number, price) => sum + (price ?? 0), payout);
  equal(standing(multiple), [status, paid, ...prices], `status and payout of multiple ${id}`);
}

function standing({ status, payout, cashOuts }: MultipleRecord): unknown {
  return [status, payout, ...cashOuts.map(({ price }) => price)];
}

function checkIndex(state: BookState): void {
  const accounts = Array.from({ length: state.accounts.count }, (_, place) => place + 1);
  const sumsOf = ({ reserves, count, cost, queue, open, byGame }: MultiplesIndex): unknown => ({
    reserved: reserves.total,
    byGame: sorted(reserves.byGame, ({ greatest, ifVoid }) => [greatest, ifVoid]),
    byAccount: accounts.map((account) => [reserves.byAccount.get(account), open.of(account)]),
    legs: sorted(byGame, ({ held, sold, unpaid, mark }) => [held, sold.all.join(), unpaid, mark.hex()]),
    freed: sorted(byGame, ({ freedLoads }) => Object.entries(freedLoads).filter(([, load]) => load !== 0)),
    count,
    cost,
    queue,
  });
  equal(sumsOf(state.multiplesIndex), sumsOf(atOnce(new MultiplesIndex(state).fill())), "sums of multiples");
}

/** The fund, the loads and the ledger agree with the multiples, as far as all their rows are in memory. */
function checkMoney(state: BookState): void {
  const { archive, ledger, multipleGames, multiples, multiplesFund } = state;
  const gains = new Map<number, number>();
  for (let row = archive.floor.ledger + 1; row <= ledger.count; row++) {
    if (!ledger.has(row) || multipleCauseOf(ledger.cause.get(row)) === undefined) continue;
    const id = ledger.reference.get(row);
    gains.set(id, (gains.get(id) ?? 0) + ledger.amountOf(row));
  }
  const loads = new Map<string, number>();
  const addLoads = (multiple: StakedLegs): void => {
    for (const { game, position, load } of loadsOf(multiple)) {
      loads.set(`${game} ${position}`, (loads.get(`${game} ${position}`) ?? 0) + load);
    }
  };
  const found = { count: 0, staked: 0, paid: 0 };
  for (const [id, multiple] of multiples.allHeld()) {
    const { cost, payout, firstRow } = multiple;
    found.count++;
    found.staked += cost;
    found.paid += payout;
    if (firstRow > archive.floor.ledger) equal(gains.get(id), payout - cost, `ledger rows of multiple ${id}`);
    addLoads(multiple);
  }
  for (const record of state.waiting.all()) if (record.type === "placeMultiple") addLoads(record.claim);
  if (found.count < multiples.count) return;
  const { staked, paid } = multiplesFund.sums;
  equal([staked, paid], [found.staked, found.paid], "stakes and payouts of the fund");
  for (const [game, row] of multipleGames.entries()) {
    const sums = row.loads.map((_, position) => loads.get(`${game} ${position}`) ?? 0);
    equal(row.loads, sums, `loads of game ${game}`);
  }
}

function sorted<Value>(map: ReadonlyMap<number, Value>, show: (value: Value) => unknown): unknown[] {
  return [...map].sort(([one], [other]) => one - other).map(([key, value]) => [key, show(value)]);
}

function equal(stored: unknown, found: unknown, what: string): void {
  const [one, other] = [JSON.stringify(stored), JSON.stringify(found)];
  invariant(one === other, () => `${what}: stored ${one}, found ${other}`);
}
