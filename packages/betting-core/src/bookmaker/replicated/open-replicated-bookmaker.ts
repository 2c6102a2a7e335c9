// Opens one node of a book that a consensus log replicates.

import { restoreBook } from "../../create-book.ts";
import { isRecord, wrong } from "../../kernel/base/arguments.ts";
import { present } from "../../kernel/base/present.ts";
import { BOOK_VERSION } from "../../kernel/base/versions.ts";
import { readClock } from "../book-clock.ts";
import { Bookmaker } from "../bookmaker.ts";
import { ignoredOptions } from "../ignored-options.ts";
import { openBookmaker, openingCommand, optionReaders, readBackup } from "../open-bookmaker.ts";
import type { BookmakerOptions } from "../plain-values.ts";
import type { Context, Plan } from "../plan.ts";
import { BookStorageError } from "../storage/book-storage.ts";
import { asyncMethods, type StoredBookmaker } from "../storage/open-stored-bookmaker.ts";
import { forgetWeek, UpgradeWeek } from "../upgrade-week.ts";
import { warn } from "../warn.ts";
import { BookMachine, fingerprintOf } from "./book-machine.ts";
import { BookReplica } from "./book-replica.ts";
import { decodeEntry, encodeEntry, type LogEntry } from "./log-entry.ts";
import type { BookMachineOptions, ReplicatedLog } from "./replicated-log.ts";

import * as plans from "../plans/index.ts";
import * as read from "../readers.ts";

const LOG_WANTED = "(book) => RaftStore.open({ ...book, clusterId, nodeId, dataDir, members })";
/** A new cluster may change its leader a few times while its nodes start. */
const OPENING_ATTEMPTS_MAX = 10;
const CLOCK_SKEW_MS_MAX = 5000;

/**
 * Opens this node's replica of a `Bookmaker`, and resolves once it has reached a quorum and caught up. Every call works on every
 * node, and reads are linearizable. The amounts and `from` apply only to a new cluster.
 *
 * @param options `log` opens the store: `(book) => RaftStore.open({ ...book, clusterId, nodeId, dataDir, members })`.
 * `from` takes the bytes of `save`, and must be the same on all first members
 * @throws BookStorageError; the errors of `log`; TypeError or RangeError that names the option
 */
export async function openReplicatedBookmaker(
  options: BookmakerOptions & {
    readonly log: (book: BookMachineOptions) => Promise<ReplicatedLog>;
    readonly from?: Uint8Array;
  },
): Promise<StoredBookmaker> {
  const given = read.argumentOf("openReplicatedBookmaker", options, {
    log(value, name) {
      if (typeof value !== "function") throw wrong(name, `a function, ${LOG_WANTED}`, value);
    },
    from: readBackup,
    ...optionReaders(),
  });
  const { log: openLog, from, ...ofNewBook } = options;
  // This throws for options that the book refuses, before they reach the log.
  openBookmaker(ofNewBook);
  const secret = present("secret", given.secret);
  const machine = new BookMachine(secret, from && (await restoreBook([from], secret)));
  const log = await openLog({
    machine,
    codec: { encode: encodeEntry, decode: decodeEntry },
    // The machine version is the highest book version that all members support. The entries say which one the book has.
    machineVersions: { min: 1, max: BOOK_VERSION, initial: BOOK_VERSION },
    wallClock: () => readClock(given.clock),
    ...(options.clock === undefined && { clockSkewMsMax: CLOCK_SKEW_MS_MAX }),
  });
  if (!isRecord(log) || typeof log.submitWith !== "function")
    throw wrong("The result of log", `a store, as from ${LOG_WANTED}`, log);
  const clock = { clock: () => log.now(), clockJumpMsMax: given.clockJumpMsMax };
  const week = new UpgradeWeek({ ...clock, version: given.version });
  const replica = new BookReplica(log, machine, clock, week);
  try {
    await untilReady(log);
    const commands = [openingCommand({ ...given, version: given.version ?? log.status().machineVersion })];
    await openOnce(replica, machine, {
      transaction: { version: 1, ticksFirst: false, starts: undefined, commands },
      precondition: undefined,
    });
    if (machine.book === machine.backup) {
      const transaction = forgetWeek(machine.book);
      if (transaction) await replica.submit({ transaction, precondition: undefined }, () => undefined);
      // From its snapshot on, this node restarts without `from`.
      await log.takeSnapshot();
    } else if (from !== undefined)
      warn('The cluster has a book already, so the backup in "from" was not used.');
    machine.backup = undefined;
  } catch (cause) {
    await replica.close();
    throw new BookStorageError("storage_unreadable", "The log cannot be opened as a book", cause);
  }
  if (week.dueVersion(machine.book, machine.lastOlderWrite) !== undefined) await replica.followWeek();
  try {
    for (const warning of ignoredOptions(machine.book, options)) warn(warning);
  } catch (error) {
    await replica.close();
    throw error;
  }
  log.once("fatal", (error) => warn("This node of the book has stopped. Restart its process.", error));

  const planners: Readonly<Record<string, (before: Context, argument: never) => Plan<unknown>>> = plans;
  return {
    ...asyncMethods((name, call) => {
      const plan = planners[name];
      if (plan === undefined)
        return (...all) => replica.read((book) => call(new Bookmaker(book, clock), all));
      const write = ["bet", "combine", "deposit", "withdraw"].includes(name) ? "writeAtOnce" : "write";
      return (argument) => replica[write]((before) => plan(before, argument as never));
    }),
    query: (reader) => replica.read(reader),
    // Nobody can subscribe before this node has caught up, so replay fires no listeners.
    subscribe: (listener) => machine.listeners.add(listener),
    close: () => replica.close(),
  };
}

/**
 * Nodes are started one after another, so this has no deadline. It warns once when the log's own has passed. The book does not
 * subscribe to the log's warnings, so they reach the program's handler, or else standard error.
 */
function untilReady(log: ReplicatedLog): Promise<unknown> {
  return new Promise((resolve, reject) => {
    log.once("ready", resolve);
    log.once("fatal", reject);
    log.readBarrier().catch((error: Error & { readonly code?: string }) => {
      if (error.code === "RAFT_SHUTDOWN") reject(error.cause instanceof Error ? error.cause : error);
      // A node that is refused sees no leader either, although a majority runs.
      else if (error.code === "RAFT_NO_LEADER")
        warn(
          "The book is waiting for its cluster. Start the other members, and add this node if it is new. If they refuse it, a warning of the store says why.",
        );
      else warn(`The book is waiting for its cluster: ${error.message}`);
    });
  });
}

/** Any node may propose the opening. The first one in the log counts, so a retry is safe. */
async function openOnce(replica: BookReplica, machine: BookMachine, opening: LogEntry): Promise<void> {
  for (let attempts = 1; !machine.isOpen; attempts++) {
    try {
      const { backup } = machine;
      await replica.submit(
        backup === undefined ? opening : { backup: fingerprintOf(backup) },
        () => undefined,
      );
      return;
    } catch (error) {
      if (attempts === OPENING_ATTEMPTS_MAX) throw error;
    }
  }
}
