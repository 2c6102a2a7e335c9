// The counters of a book as the first chunk of its snapshot has them.

import { present } from "../base/present.ts";
import { SINCE } from "../base/versions.ts";
import type { KernelRules } from "../house/rules.ts";
import type { StoredSettlement } from "../settlement/pending-settlements.ts";
import type { KernelState } from "../state.ts";
import type { HistoryTable } from "./history-table.ts";

/** Plain data, written as JSON with its fields in this order. */
export interface SnapshotHeader {
  readonly index: number;
  readonly at: number;
  readonly counters: KernelState["counters"];
  readonly rows: {
    readonly accounts: number;
    readonly games: number;
    readonly bets: number;
    readonly ledger: number;
    readonly audit: number;
    readonly history: number;
    readonly runs: number;
    readonly voids: number;
  };
  readonly settlements: readonly StoredSettlement[];
  /** The log time at which settlement rows were last written. It is absent if none are pending, and before format 9. */
  readonly settledUpTo?: number;
  /** Each queue of keys has its first row and the row after its last. The order is: permanent, a day, an hour. */
  readonly requests: readonly (readonly [number, number])[];
  readonly rules?: KernelRules;
  readonly salt?: HistoryTable["salt"];
}

export function headerOf(state: KernelState): SnapshotHeader {
  const { accounts, games, bets, ledger, audit, history, requests, settlements } = state;
  return {
    index: state.index,
    at: state.at,
    counters: { ...state.counters },
    rows: {
      accounts: accounts.count,
      games: games.count,
      bets: bets.count,
      ledger: ledger.count,
      audit: audit.count,
      history: history.count,
      runs: history.runCount,
      voids: state.departures.count,
    },
    settlements: settlements.stored(),
    ...(settlements.isEmpty ? {} : { settledUpTo: settlements.since }),
    requests: [
      // Up to format 9, the requests of bets are rows of this table too.
      [
        requests.permanent.first,
        state.version < SINCE.archive ? requests.permanentCount : requests.permanent.next,
      ],
      [requests.day.first, requests.day.next],
      [requests.hour.first, requests.hour.next],
    ],
    ...present("rules", state.rules ?? undefined),
    ...present("salt", history.salt),
  };
}

/** Kinds of chunks. */
export const SECTION = {
  /** JSON of a {@link SnapshotHeader}. */
  header: 1,
  /** Table, column and page (a byte, a byte, four bytes), then the page's bytes. */
  page: 2,
  /** The next four sections are lists of texts. One list may take several chunks. */
  names: 3,
  games: 4,
  limits: 5,
  audit: 6,
  /** JSON of the digest parts. */
  end: 7,
  voids: 9,
  // The lists of features have the sections 8, 10 to 12, and those above 15.
  archive: 13,
  /** The next two sections are binary: see archive-rows.ts. */
  oldKeys: 14,
  keptBets: 15,
  /** See image-codec.ts. */
  image: 250,
} as const;
