// The leader's own commands: it opens the book once, tells it of a restore, logs a tick whenever something is due,
// sends the prices of the fixtures' models, and opens a club's rounds for picks.
import { randomBytes } from "node:crypto";
import {
  type Book,
  type CommandType,
  DEFAULT_WELCOME_BALANCE,
  minorUnits,
  SYSTEM,
  unixMillis,
} from "@quorumbook/betting-core";
import { hasPendingRows } from "@quorumbook/betting-core/internal";
import type { Job } from "@quorumbook/server-kit";
import type { HistoryWatch } from "../../backup/history/history-watch.ts";
import type { Permissions } from "../../permissions/permissions.ts";
import type { Opening } from "../house/opening.ts";
import { roundsToOpen } from "../points/open-rounds.ts";
import { ADOPTS_RULES_AT, BOOK_VERSIONS, isOutdated } from "../../replication/book-versions.ts";
import { keepClosedCommands } from "./keep-closed.ts";
import { regainingCommands } from "../../replication/book/regain-protections.ts";
import {
  dueNote,
  gapCommand,
  nameBookCommand,
  type RestoreNote,
} from "../../replication/book/restore-note.ts";
import { LogError, type ReplicatedLog } from "../../replication/log/replicated-log.ts";

/** A game is closed or a waiting bet decided at most this late. Bets are refused from `closesAt` on in any case. */
const TICK_MS = 200;
/** The longest pause between ticks while work remains. It leaves about half of the time to requests. */
const NEXT_TICK_MS = 20;
/** While bets are being settled, the pause grows from this by about the cost of each other entry since the last tick. */
const NEXT_TICK_MS_MIN = 2;
const PAUSE_MS_PER_ENTRY = 0.5;
/** A tick that is not committed in this time is tried again. */
const COMMIT_WAIT_MS = 4_000;
/** The model prices this many fixtures in one turn. Each keeps requests waiting for about two milliseconds. */
const PRICED_PER_TURN = 4;

export interface Duties extends Opening {
  readonly log: ReplicatedLog;
  /** The book at this moment. */
  readonly book: () => Book;
  readonly logVersion: () => number;
  /** The `Book-Id`, once the log knows it. Without this function, the book gets no name. */
  readonly bookId?: () => string | undefined;
  /** Without it, a restored book takes no emergency stop over. */
  readonly clusterId?: string;
  readonly history?: Pick<HistoryWatch, "advanceStart" | "needsLeadership" | "beginLeadership">;
  /** Followers call it too, because only a node itself knows that its fence has ended. */
  readonly recordFences?: () => Promise<void>;
  /** What a restore has left in this node's folder. */
  readonly restoreNote?: RestoreNote | undefined;
  /** Returns the time of a mark that an operator has lifted. */
  readonly gapFrom?: () => number | undefined;
  /** Tells auth-server of a new book's guards, before anybody signs in. */
  readonly reportGuards?: () => Promise<unknown>;
  /** House money of a new book, in minor units. */
  readonly bankroll: number;
  /** The part of the bankroll that starts in the fund of multiples. */
  readonly fund?: number;
  readonly permissions: Permissions;
}

/**
 * Does what is due now, if this node leads. An idle book gets no entry, so an idle cluster's log does not grow.
 *
 * @returns whether a command was logged
 * @throws LogError if the log takes none now, and ConfigError if the settings cannot open a new book
 */
export async function performDuties(duties: Duties): Promise<boolean> {
  const { history, permissions } = duties;
  history?.advanceStart();
  // Nothing may come before the entry that notes a restore.
  if (needsName(duties)) return permissions.allows("announce") && (await giveName(duties));
  if (!permissions.allows("duties")) return false;
  if (history?.needsLeadership === true) await history.beginLeadership();
  if (!isOutdated(duties.book()) && !hasFailed(duties.book(), "putRecord")) await duties.recordFences?.();
  const hasTicked = await tick(duties);
  return (await sendPrices(duties)) || hasTicked;
}

function needsName({ book, logVersion, bookId, gapFrom }: Duties): boolean {
  if (hasFailed(book(), "nameBook")) return false;
  if (gapCommand(book(), gapFrom?.()) !== undefined) return true;
  const { index, version, name } = book();
  if (index === 0 || bookId === undefined) return false;
  // The oldest books have no name, and get one with their upgrade.
  return name === undefined ? Math.max(version, logVersion()) >= ADOPTS_RULES_AT : name.bookId !== bookId();
}

async function giveName(duties: Duties): Promise<boolean> {
  const { log, book, bookId, clusterId, gapFrom, restoreNote } = duties;
  // The name may be in the part of the log that this node has not replayed yet.
  if (log.status().role !== "leader") return false;
  await log.barrier(COMMIT_WAIT_MS);
  const id = bookId?.();
  if (id === undefined || !needsName(duties)) return false;
  const command = gapCommand(book(), gapFrom?.()) ?? nameBookCommand(book(), id, restoreNote);
  const { closed, protections } = dueNote(book(), id, restoreNote) ?? {};
  const kept = clusterId === undefined ? [] : keepClosedCommands(book(), clusterId, closed);
  for (const some of [kept, regainingCommands(book, () => log.now(), protections), [command]])
    for (const one of some) await log.submit(one, COMMIT_WAIT_MS);
  return true;
}

