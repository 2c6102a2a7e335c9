// What a node reports about itself and about the cluster.
import type { ContinuousBackup } from "../backup/continuous-backup.ts";
import type { HistoryWatch } from "../backup/history/history-watch.ts";
import type { KnownStore } from "../backup/store/known-store.ts";
import type { SuccessionWatch } from "../backup/succession/succession-watch.ts";
import { CommitTimes } from "../commit-times.ts";
import { ownReport, successionReport } from "../features/cluster/cluster-answer.ts";
import { clusterFigures, ownFigures } from "../features/cluster/cluster-figures.ts";
import type { PeerReporter } from "../peer-reports.ts";
import { BOOK_VERSIONS } from "../replication/book-versions.ts";
import type { AccountsWatch } from "../security/accounts-watch.ts";
import type { Services } from "../services/all-services.ts";
import { VERSION } from "../version.ts";
import type { Replica } from "./open-replica.ts";

interface Sources {
  readonly peers: PeerReporter;
  readonly backup: ContinuousBackup | undefined;
  readonly store: KnownStore;
  readonly history: HistoryWatch;
  readonly succession: SuccessionWatch;
  readonly accountsWatch: AccountsWatch | undefined;
  readonly connections: () => number;
}

export function createReports(
  { log, machine, gateway, permissions, archive, appliedAgoMs }: Replica,
  { peers, backup, store, history, succession, accountsWatch, connections }: Sources,
): Pick<Services, "ownReport" | "peerReports" | "figures"> {
  const commits = new CommitTimes(() => performance.now());
  gateway.onCommitted = (ms) => commits.add(ms);
  const figuresNow = () =>
    ownFigures(log.status(), {
      queue: gateway.inFlight,
      sockets: connections(),
      commits,
    });
  return {
    ownReport: () => ({
      ...ownReport(log.status(), machine, appliedAgoMs(), archive?.archivist.missingInStore),
      release: VERSION,
      bookVersionMax: BOOK_VERSIONS.max,
      // A book that is behind does not name all files yet.
      ...(log.status().ready && { filesMissing: archive?.archivist.missing.length ?? 0 }),
      // While a book waits for its upgrade, this field tells the followers that the leader has compared it with the backup.
      ...(backup?.report && permissions.allows("announce") && { backup: backup.report }),
      ...(history.state.alarm && { historyAlarm: history.state.alarm }),
      ...(store.report && { store: store.report }),
      ...successionReport(succession, permissions, accountsWatch?.withoutUser ?? 0),
    }),
    peerReports: () => peers.reports,
    figures: { own: figuresNow, ofCluster: () => clusterFigures(log.status(), figuresNow(), peers.figures) },
  };
}
