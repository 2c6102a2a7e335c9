// The nodes of a book at a store, in simulated time. Their standing runs as in a real node; the log is only a counter.
import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers/promises";
import { onTestFinished, vi } from "vitest";
import type { Place } from "../../src/backup/places/port.ts";
import { KnownStore } from "../../src/backup/store/known-store.ts";
import {
  SuccessionWatch,
  type SuccessionWatchOptions,
} from "../../src/backup/succession/succession-watch.ts";
import { receiptKeyFor } from "../../src/security/receipt-key.ts";
import { testJobs } from "./test-jobs.ts";
import { holdOf, permissionsOf } from "./permissions.ts";

export const SITE_KEY = receiptKeyFor("ours", "hush");

/** Replaces the clocks and timers for one test. Time passes in steps, so a shorter sleep takes a whole step. */
export function simulateTime(stepMs = 500) {
  vi.useFakeTimers({ toFake: ["Date", "performance", "setTimeout", "clearTimeout"] });
  const real = timers.setTimeout;
  const sleep = (ms = 0) => new Promise((wake) => setTimeout(wake, ms));
  Object.assign(timers, { setTimeout: sleep });
  syncBuiltinESMExports();
  onTestFinished(() => {
    Object.assign(timers, { setTimeout: real });
    syncBuiltinESMExports();
    vi.useRealTimers();
  });
  async function step(): Promise<void> {
    vi.advanceTimersByTime(stepMs);
    await timers.setImmediate();
  }
  return {
    /** @param each runs after every step */
    async pass(ms: number, each?: () => unknown): Promise<void> {
      for (let left = ms; left > 0; left -= stepMs) {
        await step();
        await each?.();
      }
    },
    /** Lets time pass until the work is done. */
    async during<Result>(work: Promise<Result>, each?: () => unknown): Promise<Result> {
      const state = { isDone: false };
      const done = work.finally(() => (state.isDone = true));
      done.catch(() => undefined);
      for (await timers.setImmediate(); !state.isDone; await each?.()) await step();
      return await done;
    },
  };
}

export interface SiteOptions extends Partial<SuccessionWatchOptions> {
  readonly nodes?: number;
  /** The book knows its store by this. */
  readonly token?: string;
}

export function simulatedSite(
  store: Place,
  id: string,
  { nodes: count = 3, token, ...options }: SiteOptions = {},
) {
  const log = { commitIndex: 1, term: 1, leader: 0, behindMs: 0 };
  const jobs = testJobs();
  const nodes = Array.from({ length: count }, (_, number) => {
    const faults = { lacksStore: false, isCutOff: false };
    const reach = (): Place => {
      if (faults.lacksStore) throw new Error("the backup storage cannot be reached");
      return store;
    };
    const place: Place = {
      failsIfGone: store.failsIfGone,
      put: async (name, data) => await reach().put(name, data),
      get: async (name) => await reach().get(name),
      list: (folder, after) => reach().list(folder, after),
      remove: async (names) => await reach().remove(names),
      sweep: async (before) => await reach().sweep(before),
    };
    const role = () => (log.leader === number ? ("leader" as const) : ("follower" as const));
    const status = () => ({ role: role(), ready: true, term: log.term, commitIndex: log.commitIndex });
    const record = token === undefined ? undefined : { bookId: id, address: "", token, left: [] };
    const known = new KnownStore({ place, record: () => record, onChanged: () => standing.startOver() });
    const standing: SuccessionWatch = new SuccessionWatch({
      permissions: permissionsOf(),
      log: { status: status as never, now: () => Date.now() - log.behindMs },
      bookId: () => id,
      receiptKey: SITE_KEY,
      place: known.place,
      store: known,
      completeAgoMs: () => 0,
      peers: () =>
        nodes
          .filter((other) => other.standing !== standing)
          .map(({ standing: { ended }, ...other }) => ({
            role: other.role(),
            reachable: !faults.isCutOff && !other.faults.isCutOff,
            ...(ended !== undefined && { ended }),
          })),
      onWarning: () => undefined,
      ...options,
    });
    jobs.start(...standing.newJobs());
    return { standing, faults, role };
  });
  return {
    nodes,
    log,
    burn: (): void => void jobs.stop(),
    /** @returns whether the node has acknowledged the bet */
    bet(number: number): boolean {
      const isTaken = nodes[number]!.standing.ended === undefined;
      if (isTaken) log.commitIndex += 1;
      else nodes[number]!.standing.noteRefusedWrite();
      return isTaken;
    },
    /** Whether any node would offer a payout to a cashier that asks now. */
    async pays(): Promise<boolean> {
      await Promise.all(nodes.map(({ standing }) => standing.renewLease()));
      return nodes.some(({ standing }) => holdOf(standing) === undefined);
    },
  };
}
