// What the operator's commands share with a node. It loads no server.
export { namingEntry } from "./replication/naming-entry.ts";
export { VERSION } from "./version.ts";
export {
  archiveName,
  BookCopy,
  type BookKeys,
  byAge,
  type DueFiles,
  isPartOf,
  NO_SNAPSHOT,
  type Position,
  type StoredAccounts,
  type StoredChanges,
} from "./backup/book-copy.ts";
export { decodeEntries } from "./backup/entries-codec.ts";
export { missingEntries, survey } from "./backup/history/survey.ts";
export { placeOf } from "./backup/places/place.ts";
export { type Place, PlaceError } from "./backup/places/port.ts";
export { committedEntryOf } from "./replication/log/committed-entry.ts";
export type { CommittedEntry } from "./replication/log/log-administration.ts";
export { isNatsFolder, seedNatsFolder } from "./replication/log/nats/data-folder.ts";
export { backupOfNatsFolder } from "./replication/log/nats/snapshot-backup.ts";
export { regainingCommands } from "./replication/book/regain-protections.ts";
export {
  type Closed,
  readRestoreNote,
  type RestoreNote,
  writeRestoreNote,
} from "./replication/book/restore-note.ts";
export { isEmptyBook } from "./backup/store/empty-book.ts";
export { leaveNote } from "./backup/store/leave-note.ts";
export { presentSign, readWatched, STORE_WAIT_MS } from "./backup/succession/lookout.ts";
export { BookNotes, type Notes } from "./backup/succession/notes.ts";
export type { OffSiteKey } from "./backup/succession/off-site-key.ts";
export { type Origin, readOrigin, writeOrigin } from "./backup/succession/origin.ts";
export {
  endBook,
  lifeOf,
  liftMark,
  livingAmong,
  newMark,
  type Rival,
  rivalsIn,
  silenceAfter,
  silenceOf,
} from "./backup/succession/rivals.ts";
export {
  type AcceptedStore,
  BRAKE_PATH,
  type BrakeAccess,
  type Braked,
  GUARDS_PATH,
  LOSS_PATH,
  type LossAnswer,
  readBrakeFile,
  REPAIR_PATH,
  STORE_PATH,
} from "./outage/brake-file.ts";
export { GUARDED_ACTIONS, type GuardedAction } from "./contract/route.ts";
export { originOf } from "./features/receipts/notary.ts";
export {
  nextReceiptKeyFile,
  originIn,
  receiptKeyFile,
  receiptKeyFor,
  receiptKeyOf,
} from "./security/receipt-key.ts";
export { type FailureHead, readFailureFile, writeFailureFile } from "./failures/failure-file.ts";
export { keptFailurePath, keptFailures } from "./failures/kept-failures.ts";
export { type BackupHead, HEAD_HEADER, peekBackup, UNENCRYPTED } from "./replication/log/backup-download.ts";
