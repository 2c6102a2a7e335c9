// The book, and its copies: the archive, the continuous backup, and fencing.
import type { NodeArchive } from "../archive/node-archive.ts";
import type { ClaimGuard } from "../backup/history/claim-guard.ts";
import type { HistoryWatch } from "../backup/history/history-watch.ts";
import type { Secrets } from "../backup/secrets.ts";
import type { StoreKeeper } from "../backup/store/store-keeper.ts";
import type { Lookout } from "../backup/succession/lookout.ts";
import type { SuccessionWatch } from "../backup/succession/succession-watch.ts";
import type { BookServices } from "./book-services.ts";

export interface BackupServices extends BookServices {
  /** This is undefined for a node without an archive folder. */
  readonly archive: NodeArchive | undefined;
  readonly secrets: Secrets;
  readonly succession: SuccessionWatch;
  readonly history: HistoryWatch;
  readonly claims: ClaimGuard;
  readonly lookout: Lookout;
  /** A trial restore has none. */
  readonly storeKeeper: StoreKeeper | undefined;
  /** Whether this node has committed entries that its leader lacks. */
  readonly isAheadOfLeader: () => boolean;
}
