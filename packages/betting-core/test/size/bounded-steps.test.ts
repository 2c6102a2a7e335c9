// @module-tag long
// No step may read more rows because the book is larger. Two books live the same 100 days, and every read of a column is counted.

import { expect, onTestFinished, test } from "vitest";
import { stateOf } from "../../src/all-features/state-of.ts";
import { checkBook, restoreBook, unixMillis, verifyIndexes } from "../../src/index.ts";
import { MonthBets, MonthClose } from "../../src/internal/index.ts";
import { BetRows } from "../../src/kernel/base/columns/bet-rows.ts";
import { FixedColumn } from "../../src/kernel/base/columns/fixed-column.ts";
import { IntegerColumn } from "../../src/kernel/base/columns/integer-column.ts";
import { KeyedRows } from "../../src/kernel/base/columns/keyed-rows.ts";
import { ObjectColumn } from "../../src/kernel/base/columns/object-column.ts";
import { PackedColumn } from "../../src/kernel/base/columns/packed-column.ts";
import { command, reason } from "../contract/desk.ts";
import { collect, DAY } from "../fixtures.ts";
import { snapshotWithImages } from "../support/reload.ts";
import { busyDay } from "./busy-day.ts";

/** Keeps the most reads of one step, for each kind of step and each kind of column. */
class Meter {
  most = new Map<string, number>();
  readonly #reads = { packed: 0, keyed: 0, plain: 0 };

  constructor() {
    this.#count("packed", PackedColumn.prototype, "get");
    this.#count("keyed", KeyedRows.prototype, "get");
    this.#count("plain", BetRows.prototype, "pageWith");
    for (const { prototype } of [FixedColumn, IntegerColumn, ObjectColumn])
      this.#count("plain", prototype, "get");
  }

  /** Ends a step. One without a name is not judged. */
  lap(name?: string): undefined {
    for (const [kind, reads] of name === undefined ? [] : Object.entries(this.#reads))
      this.most.set(`${name}: ${kind}`, Math.max(reads, this.most.get(`${name}: ${kind}`) ?? 0));
    Object.assign(this.#reads, { packed: 0, keyed: 0, plain: 0 });
  }

  steps<Result>(name: string, steps: Iterator<unknown, Result>): Result {
    for (this.lap(); ;) {
      const step = steps.next();
      this.lap(name);
      if (step.done === true) return step.value;
    }
  }

  #count(kind: "packed" | "keyed" | "plain", prototype: object, method: string): void {
    const [read, reads] = [Reflect.get(prototype, method), this.#reads];
    Reflect.set(prototype, method, function (this: unknown, row: number, field?: number) {
      reads[kind]++;
      return read.call(this, row, field);
    });
    onTestFinished(() => void Reflect.set(prototype, method, read));
  }
}

async function live(customers: number, meter: Meter): Promise<Map<string, number>> {
  const desk = busyDay(customers);
  const { book } = desk;
  const { multiples, results } = stateOf.get(book)!;
  const from = desk.now - DAY;
  meter.lap();
  meter.most = new Map();
  desk.policy = { rows: 1_024 };
  // A tick may drop more old keys than either book has.
  desk.onEntry = ({ type }, { outcome }) =>
    meter.lap("droppedRequests" in outcome && outcome.droppedRequests > 0 ? undefined : type);
  const newGame = () =>
    desk.accept("createGame", { question: "Rain?", category: "real", outcomes: ["Yes", "No"], pricing: {} })
      .gameId;
  const openGame = newGame();
  const tick = () => {
    do {
      // After a bet, a tick has a budget that the small book uses up too.
      // Customers take turns, because a bet reads its customer's own rows, and the large book needs more ticks.
      const { bets } = book.totals();
      desk.place(openGame, 1 + (bets % 2), 10, `customer-${bets % customers}`);
      desk.log(command("expire", { actor: "system" }));
    } while (book.tickDue(unixMillis(desk.now)));
  };
  const record = (fixtureId: number, score: [number, number]) => {
    desk.record({ state: "final", score }, { fixtureId, reason });
    tick();
  };

  for (const snapshot of [book.snapshot(), snapshotWithImages(book)]) {
    const chunks = await collect(snapshot.encode());
    meter.lap();
    const loaded = await restoreBook(chunks, { trustIndexes: true, pause: () => meter.lap("load") });
    meter.lap("load");
    await verifyIndexes(loaded, { pause: () => meter.lap("verify") });
    meter.lap("verify");
  }
  // The multiples end two days after they were placed, so for two days they are old but not final.
  desk.now += 2 * DAY;
  tick();
  record(2, [1, 0]);
  record(1, [1, 0]);
  meter.steps("preview", book.steps.previewFacts(1, { state: "final", score: [0, 1] } as never));
  record(1, [0, 1]);
  const close = MonthClose.begin(book, { from, until: desk.now + 1 })!;
  meter.steps("close", close.count());
  const walk = new MonthBets(close);
  for (let next: number | undefined = close.lastRow; next !== undefined;)
    ({ next } = meter.steps("export", walk.page(next, 2_000, false)));

  const [bigDay] = results.days();
  const total = () => book.results.table().reduce((sum, { staked }) => sum + staked, 0);
  const staked = total();
  for (let day = 1; day <= 100; day++) {
    meter.lap();
    desk.now += DAY;
    const game = newGame();
    desk.place(game, 1, 10);
    desk.accept("closeGame", { gameId: game });
    desk.accept("settleGame", { gameId: game, winner: "opt2" });
    if (results.mergingDay !== undefined) {
      desk.log(command("expire", { actor: "system" }));
      const reloaded = await restoreBook(book.snapshot().encode());
      expect(stateOf.get(reloaded)!.results.mergingDay).toBe(bigDay);
      meter.lap();
    }
    tick();
    for (;;) {
      book.history.hash(Number.POSITIVE_INFINITY);
      meter.lap();
      const draft = book.archive.next(desk.policy);
      meter.lap("plan a segment");
      if (draft === undefined) break;
      const stored = draft.stored({ hash: desk.files.write(draft), node: "a", voters: ["a"] });
      meter.lap();
      desk.log(stored);
    }
  }
  expect([results.has(bigDay!), multiples.isArchived(1), total()]).toEqual([false, true, staked + 1_000]);
  checkBook(book);
  return meter.most;
}

test("at three times the size, no entry, query or load reads much more in one step", async () => {
  const meter = new Meter();
  const [small, large] = [await live(3_300, meter), await live(9_900, meter)];
  const grown = [...large].filter(([name, reads]) => reads > 1.5 * small.get(name)! + 50);
  expect(grown.map(([name, reads]) => `${name} ${small.get(name)} → ${reads}`)).toEqual([]);
});
