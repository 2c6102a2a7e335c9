// @module-tag long
// Makes each type of command, and each part of the tick, throw after it has changed the book.

import { expect, test } from "vitest";
import { COMMAND_TYPES } from "../../src/all-features/declared.ts";
import { isProtection } from "../../src/features/set-aside/protections.ts";
import {
  type Book,
  type BookSnapshot,
  checkBook,
  type Command,
  createBook,
  decodeLogged,
  encodeCommand,
  type FailedWork,
  restoreBook,
  subjectOfFailure,
} from "../../src/index.ts";
import { type Fault, setFault } from "../../src/internal/index.ts";
import { answerOf, command, reason } from "../contract/desk.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { applyLogged, entryAfter, type Logged, playedLog } from "./played-log.ts";
import { NumberedBet, plainBetOf } from "../../src/kernel/bets/numbered-bet.ts";
import { internals } from "../../src/invariants.ts";

const LIVES_MAX = budget(40, 40, 1);
const STEPS = budget(700, 700, 150);
const TICK_PARTS = ["match", "market", "multiple", "payment", "feed", "settlements", "seasons", "keys"];
/** Random lives make no commitment for a draw, and no site's book. A draw's failure has a test in `freezes.test.ts`. */
const WANTED = [
  ...COMMAND_TYPES.filter((type) => type !== "revealSeed" && type !== "setSiteUser"),
  ...TICK_PARTS,
];
const TICK = encodeCommand(command("expire", { actor: "system" }));

test("the book goes on after any command or part of the tick has thrown", {
  timeout: PATIENCE_MS,
}, async () => {
  const met = new Set<string>();
  const missed = () => WANTED.filter((each) => !met.has(each));
  for (let life = 1; life <= LIVES_MAX && missed().length > 0; life++) {
    const log = await playedLog(life, STEPS);
    const book = createBook();
    const failures = firstFailures(log, met);
    for (const [place, logged] of log.entries()) {
      for (const work of failures.get(place) ?? [])
        await survive(book.snapshot(), work, log.slice(place, place + 12)).catch((cause: unknown) => {
          throw new Error(`Life ${life}, entry ${place + 1}, ${JSON.stringify(work)}`, { cause });
        });
      applyLogged(book, logged);
    }
  }
  expect(missed().length, missed().join()).toBeLessThanOrEqual(LIVES_MAX > 1 ? 0 : WANTED.length - 20);
});

/** Finds the first accepted entry that does each kind of work. */
function firstFailures(log: readonly Logged[], met: Set<string>): Map<number, FailedWork[]> {
  const book = createBook();
  const failures = new Map<number, FailedWork[]>();
  let done: [string, FailedWork][] = [];
  setFault(book, (work, sent) =>
    done.push([sent?.type ?? (work.kind === "task" ? work.task : work.kind), work]),
  );
  for (const [place, logged] of log.entries()) {
    done = [];
    if (applyLogged(book, logged).outcome.status === "rejected") continue;
    for (const [name, work] of done) {
      if (!met.has(name)) failures.set(place, [...(failures.get(place) ?? []), work]);
      met.add(name);
    }
  }
  return failures;
}

async function survive(before: BookSnapshot, work: FailedWork, [failing, ...later]: readonly Logged[]) {
  const { bytes, at } = failing!;
  const broken = await restoreBook(before.encode());
  const sent = plainCommandOf(broken, decodeLogged(bytes));
  const bug: Fault = (now, running) => {
    if (JSON.stringify([now, running]) === JSON.stringify([work, running && sent])) throw new Error("a bug");
  };
  setFault(broken, bug);
  expect(subjectOfFailure(errorOf(() => applyLogged(broken, failing!)))).toEqual(work);

  const book = await restoreBook(before.encode());
  const money = book.totals();
  setFault(book, bug);
  const entry = entryAfter(book, at);
  expect(answerOf(book.setAside(decodeLogged(bytes), entry, work))).toBe("set_aside");
  expect(book.totals()).toMatchObject(money);
  const replica = await restoreBook(book.snapshot().encode());
  const onBoth = (logged: Logged): void => {
    expect(applyLogged(replica, logged)).toEqual(applyLogged(book, logged));
    expect(replica.digest()).toBe(book.digest());
  };

  // The bug is still there. Neither a repeat nor other work may meet it again.
  // Only a key tells the repeat of a release from a new try, which must always be possible.
  if (sent.type !== "releaseFreeze" || sent.key !== undefined) onBoth(failing!);
  for (const logged of later)
    if (!mayMeetTheBug(plainCommandOf(book, decodeLogged(logged.bytes)))) onBoth(logged);
  tickUntilIdle(book, onBoth);
  checkBook(book);

  setFault(book, undefined);
  onBoth({ bytes: encodeCommand(command("releaseFreeze", { index: entry.index, reason })), at });
  expect(book.freezes().filter(({ index }) => index === entry.index)).toEqual([]);
  tickUntilIdle(book, onBoth);
  checkBook(book);
}

/** No freeze refuses these. */
function mayMeetTheBug(sent: Command): boolean {
  return sent.type === "releaseFreeze" || isProtection(sent);
}

function tickUntilIdle(book: Book, apply: (logged: Logged) => void): void {
  for (let ticks = 0; book.tickDue(book.at); ticks++) {
    expect(ticks, "ticks without an end").toBeLessThan(500);
    apply({ bytes: TICK, at: book.at });
  }
}

function errorOf(work: () => unknown): unknown {
  try {
    work();
  } catch (error) {
    return error;
  }
  throw new Error("nothing was thrown");
}

function plainCommandOf(book: Book, logged: Command | NumberedBet): Command {
  return logged instanceof NumberedBet ? plainBetOf(internals(book), logged) : logged;
}
