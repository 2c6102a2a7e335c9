// The book, and what a node observes of itself and of its peers.
import type { Item, Job } from "@quorumbook/server-kit";
import type {
  ClusterFiguresAnswer,
  FiguresReport,
  NodeAnswer,
  PeerReports,
  UpgradeAnswer,
} from "../features/cluster/schemas.ts";
import type { RefusalCounts } from "../features/reports/refusal-counts.ts";
import type { Machines } from "../machine/machines.ts";
import type { Readiness } from "../replication/log/readiness.ts";
import type { BookServices } from "./book-services.ts";

export interface UpgradeService {
  readonly job: Job;
  /** Whether an outdated book needs a person. */
  readonly isHeldUp: boolean;
  notice(dismissed?: readonly string[]): string[];
  prepareRaise(version: number): Promise<void>;
  report(): UpgradeAnswer | undefined;
  findings(): Item[];
}

export interface StatusServices extends BookServices {
  /** Returns this node's row of the cluster. */
  readonly ownReport: () => NodeAnswer;
  /** Returns the other nodes' last reports. */
  readonly peerReports: () => PeerReports;
  readonly figures: {
    /** Returns this node's figures, as it reports them to the others. */
    own(): FiguresReport;
    /** Returns the current figures of all nodes. */
    ofCluster(): ClusterFiguresAnswer;
  };
  /** Says whether this node may be sent requests, and if not, why. */
  readonly readiness: () => Readiness;
  readonly metrics: {
    /** Returns the metrics in the text format of Prometheus. */
    text(): Promise<string>;
    /** Adds a gateway's report of its refusals. */
    countRefusals(report: string): void;
  };
  readonly machines: Machines;
  readonly upgrade: UpgradeService;
  readonly steadyClock: { readonly isInDoubt: boolean } | undefined;
  /** Says which sums differed when this node last counted the money. */
  readonly moneyFault: () => string | undefined;
  /** Whether auth-server has said that its accounts are in a file on its machine. */
  readonly hasEmbeddedAccounts: () => boolean;
  readonly refusals: RefusalCounts;
}