/** The commands share one write to disk. The book refuses those that a goal or a trader has overtaken. */
async function sendPrices({ log, book }: Duties): Promise<boolean> {
  if (log.status().role !== "leader") return false;
  const now = unixMillis(Math.floor(log.now()));
  const prices = book().modelPrices(now, PRICED_PER_TURN);
  // Opening a round fixes its points, so the models' prices come first.
  const commands = prices.length > 0 || hasFailed(book(), "openRound") ? prices : roundsToOpen(book(), now);
  const ends = await Promise.allSettled(commands.map((command) => log.submit(command, COMMIT_WAIT_MS)));
  const failed = ends.find((end) => end.status === "rejected");
  if (failed === undefined) return commands.length > 0;
  throw failed.reason;
}

async function tick(duties: Duties): Promise<boolean> {
  const { log, book, logVersion, bankroll, fund = 0, rules } = duties;
  if (log.status().role !== "leader") return false;
  // A node can lead before it has replayed its log. Only a book that is still empty behind a barrier is new.
  if (book().index === 0) await log.barrier(COMMIT_WAIT_MS);
  const isNew = book().index === 0;
  if (isNew && duties.openingFault !== undefined) throw duties.openingFault;
  const version = isNew ? BOOK_VERSIONS.max : book().version;
  if (logVersion() < version) await tryToRaise(log, version);
  // The book follows a raised log with its next command. Fixtures and rules should not have to wait for one.
  const isRaised = book().version < logVersion();
  // Log time never goes back. A leader whose clock is behind it must not keep open what is past its time.
  const isDue =
    isNew || isRaised || needsSalt(book()) || book().tickDue(unixMillis(Math.max(log.now(), book().at)));
  if (!isDue) return false;
  const bookId = duties.bookId?.();
  await log.submit(
    isNew
      ? {
          type: "openBook",
          actor: SYSTEM,
          openingBankroll: minorUnits(bankroll),
          welcomeBalance: DEFAULT_WELCOME_BALANCE,
          refuseUnsafePricing: false,
          rules,
          version,
          ...(fund > 0 && { fund: minorUnits(fund) }),
          ...(bookId !== undefined && { bookId }),
        }
      : { type: "expire", actor: SYSTEM },
    COMMIT_WAIT_MS,
  );
  if (needsSalt(book())) {
    // The salt completes an opening, so the next leader repeats this step if it was cut short.
    if (book().version === BOOK_VERSIONS.max) await giveGuards(duties);
    const secret = randomBytes(32).toString("hex");
    await log.submit({ type: "saltHistory", actor: SYSTEM, secret }, COMMIT_WAIT_MS);
  }
  return true;
}

async function giveGuards({ log, book, cashierGuards, reportGuards }: Duties): Promise<void> {
  const { payments, site } = book().rules();
  if (cashierGuards === undefined || payments !== "cashier" || site !== undefined) return;
  const reason = "A new book for real money";
  await log.submit(
    { type: "setGuards", actor: SYSTEM, ...cashierGuards, mayWeaken: false, reason },
    COMMIT_WAIT_MS,
  );
  void reportGuards?.();
}

/** The book cannot draw random numbers, so the leader supplies the secret that keeps proofs private. */
function needsSalt(book: Book): boolean {
  return !isOutdated(book) && book.history.saltedFrom === undefined && !hasFailed(book, "saltHistory");
}

/** The book refuses a command that was set aside until its freeze is released, so sending it again would only fill the log. */
function hasFailed(book: Book, type: CommandType): boolean {
  return book.freezes().some(({ command }) => command === type);
}

/**
 * A new book has the newest version. Its log follows once all members are there, and then keeps older programs out.
 * `features/upgrade` raises an older book.
 */
async function tryToRaise(log: ReplicatedLog, version: number): Promise<void> {
  try {
    await log.raiseVersion(version, COMMIT_WAIT_MS);
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
  }
}

/** A settlement of many bets is written by one tick after another. A new leader begins at once. */
export function dutiesJob(duties: Duties): Job {
  let [pauseMs, lastIndex] = [NEXT_TICK_MS, 0];
  return {
    name: "duties",
    purpose: "close and settle markets on time",
    subject: "members",
    everyMs: TICK_MS,
    busyMs: () => pauseMs,
    quietMs: 10_000,
    wakeOn: (wake) =>
      duties.log.subscribe(({ type }) => {
        if (type === "changed") wake();
      }),
    async run() {
      const hasLogged = await performDuties(duties);
      const book = duties.book();
      const isSettling = hasLogged && (hasPendingRows(book) || book.multiples.totals().pending > 0);
      const byLoad = NEXT_TICK_MS_MIN + PAUSE_MS_PER_ENTRY * Math.max(0, book.index - lastIndex - 1);
      [pauseMs, lastIndex] = [isSettling ? Math.min(NEXT_TICK_MS, byLoad) : NEXT_TICK_MS, book.index];
      return hasLogged;
    },
  };
}
