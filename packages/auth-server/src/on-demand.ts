// What the command line does with the accounts. Each loads its code when it is called, because most commands need no database.

export const createAdmin = onDemand(async () => (await import("./create-admin.ts")).createAdmin);
export const replaceKeysNow = onDemand(async () => (await import("./rotate-keys.ts")).replaceKeysNow);
export const rotateKeys = onDemand(async () => (await import("./rotate-keys.ts")).rotateKeys);
export const makeKey = onDemand(async () => (await import("./server-commands.ts")).makeKey);
export const endSiteKey = onDemand(async () => (await import("./site-book/site-key.ts")).endSiteKey);
export const makeSiteKey = onDemand(async () => (await import("./site-book/site-key.ts")).makeSiteKey);
export const invitationsUsedBy = onDemand(
  async () => (await import("./server-commands.ts")).invitationsUsedBy,
);
export const makeResetLink = onDemand(async () => (await import("./server-commands.ts")).makeResetLink);
export const resetPasskeys = onDemand(async () => (await import("./server-commands.ts")).resetPasskeys);
export const setDisabled = onDemand(async () => (await import("./server-commands.ts")).setDisabled);
export const moveAccounts = onDemand(async () => (await import("./backup/move-accounts.ts")).moveAccounts);
export const recreateUser = onDemand(async () => (await import("./backup/recreate-user.ts")).recreateUser);
export const checkAccounts = onDemand(
  async () => (await import("./backup/restore-accounts.ts")).checkAccounts,
);
export const findAuditRows = onDemand(
  async () => (await import("./backup/restore-accounts.ts")).findAuditRows,
);
export const headOfAccounts = onDemand(
  async () => (await import("./backup/restore-accounts.ts")).headOfAccounts,
);
export const restoreAccounts = onDemand(
  async () => (await import("./backup/restore-accounts.ts")).restoreAccounts,
);
export const hasUsers = onDemand(async () => (await import("./backup/kept-database.ts")).hasUsers);
export const lagBehind = onDemand(async () => (await import("./backup/kept-database.ts")).lagBehind);
export const stateOfSharedKeys = onDemand(
  async () => (await import("./backup/kept-database.ts")).stateOfSharedKeys,
);
export const beginRollCall = onDemand(async () => (await import("./backup/kept-database.ts")).beginRollCall);
export const useOfDatabase = onDemand(async () => (await import("./backup/kept-database.ts")).useOfDatabase);
export const replaceSharedKeys = onDemand(
  async () => (await import("./backup/kept-database.ts")).replaceSharedKeys,
);
export const endFeedKeys = onDemand(async () => (await import("./backup/end-feed-keys.ts")).endFeedKeys);
export const openFeedsAccount = onDemand(
  async () => (await import("./backup/end-feed-keys.ts")).openFeedsAccount,
);
export const acceptLostAccounts = onDemand(
  async () => (await import("./backup/accept-lost-accounts.ts")).acceptLostAccounts,
);
export const lackingAccounts = onDemand(async () => (await import("./ended/carry-over.ts")).lackingAccounts);
export const revoke = onDemand(async () => (await import("./ended/carry-over.ts")).revoke);

function onDemand<Given extends unknown[], Result>(
  load: () => Promise<(...given: Given) => Promise<Result>>,
): (...given: Given) => Promise<Result> {
  return async (...given) => await (await load())(...given);
}
export const areFeedsStopped = onDemand(
  async () => (await import("./backup/end-feed-keys.ts")).areFeedsStopped,
);
