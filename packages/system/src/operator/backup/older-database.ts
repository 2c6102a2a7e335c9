// A database that was loaded from a dump may be older than the backup's accounts. A restore replaces it only if a person says so.
import { type CopiedAccounts, lagBehind, restoreAccounts } from "@quorumbook/auth-server";

export interface Offer {
  /** Gets a sentence on what the database lacks. Returns whether to overwrite it. */
  readonly onOlder: (words: string) => Promise<boolean>;
}

export async function restoreNewerAccounts(
  copy: () => AsyncIterable<Uint8Array>,
  store: Parameters<typeof restoreAccounts>[1],
  { onOlder }: Offer,
): Promise<CopiedAccounts | "kept"> {
  const restored = await restoreAccounts(copy(), store);
  if (restored !== undefined) return restored;
  const lag = await lagBehind(copy(), store);
  if (lag === undefined) return "kept";
  const users = lag.usersMissing > 0 ? `lacks ${lag.usersMissing} of their users, and ` : "";
  const words = `the database is older than the backup's accounts of ${new Date(lag.copiedAt).toISOString()}. It ${users}may have passwords, keys and roles that have been revoked since`;
  return ((await onOlder(words)) && (await restoreAccounts(copy(), store, { overwrites: true }))) || "kept";
}
