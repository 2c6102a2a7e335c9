export type { RaftTuning } from "./config.ts";
export type { Role } from "./core/role.ts";
export type { Backup } from "./driver/snapshots/backup.ts";
export type { Answerer } from "./driver/messages/questions.ts";
export type { LeaderLoss } from "./core/leader-loss.ts";
export type { RaftEvent, RaftListener } from "./driver/raft-events.ts";
export {
  RAFT_ERROR_CODES,
  RaftError,
  type RaftErrorCode,
  RaftInvariantError,
  type Retry,
} from "./errors.ts";
export type { RaftEventHandler, RaftEventType } from "./named-listeners.ts";
export { encodeBackup } from "./offline/encode-backup.ts";
export { type OpenedBackup, readBackup } from "./offline/read-backup.ts";
export type { LoggedEntry } from "./logged-entry.ts";
export { readFailure } from "./offline/read-failure.ts";
export { readLog } from "./offline/read-log.ts";
export { readSnapshot, type StoredSnapshot } from "./offline/read-snapshot.ts";
export {
  type ForcedConfiguration,
  recoverLostMajority,
  type RecoverLostMajorityOptions,
} from "./offline/recover-lost-majority.ts";
export {
  restoreBackup,
  type RestoreBackupOptions,
  type RestoredBackup,
} from "./offline/restore-backup.ts";
export { type DataDirReport, verifyDataDir } from "./offline/verify-data-dir.ts";
export { createMachine, type MachineDefinition, type PlainMachine } from "./plain-state/create-machine.ts";
export { plainCodec } from "./plain-state/plain-codec.ts";
export { RaftStore, type Submitter, type SubmitResult, type WaitOptions } from "./raft-store.ts";
export type { RaftStoreOptions } from "./raft-store-options.ts";
export { describeFailure, isSameFailure } from "./driver/aside/describe-failure.ts";
export type { SetAside } from "./core/verdict.ts";
export type { Failure, Halt, SetAsideOptions } from "./set-aside.ts";
export type { LevelDatabase } from "./storage/level-log.ts";
export type { StoreMember, StoreStatus } from "./store-status.ts";
export type { TlsCredentials } from "./transport/tcp-link.ts";
export type { AppliedEntry, AppliedRun, CommandCodec, SnapshotView, StateMachine } from "./state-machine.ts";
export {
  type LogIndex,
  logIndex,
  type NodeId,
  nodeId,
  type Term,
  term,
  type UnixMillis,
  unixMillis,
} from "./units.ts";
