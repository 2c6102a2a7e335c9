// When a customer's limits will next leave more for a bet, if nothing happens until then. No command asks for this.

import type { LimitWindow } from "../../kernel/base/rejections.ts";
import { trusted, type UnixMillis } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { dayOf } from "../results/count-result.ts";
import { owedTo } from "../../kernel/settlement/unwritten-rows.ts";
import type { DayUse } from "./day-sums.ts";
import type { LimitUsage } from "./limit-usage.ts";
import { DAY_MS, LIMIT_WINDOWS, WINDOW_MS } from "./limit-windows.ts";
import { limitsAt, timeOfSums } from "./limits.ts";

/** The answer is left out if it takes more rows than this to find. */
const ROWS_MAX = 20_000;
const KINDS = ["stake", "loss"] as const;

type Used = Record<(typeof KINDS)[number], number>;
/** At this time, so much stops counting. */
type Leaving = Readonly<Used & { at: number }>;
type Rows = Iterable<readonly [at: number, use: Omit<DayUse, "worstLoss">]>;

/** One account's part of one window. */
interface Part extends Used {
  readonly window: LimitWindow;
  readonly leaving: Iterator<Leaving, undefined>;
  next: Leaving | undefined;
}

/** Returns the first time at which more is left than now, and at least the smallest stake. */
export function moreRoomAt(state: BookState, account: number, now: number): UnixMillis | undefined {
  const record = state.accounts.limits.get(account);
  if (record === undefined) return undefined;
  const accounts = state.persons.accountsOf(account);
  const from = timeOfSums(state, now);
  const usage = state.limitUsage.forTime(from);
  const budget = { rows: ROWS_MAX };
  const { current, pending } = limitsAt(record, from);
  const windows = LIMIT_WINDOWS.filter((window) => KINDS.some((kind) => current[kind][window] !== undefined));
  const parts = windows.flatMap((window) =>
    accounts.flatMap((each) => partsOf(state, usage, each, window, from, budget)),
  );
  const held = accounts.reduce((sum, each) => sum + state.waiting.heldBy(each), 0);
  const roomAt = (at: number): number => {
    const limits = limitsAt(record, at).current;
    const leftOf = (kind: keyof Used, window: LimitWindow): number => {
      const used = parts.reduce((sum, part) => sum + (part.window === window ? part[kind] : 0), 0);
      return (limits[kind][window] ?? Infinity) - held - Math.max(0, used);
    };
    return Math.min(...windows.flatMap((window) => KINDS.map((kind) => leftOf(kind, window))));
  };
  const wanted = Math.max(roomAt(from) + 1, state.rules?.stakeMin ?? 1, 1);
  for (let at = from; parts.length > 0;) {
    const loosensAt = pending !== undefined && pending.at > at ? pending.at : Infinity;
    at = Math.min(loosensAt, ...parts.map(({ next }) => next?.at ?? Infinity));
    if (at === Infinity) break;
    for (const part of parts) advance(part, at);
    if (budget.rows < 0) break;
    if (roomAt(at) >= wanted) return trusted<UnixMillis>(at);
  }
  return undefined;
}

function advance(part: Part, at: number): void {
  for (; part.next !== undefined && part.next.at <= at; part.next = part.leaving.next().value) {
    part.stake -= part.next.stake;
    part.loss -= part.next.loss;
  }
}

/** One part has the account's rows, and the other what pending settlements owe to it. */
function partsOf(
  state: BookState,
  usage: LimitUsage,
  account: number,
  window: LimitWindow,
  at: number,
  budget: { rows: number },
): Part[] {
  const ms = WINDOW_MS[window];
  const partOf = (used: Used, leaving: Part["leaving"]): Part => {
    return { ...used, window, leaving, next: leaving.next().value };
  };
  const returns = state.version >= SINCE.returnedStakes;
  const loss = Number(usage.net(account, "loss", window, at));
  const stake =
    usage.used(account, "stake", window, at) - (returns ? usage.returned(account, window, at) : 0);
  function* rows(): Rows {
    for (const [time, use] of usage.rowsIn(account, window)) {
      if (--budget.rows < 0) return;
      yield [time, returns ? use : { ...use, returned: 0 }];
    }
  }
  const days = usage.daysIn(account, window, at);
  function* allLeaving(): Generator<Leaving, undefined> {
    if (days !== undefined && state.rules?.archiveEarly === true)
      return yield* dayByDay(days, rows(), ms, at);
    // Without the rule, the rows in memory stay there, and the window moves out of the archive.
    for (const day of days === undefined ? [] : dayByDay(days, [], ms, at))
      yield { ...day, at: Math.min(day.at, state.archive.floor.at + ms) };
    return yield* oneByOne(rows(), ms);
  }
  const owed = owedTo(state, account)
    .map(({ settlement, gain }) => ({ at: settlement.at + ms, stake: 0, loss: 0 - gain }))
    .filter((each) => each.at > at);
  return [
    partOf({ stake, loss }, allLeaving()),
    partOf({ stake: 0, loss: owed.reduce((sum, each) => sum + each.loss, 0) }, owed.values()),
  ];
}

function* oneByOne(rows: Rows, windowMs: number): Generator<Leaving, undefined> {
  for (const [at, { stake, returned, loss }] of rows)
    yield { at: at + windowMs, stake: stake - returned, loss };
}

/** Where a window begins in the archive, the rows in memory will be there too by the time that they leave the window. */
function* dayByDay(
  archived: ReadonlyMap<number, DayUse>,
  inMemory: Rows,
  windowMs: number,
  now: number,
): Generator<Leaving, undefined> {
  const rows = inMemory[Symbol.iterator]();
  const firstDay = dayOf(now - windowMs);
  for (let day = firstDay, row = rows.next(); day <= dayOf(now); day++) {
    const sums = archived.get(day) ?? { stake: 0, returned: 0, loss: 0, worstLoss: 0 };
    let [stake, worstLoss] = [sums.stake - sums.returned, sums.worstLoss];
    let loss = day === firstDay ? worstLoss : sums.loss;
    for (; row.done !== true && dayOf(row.value[0]) === day; row = rows.next()) {
      const [, use] = row.value;
      stake += use.stake - use.returned;
      loss += use.loss;
      worstLoss = Math.max(0, worstLoss + use.loss);
    }
    const onEdgeAt = day * DAY_MS + windowMs;
    yield { at: Math.max(now, onEdgeAt), stake: 0, loss: loss - worstLoss };
    yield { at: onEdgeAt + DAY_MS, stake, loss: worstLoss };
  }
}
