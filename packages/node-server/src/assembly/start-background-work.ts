// What a node does without a request: the leader's duties, hashing, snapshots, and the checks of money, time and sockets.
import { askTimeService, isSynchronized } from "@quorumbook/server-kit";
import type { MoneyWatch } from "../features/freezes/money-watch.ts";
import { settleJumps } from "../machine/settle-jumps.ts";
import { startHashing } from "../receipts/hash-history.ts";
import { watchBookTime } from "../replication/book/book-time.ts";
import { startDuties } from "../features/duties/leader-duties.ts";
import { startTimelySnapshots } from "../replication/log/timely-snapshots.ts";
import type { Services } from "../services.ts";
import type { Broadcaster } from "../socket/broadcaster.ts";
import { startKeepAlive } from "../socket/keep-alive.ts";
import { startUnreadLimit } from "../socket/unread-bytes.ts";
import type { GameNodeOptions } from "./options.ts";

interface Parts {
  readonly broadcaster: Broadcaster;
  readonly moneyWatch: MoneyWatch;
  readonly hasEnded: () => boolean;
}

/** @returns a function that stops all of it */
export function startBackgroundWork(
  options: GameNodeOptions,
  services: Services,
  { broadcaster, moneyWatch, hasEnded }: Parts,
): () => void {
  const { logger, onFatal } = options;
  const { log, machine, gateway, succession, machines } = services;
  const onWarning = (message: string): void => logger.warn(message);
  const stopDuties = startDuties(
    {
      log,
      book: () => machine.book,
      logVersion: () => machine.logVersion,
      bookId: () => services.bookId,
      restoreNote: options.restoreNote,
      gapFrom: () => succession.gapFrom,
      bankroll: options.bankroll,
      fund: options.fund ?? 0,
      rules: options.rules ?? {},
      hasEnded,
      onDelay: (error) => logger.debug({ err: error }, "the leader's tick will be tried again"),
    },
    onFatal,
  );
  const stopHashing = startHashing(
    () => machine.book,
    () => gateway.inFlight > 0,
  );
  const stopSnapshots = startTimelySnapshots(log, machine, onWarning);
  const stopMoneyWatch = moneyWatch.start(onFatal);
  const stopTimeWatch = watchBookTime(services, (message) => logger.error(message));
  const closing = new AbortController();
  const steadyClock = options.ownMachine?.clock;
  if (steadyClock !== undefined)
    settleJumps(
      {
        clock: steadyClock,
        machine: machines.id,
        witnesses: () => machines.witnesses(),
        isSynchronized: async () => isSynchronized(await askTimeService()),
        say: onWarning,
      },
      closing.signal,
    ).catch(onFatal);
  const stopKeepAlive = startKeepAlive(broadcaster.sessions);
  const stopUnreadLimit = startUnreadLimit(broadcaster.sessions, options.rateLimit);
  return () => {
    closing.abort();
    stopKeepAlive();
    stopTimeWatch();
    stopUnreadLimit();
    stopDuties();
    stopHashing();
    stopSnapshots();
    stopMoneyWatch();
  };
}
