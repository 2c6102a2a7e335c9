// The parts that use the backup's store: the continuous backup, its secrets, and the watch for a book that replaces this one.
import { ContinuousBackup } from "../backup/continuous-backup.ts";
import { ClaimGuard } from "../backup/history/claim-guard.ts";
import { HistoryWatch } from "../backup/history/history-watch.ts";
import { folderTurns } from "../backup/places/folder-turns.ts";
import { sparingDisk } from "../backup/places/sparing-disk.ts";
import { isSafetyCommand } from "../backup/safety-commands.ts";
import { Secrets } from "../backup/secrets.ts";
import { isEmptyBook } from "../backup/store/empty-book.ts";
import { KnownStore } from "../backup/store/known-store.ts";
import { loggedStore } from "../backup/store/logged-store.ts";
import { StoreKeeper } from "../backup/store/store-keeper.ts";
import { Lookout } from "../backup/succession/lookout.ts";
import { SuccessionWatch } from "../backup/succession/succession-watch.ts";
import type { PeerReporter } from "../peer-reports.ts";
import { publicKeyIn, receiptKeyFile } from "../security/receipt-key.ts";
import { forkLossFrom } from "../replication/log/fenced-nodes.ts";
import { accountsRecordOf } from "../security/accounts-witness.ts";
import type { Credentials } from "../security/credentials.ts";
import type { Replica } from "./open-replica.ts";
import type { GameNodeOptions, NodeKeys } from "./options.ts";

interface Sources {
  /** Checkpoints carry this name. */
  readonly origin: string;
  readonly keys: () => NodeKeys;
  readonly peers: PeerReporter;
  readonly credentials: Credentials;
}

interface BackupParts {
  readonly secrets: Secrets;
  readonly succession: SuccessionWatch;
  readonly lookout: Lookout;
  readonly history: HistoryWatch;
  readonly claims: ClaimGuard;
  /** A trial restore has none, and neither has a node without a store. */
  readonly backup: ContinuousBackup | undefined;
  readonly store: KnownStore;
  readonly storeKeeper: StoreKeeper | undefined;
}

export function createBackupParts(
  options: GameNodeOptions,
  { machine, log, gateway, permissions, files, jobs, historyState: state }: Replica,
  { origin, keys, peers, credentials }: Sources,
): BackupParts {
  const onWarning = (message: string): void => options.logger.warn(message);
  const bookId = (): string | undefined => state.bookId;
  const retiredKeys = () => (keys().retiredReceiptKeys ?? []).map(({ key }) => publicKeyIn(key));
  const secrets = new Secrets(
    options.backup?.publicKeys ?? [],
    () => ({
      clusterId: options.clusterId,
      receiptKey: receiptKeyFile(keys().receiptKey, origin, keys().retiredReceiptKeys),
    }),
    options.revocationsUrl ?? options.jwksUrl,
    options.fetchAccounts ?? credentials.fetchFromAuth,
  );
  const livingBookId = (): string | undefined =>
    log.status().ready && permissions.allows("jobs") ? bookId() : undefined;
  const record = loggedStore({ machine, gateway, clusterId: options.clusterId, livingBookId });
  const store: KnownStore = new KnownStore({
    place: options.backup?.place,
    record: () => record.read(),
    onChanged() {
      succession.startOver();
      history.startOver();
      claims.startOver();
      backup?.startOver();
    },
  });
  const succession: SuccessionWatch = new SuccessionWatch({
    ...options,
    get receiptKey() {
      return keys().receiptKey;
    },
    retiredKeys,
    permissions,
    acceptedFrom: () => state.accepted?.from,
    restoredAt: () => machine.book.restores().at(-1)?.lacksUntil,
    forkedWriter: () => history.alarm && history.writer,
    log,
    bookId,
    place: store.place,
    store,
    isTrial: options.backup?.isTrial,
    publicKeys: options.backup?.publicKeys,
    completeAgoMs: (part) => backup?.completeAgoMs(part),
    stored: (id, last) => backup?.stored(id, last),
    peers: () => [...peers.reports.values()],
    onWarning,
  });
  const place = succession.isTrial ? undefined : store.place;
  const placeAt = succession.isTrial ? undefined : options.backup?.placeAt;
  folderTurns.keepThreadFor(place?.address);
  const history: HistoryWatch = new HistoryWatch({
    state,
    machine,
    permissions,
    log,
    place,
    receiptKey: () => keys().receiptKey,
    retiredKeys,
    peers: () => peers.reports,
    onAlarm: (message) => options.logger.error(message),
  });
  const claims = new ClaimGuard({ watch: history, machine, log, storageToken: () => store.token });
  history.otherLoss = () =>
    forkLossFrom({ log, machine, clusterId: options.clusterId, peerReports: () => peers.reports });
  const lookout = new Lookout({
    log,
    bookId,
    place: place && options.backup?.place,
    dataDir: options.dataDir,
  });
  const storeKeeper =
    placeAt &&
    new StoreKeeper({
      store,
      place: options.backup?.place,
      placeAt,
      isNewBook: () => machine.book.restores().length === 0 && isEmptyBook(machine.book),
      onWarning,
      record,
      log,
      dataDir: options.dataDir,
      peers: () => peers.reports,
      receiptKey: () => keys().receiptKey,
    });
  const backup =
    options.backup &&
    place &&
    new ContinuousBackup({
      ...options.backup,
      place: sparingDisk(place, options.dataDir),
      storeFault: () => store.fault,
      restoredFrom: () => succession.restoredFrom,
      log,
      book: () => machine.book,
      accountsRecord: () => accountsRecordOf(machine.book, options.clusterId),
      files,
      secrets,
      bookId,
      history,
      permissions,
      jobs,
    });
  if (backup !== undefined)
    machine.listen({
      onApplied({ index, command, applied }) {
        if (applied.outcome.status === "rejected") return;
        if (isSafetyCommand(command)) backup.hurry(index);
        else if (command.type === "claimPayment" && command.providerReference === undefined) backup.sendNow();
      },
      onRestored: () => undefined,
    });
  return { secrets, succession, lookout, history, claims, backup, store, storeKeeper };
}
