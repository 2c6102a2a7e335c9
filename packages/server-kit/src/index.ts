// What the servers and the command line share: addresses, problems, settings, and text and tables from people.
export {
  type ClientAddress,
  clientAddressBy,
  limitKeyOf,
  networksOf,
  trustedProxies,
} from "./client-address.ts";
export { isPrivateAddress, isPrivateName } from "./private-networks.ts";
export {
  ConfigError,
  type Environment,
  EXIT_BAD_CONFIG,
  EXIT_FATAL,
  optionalFrom,
  readFactor,
  readHost,
  readLogLevel,
  readPemFile,
  readProxies,
  readSwitch,
  readTextFile,
  required,
} from "./config-readers.ts";
export { ACCESS_LIFETIME_MAX, SHARED_VARIABLES, SOCKETS_OF_ADDRESS_MAX } from "./shared-variables.ts";
export {
  type Action,
  ACTIONS,
  type Condition,
  type ConditionOf,
  MEANINGS,
  refusalOf,
  type Rule,
  RULES,
  type Situation,
} from "./conditions.ts";
export { drain } from "./drain.ts";
export { type Variables, variablesHelp } from "./variables.ts";
export { type FieldError, fieldErrors, textToTyped } from "./field-errors.ts";
export {
  type ProblemBody,
  problemBody,
  ProblemError,
  problemHeaders,
  type ProblemKind,
  type ProblemTable,
  type Refusal,
} from "./problem.ts";
export { localSockets, type LocalUpgrade } from "./local-sockets.ts";
export {
  readRefusalReport,
  REFUSAL_REPORT_HEADER,
  type RefusalCounts,
  writeRefusalReport,
} from "./window/refusal-report.ts";
export { type Leave, WorkWindow } from "./window/work-window.ts";
export { upgradeOptions } from "./upgrade-options.ts";
export { inSlices } from "./in-slices.ts";
export { cleanText } from "./text/clean-text.ts";
export { decodeLeniently, decodeText } from "./text/decode-text.ts";
export { InputError } from "./text/input-error.ts";
export { knownLanguage, type Language, LANGUAGES } from "./text/languages.ts";
export { readDecimal, readWhole } from "./text/read-decimal.ts";
export { columnNames, placeAnswers, placeOfColumn, titleKey } from "./text/column-names.ts";
export { findGrid, type GridRow, likelyHeader } from "./text/find-grid.ts";
export { checkCells } from "./text/grid-limits.ts";
export { someOf } from "./text/some-of.ts";
export { type Columns, readTable, type Table, type TableRow } from "./text/read-table.ts";
export { type Cell, decimalText, writeTable } from "./text/write-table.ts";
export {
  CLOCK_WAIT,
  type ClockWait,
  type MachineClock,
  readClockWait,
  waitForClock,
} from "./wait-for-clock.ts";
export {
  BACKUP_KEY,
  createBackupKey,
  decrypt,
  encrypt,
  isPrivateKey,
  keyEndings,
  publicKeyOf,
  readBackupKeys,
} from "./backup-key.ts";
export { askTimeService, isSynchronized } from "./time-service.ts";
export { type LogOutput, standardLogOutput } from "./log-output.ts";
export { editDistance } from "./edit-distance.ts";
export { describeUnknown, judgeSettings, KNOWN_SETTINGS, unknownSettings } from "./known-settings.ts";
export {
  EXIT_DAMAGED,
  isDamage,
  isNewerFormat,
  type PartHost,
  type RunningPart,
  type RunPart,
} from "./part.ts";
export {
  freeBytesIn,
  judgeCertificate,
  judgeDisk,
  minuteOf,
  NOTICE_MS,
  spanOf,
  type Validity,
} from "./findings.ts";
export { routeHint } from "./route-hint.ts";
export { bypassProxy, usesProxy } from "./proxy.ts";
export { FOLDER_THREADS, HASH_THREADS, reserveLogThreads, THREAD_POOL } from "./thread-budget.ts";
export { v8PoolFlags } from "./v8-pool.ts";
export { limitLookups } from "./limit-lookups.ts";
export { describeList } from "./list/describe-list.ts";
export { Finding } from "./list/finding.ts";
export { Item, SentItems } from "./list/item-schema.ts";
export { byUrgency, itemOf, sentItems } from "./list/item.ts";
export { type Kind, KINDS } from "./list/kinds.ts";
export { SiteSetup } from "./list/site-setup.ts";
export { ACCOUNTS_UNCHECKED, NO_ACCOUNTS, noNode, NOTHING_CHECKED } from "./list/unanswered.ts";
export { bodyOf } from "./body-of.ts";
export { checkEncrypted } from "./check-encrypted.ts";
export {
  answerFrame,
  REQUEST_STREAM,
  requestIn,
  requestLine,
  handBackFrame,
  LAST_FRAME,
  readFrames,
  STREAMED_HEADERS,
  type StreamedHeader,
  type StreamedAnswer,
  type StreamedRequest,
} from "./request-stream.ts";
export {
  FieldErrors,
  problemContent,
  type ProblemFacts,
  problemSchemas,
} from "./open-api/problem-schemas.ts";
export { forGenerators } from "./open-api/for-generators.ts";
export { OPEN_LIST, openChoice } from "./open-api/open-choice.ts";
export { withGateway } from "./open-api/with-gateway.ts";
export { withSharedNames } from "./open-api/with-shared-names.ts";
export {
  exportedSchemas,
  mapOperations,
  mapValues,
  type OpenApiDocument,
  type OpenApiOperation,
  pascalCase,
  withNames,
} from "./open-api/with-names.ts";
export {
  AUTH_SERVER,
  type Bulletin,
  type BulletinMember,
  type BulletinRound,
  type BulletinRow,
} from "./bulletin.ts";
export { type Job, Jobs } from "./jobs.ts";
export { JobStates } from "./job-states.ts";
export { backoffMs } from "./backoff.ts";
export { OWN_COMPILERS } from "./own-compilers.ts";
export { Caller, CallError, directCaller } from "./caller.ts";
export { describeRepeat, type Repeat } from "./repeat.ts";
export { LogLimit } from "./log-limit.ts";
export { GUEST_PREFIX, readRoom, ROOM, SIMULATED_PREFIX } from "./room.ts";
export { isFromThisMachine } from "./this-machine.ts";
export { readTrial, TRIAL } from "./trial.ts";
export {
  type AccountsSecrets,
  accountsSecretsFile,
  readAccountsSecrets,
  renewedFile,
  renewedGeneration,
} from "./accounts-secrets.ts";
export { memberKeyOf } from "./member-key.ts";
export { PAGE_POLICY, SHARED_HEADER, SPARE_PAGE } from "./web-page.ts";
export { OWN_FEEDS_KEY } from "./own-feeds-key.ts";
export type { PersonAnswer, PersonQuestion } from "./person-questions.ts";
export {
  type CompetitionOffer,
  type CompetitionPreview,
  type FeedsChoice,
  type FeedsOrders,
  type LauncherOffers,
  PREVIEW_PROBLEMS,
  type StoredChoice,
} from "./competitions.ts";
export {
  type AccountsLoss,
  type AccountsPosition,
  type AccountsRecord,
  type AuditRowId,
  BOOK_VERSION_OF_RELEASE,
  type ClusterRecords,
  type MemberReport,
  recordIn,
  type SealedValues,
  type StopRecord,
  type StoreRecord,
  type UpgradeRecord,
} from "./cluster-records.ts";
export { visitPage } from "./visit-page.ts";
export { allowOrigin, ORIGINS_FORM, parseOrigins, readOrigins } from "./other-origins.ts";
export { withoutLinks } from "./without-links.ts";
export { SITE_USER_ROLE } from "./site-user-role.ts";
