// Exports for the command line, tests and benchmarks. A running system starts main.ts.
export { ConfigError } from "@quorumbook/server-kit";
export { readConfig, readStoreConfig, VARIABLES } from "./config.ts";
export { CommandError, KeyStoreError, StoreError } from "./errors.ts";
export { PROBLEM_FACTS } from "./http/open-api.ts";
export { PROBLEMS } from "./http/problem.ts";
export { createPasswordHasher } from "./passwords/password-hasher.ts";
export { describeRotation } from "./describe-rotation.ts";
export { listAccess } from "./rotation/staff.ts";
export { SCOPES } from "./tokens/program-key.ts";
export { type AuthServer, createAuthServer, type ServerOptions } from "./serve.ts";
export { tryDatabase } from "./try-database.ts";
export { tryMailServer } from "./mail/outbox.ts";
export { terminalCode } from "./terminal/terminal-code.ts";
export type { CopiedAccounts } from "./backup/restore-accounts.ts";
export { ChangedAccounts, type ReadChanges, readChanges } from "./backup/changed-accounts.ts";
export { haveLost } from "./backup/lost-accounts.ts";
export { openDatabase } from "./storage/open-database.ts";
export { createAccessTokens } from "./tokens/access-tokens.ts";
export { keyFolderOf, readKeys } from "./tokens/key-store.ts";
export { ROTATION_LEAD } from "./tokens/signing-keys.ts";
export { unixMillis, type UserId, wallClock } from "./units.ts";
export { repeatOf, type Route } from "./contract/route.ts";
export { ROUTE_LIST } from "./route-list.ts";
export { rolesOf } from "./contract/rights.ts";
export type { AccountChange, AccountsDifference, Revocation } from "./ended/compare-accounts.ts";
export { copyAccounts } from "./backup/copy-accounts.ts";
export { SiteEndedError } from "./storage/ended/site-ended-error.ts";
export {
  acceptLostAccounts,
  areFeedsStopped,
  beginRollCall,
  checkAccounts,
  createAdmin,
  endFeedKeys,
  endSiteKey,
  openFeedsAccount,
  findAuditRows,
  hasUsers,
  headOfAccounts,
  lackingAccounts,
  lagBehind,
  invitationsUsedBy,
  makeKey,
  makeResetLink,
  makeSiteKey,
  moveAccounts,
  recreateUser,
  replaceKeysNow,
  replaceSharedKeys,
  resetPasskeys,
  restoreAccounts,
  revoke,
  rotateKeys,
  setDisabled,
  stateOfSharedKeys,
  useOfDatabase,
} from "./on-demand.ts";
