// What a node does without a request: the leader's duties, hashing, snapshots, and the checks of money, time and sockets.
import { askTimeService, isSynchronized, type Job } from "@quorumbook/server-kit";
import type { MoneyWatch } from "../features/freezes/money-watch.ts";
import { clockJob } from "../machine/settle-jumps.ts";
import { hashingJob } from "../features/receipts/hash-history.ts";
import { bookTimeJob } from "../replication/book/book-time.ts";
import { dutiesJob } from "../features/duties/leader-duties.ts";
import { indexesJob } from "../replication/book/indexes-job.ts";
import { fenceRecorder } from "../replication/log/fenced-nodes.ts";
import { LogError } from "../replication/log/replicated-log.ts";
import { snapshotsJob } from "../replication/log/timely-snapshots.ts";
import type { Services } from "../services/all-services.ts";
import type { Broadcaster } from "../socket/broadcaster.ts";
import { startKeepAlive } from "../socket/keep-alive.ts";
import { startUnreadLimit } from "../socket/unread-bytes.ts";
import type { GameNodeOptions } from "./options.ts";

interface Parts {
  readonly broadcaster: Broadcaster;
  readonly moneyWatch: MoneyWatch;
}

/** @returns a function that stops all of it */
export function startBackgroundWork(
  options: GameNodeOptions,
  services: Services,
  { broadcaster, moneyWatch }: Parts,
): () => void {
  const { logger, onFatal } = options;
  const { log, machine, gateway, succession, history, machines, jobs } = services;
  const duties = vital(
    dutiesJob({
      log,
      book: () => machine.book,
      logVersion: () => machine.logVersion,
      bookId: () => services.bookId,
      clusterId: services.clusterId,
      history,
      recordFences: fenceRecorder(log, services),
      get restoreNote() {
        return history.state.accepted ?? options.restoreNote;
      },
      gapFrom: () => succession.gapFrom,
      bankroll: options.bankroll,
      fund: options.fund ?? 0,
      rules: options.rules ?? {},
      cashierGuards: options.cashierGuards,
      openingFault: options.openingFault,
      reportGuards: services.reportToAccounts,
      permissions: services.permissions,
    }),
    onFatal,
  );
  const hashing = hashingJob(
    () => machine.book,
    () => gateway.inFlight > 0,
  );
  const all = [
    duties,
    vital(moneyWatch.job, onFatal),
    // An error can leave the tree half changed, and both receipts and draws depend on its root.
    vital(hashing, onFatal),
    snapshotsJob(log, machine),
    bookTimeJob(services, (message) => logger.error(message)),
  ];
  if (options.dataDir !== undefined) all.push(indexesJob(log, machine, options.dataDir, onFatal));
  const steadyClock = options.ownMachine?.clock;
  const isPlayground = options.ownMachine?.isPlayground === true && options.ownMachine.isInCluster !== true;
  const playground = {
    hasPlayMoney: () =>
      (machine.book.rules().payments ?? "self") === (options.isRoom ? "none" : "self") &&
      !machine.book.hadCashier(),
    say: (message: string) => logger.info(message),
  };
  if (steadyClock !== undefined)
    all.push(
      clockJob(
        {
          clock: steadyClock,
          machine: machines.id,
          witnesses: () => machines.witnesses(),
          isSynchronized: async () => isSynchronized(await askTimeService()),
          say: (message, level = "warn") => logger[level](message),
        },
        isPlayground ? playground : undefined,
      ),
    );
  jobs.start(...all);
  void jobs.runNow(duties);
  const stopKeepAlive = startKeepAlive(broadcaster.sessions);
  const stopUnreadLimit = startUnreadLimit(broadcaster.sessions, options.rateLimit);
  return () => {
    void jobs.stop(all);
    stopKeepAlive();
    stopUnreadLimit();
  };
}

/** Such a job may fail because the log takes no entry. After any other error, the node's book cannot be trusted. */
function vital(job: Job, onFatal: (error: unknown) => void): Job {
  let isBroken = false;
  return {
    ...job,
    isDue: () => !isBroken,
    async run(signal) {
      try {
        return await job.run(signal);
      } catch (error) {
        isBroken = !(error instanceof LogError);
        if (isBroken) onFatal(error);
        throw error;
      }
    },
  };
}
